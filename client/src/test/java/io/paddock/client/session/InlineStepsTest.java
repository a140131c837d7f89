package io.paddock.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.recipes.LeaderElection;
import io.paddock.client.session.ScriptedServer.Connection;
import io.paddock.client.support.RecipeSupport;
import io.paddock.client.transport.ClientLoop;
import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The I/O thread runs a recipe's step only if the step is short and cannot reach the application's code. */
@Timeout(60)
class InlineStepsTest {

    private static final int STAT_BYTES = 68;

    private final ScriptedServer server = new ScriptedServer();
    private final ClientLoop loop = ClientLoop.open();
    private final ClientBuilder builder = Client.builder(server.connectString()).loop(loop);
    private Client client;
    private Connection connection;

    InlineStepsTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        client.abandon().join();
        connection.close();
        server.close();
        loop.close();
    }

    @Test
    void theIoThreadRunsTheStepAfterASmallResponse() throws Exception {
        connect(builder);
        assertThat(runsOnIoThread(steps -> steps.getData("/a"), 100)).isTrue();
    }

    @Test
    void aLargeResponseGoesToAnotherThread() throws Exception {
        connect(builder);
        assertThat(runsOnIoThread(steps -> steps.getData("/a"), 100_000)).isFalse();
    }

    @Test
    void aRequestListenerKeepsTheStepsOffTheIoThread() throws Exception {
        connect(builder.requestListener((operation, path) -> null));
        assertThat(runsOnIoThread(steps -> steps.getData("/a"), 100)).isFalse();
    }

    @Test
    void aDefaultAclKeepsTheStepsOffTheIoThread() throws Exception {
        connect(builder.defaultAcl(path -> Acl.OPEN));
        assertThat(runsOnIoThread(steps -> steps.getData("/a"), 100)).isFalse();
    }

    @Test
    void theApplicationsCallbacksStayOffTheIoThread() throws Exception {
        connect(builder);
        assertThat(runsOnIoThread(steps -> client.getData("/a"), 100)).isFalse();
    }

    @Test
    void aLostConnectionGoesToAnotherThread() throws Exception {
        connect(builder);
        CompletableFuture<Boolean> onIoThread = new CompletableFuture<>();
        RecipeSupport.of(client).steps().addListener(state -> onIoThread.complete(loop.isCurrent()));
        connection.close();
        assertThat(onIoThread.get()).isFalse();
    }

    @Test
    void anApplicationThatSynchronizesOnARecipeDoesNotStopTheIoThread() throws Exception {
        connect(builder);
        LeaderElection election = LeaderElection.stand(client, "/e", "a", new LeaderElection.Listener() {
            @Override
            public void onElected(long token) {}

            @Override
            public void onDeposed() {}
        });
        int create = connection.next().xid();
        synchronized (election) {
            connection.reply(create, 1, ErrorCode.NO_AUTH, body -> {});
            assertThat(connection.next().xid()).as("the next attempt").isGreaterThan(create);
        }
    }

    private void connect(ClientBuilder options) throws Exception {
        client = options.open();
        connection = server.acceptSession(600_000);
        client.connected().get();
    }

    private boolean runsOnIoThread(Function<Client, CompletableFuture<?>> request, int dataBytes) throws Exception {
        CompletableFuture<Boolean> onIoThread = new CompletableFuture<>();
        var _ = request.apply(RecipeSupport.of(client).steps()).thenRun(() -> onIoThread.complete(loop.isCurrent()));
        connection.reply(connection.next().xid(), 1, ErrorCode.OK, body -> {
            body.int32(dataBytes);
            for (int bytes = 0; bytes < dataBytes + STAT_BYTES; bytes += Integer.BYTES) {
                body.int32(0);
            }
        });
        return onIoThread.get();
    }
}
