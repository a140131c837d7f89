package io.paddock.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.Created;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.NewNode;
import io.paddock.client.RetryPolicy;
import io.paddock.client.SessionState;
import io.paddock.common.OpCode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client's everyday calls and its retry policy under the faults of a test server. */
@Timeout(60)
class EverydayFaultsTest {

    private final TestServer server = TestServer.start();

    /** Runs once, before the client's next sync is sent. */
    private final AtomicReference<Runnable> beforeSync = new AtomicReference<>();

    /** Runs once, between the response to the client's next exists and its delivery. */
    private final AtomicReference<Runnable> afterExists = new AtomicReference<>();

    private final Client client = Client.builder(server.connectString())
            .connectionWait(Duration.ofMillis(1))
            .retry(RetryPolicy.within(Duration.ofMinutes(1)))
            .renewSession()
            .requestListener((operation, path) -> {
                Runnable action = operation == OpCode.SYNC ? beforeSync.getAndSet(null) : null;
                if (action != null) {
                    action.run();
                }
                Runnable after = operation == OpCode.EXISTS ? afterExists.getAndSet(null) : null;
                return after == null ? null : failure -> after.run();
            })
            .open();
    private final BlockingClient zk = client.blocking();
    private final Client other = Client.open(server.connectString());

    @AfterEach
    void close() {
        client.close();
        other.close();
        server.close();
    }

    private void breakNextWrite(boolean executed) throws InterruptedException {
        zk.sync("/");
        other.blocking().sync("/");
        if (executed) {
            server.breakBeforeNextAnswer();
        } else {
            server.breakBeforeNextWrite();
        }
    }

    @Test
    void onlyContainerParentsAreDeletedWithTheirLastChild() throws Exception {
        zk.create(NewNode.persistent("/kept/a/b").withParents());
        zk.create(NewNode.persistent("/gone/a/b").withContainerParents());
        zk.delete("/kept/a/b", 0);
        zk.delete("/gone/a/b", 0);
        server.passTime(Duration.ofMinutes(5));
        assertThat(zk.exists("/kept/a")).isPresent();
        assertThat(zk.exists("/gone")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProtectedCreateHappensOnce(boolean executed) throws Exception {
        zk.create(NewNode.persistent("/p"));
        breakNextWrite(executed);
        Created created = zk.create(NewNode.ephemeral("/p/n-").protectedSequential());
        assertThat(created.name()).matches("_c_[-0-9a-f]{36}-n-0000000000");
        assertThat(zk.getChildren("/p").names()).containsExactly(created.name());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostWriteIsReportedAndNeverRepeated(boolean executed) throws Exception {
        zk.create(NewNode.persistent("/n"));
        breakNextWrite(executed);
        assertThatThrownBy(() -> zk.update("/n", old -> (old.text() + "x").getBytes(UTF_8)))
                .isInstanceOf(MayHaveHappenedException.class);
        breakNextWrite(executed);
        assertThatThrownBy(() -> zk.createOrSet(NewNode.persistent("/n"))).isInstanceOf(MayHaveHappenedException.class);
        assertThat(zk.getData("/n").version()).isEqualTo(executed ? 2 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletesContinueAfterALostResponse(boolean executed) throws Exception {
        zk.create(NewNode.persistent("/a/b/c").withParents());
        breakNextWrite(executed);
        zk.deleteGuaranteed("/a/b/c", 0);
        assertThat(zk.exists("/a/b/c")).isEmpty();
        breakNextWrite(executed);
        zk.deleteRecursive("/a");
        assertThat(zk.exists("/a")).isEmpty();
    }

    @Test
    void aGuaranteedDeleteSparesANewZnodeAtThePath() throws Exception {
        zk.create(NewNode.ephemeral("/owner"));
        breakNextWrite(true);
        beforeSync.set(() ->
                beforeSync.set(() -> other.create(NewNode.ephemeral("/owner")).join()));
        zk.deleteGuaranteed("/owner", Client.ANY_VERSION);
        assertThat(zk.getData("/owner").stat().ephemeralOwner())
                .isEqualTo(other.session().orElseThrow().id());
    }

    @Test
    void aGuaranteedDeleteContinuesInTheNextSessionButSparesASuccessor() throws Exception {
        zk.create(NewNode.persistent("/data"));
        zk.create(NewNode.ephemeral("/owner"));
        beforeSync.set(() -> server.expire(client.session().orElseThrow().id()));
        zk.deleteGuaranteed("/data", 0);
        assertThat(zk.exists("/data")).isEmpty();

        zk.create(NewNode.ephemeral("/owner"));
        beforeSync.set(() -> {
            server.expire(client.session().orElseThrow().id());
            other.create(NewNode.ephemeral("/owner")).join();
        });
        assertThatThrownBy(() -> zk.deleteGuaranteed("/owner", 0)).isInstanceOf(DidNotHappenException.class);
        assertThat(zk.exists("/owner")).isPresent();
    }

    @Test
    void aGuaranteedDeleteDoesNotTrustAReadOfAnExpiredSession() throws Exception {
        long session = zk.create(NewNode.ephemeral("/owner")).stat().ephemeralOwner();
        afterExists.set(() -> {
            server.expire(session);
            other.create(NewNode.ephemeral("/owner")).join();
            while (client.session().map(info -> info.id() == session).orElse(true)) {
                Thread.onSpinWait(); // The client reports the new session in a callback, which waits for this one.
            }
        });
        zk.deleteGuaranteed("/owner", 0);
        assertThat(zk.exists("/owner")).isPresent();
    }

    @Test
    void writesWaitForARestartAndKeepTheirOrder() throws Exception {
        zk.create(NewNode.persistent("/n"));
        CompletableFuture<Void> disconnected = new CompletableFuture<>();
        client.addListener(state -> {
            if (state == SessionState.CONNECTING) {
                disconnected.complete(null);
            }
        });
        server.kill();
        disconnected.get();
        var cancelled =
                client.namespace("/n").create(NewNode.persistent("/cancelled").withParents());
        var first = client.setText("/n", "1", 0);
        var second = client.setText("/n", "2", 1);
        cancelled.cancel(false);
        server.startAgain();
        assertThat(first.get().version()).isEqualTo(1);
        assertThat(second.get().version()).isEqualTo(2);
        assertThat(zk.getChildren("/n").names()).isEmpty();
    }
}
