package io.paddock.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.session.ScriptedServer.Connection;
import io.paddock.common.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whatever the outcome of a request, its listeners are notified once, and before its caller. */
@Timeout(60)
class RequestListenerTest {

    private final List<String> told = new CopyOnWriteArrayList<>();
    private ScriptedServer server;
    private Client client;
    private Connection connection;
    private volatile CompletableFuture<Void> request;

    @BeforeEach
    void listen() throws IOException {
        server = new ScriptedServer();
    }

    @AfterEach
    void end() throws IOException {
        client.abandon().join();
        connection.close();
        server.close();
    }

    @Test
    void listenersAreNotifiedOfAResponseBeforeTheCaller() throws Exception {
        answer(ask(builder()), ErrorCode.OK);
        assertThat(told).containsExactly("ok, before the caller");
    }

    @Test
    void listenersOfABlockingCallRunOnACallbackThread() throws Exception {
        client = Client.builder(server.connectString())
                .requestListener((operation, path) ->
                        failure -> told.add(Thread.currentThread().getName()))
                .open();
        connection = server.acceptSession(30_000);
        FutureTask<Void> call = new FutureTask<>(() -> {
            client.blocking().delete("/a", 1);
            return null;
        });
        new Thread(call).start();
        connection.reply(connection.next().xid(), 1, ErrorCode.OK, body -> {});
        call.get();
        assertThat(told).singleElement().asString().startsWith("paddock-client-callback");
    }

    @Test
    void listenersAreNotifiedOfAnErrorResponse() throws Exception {
        answer(ask(builder()), ErrorCode.NO_NODE);
        assertThat(told).containsExactly("NoNode, before the caller");
    }

    @Test
    void listenersAreNotifiedOfALostConnection() throws Exception {
        ask(builder());
        connection.close();
        awaitEnd(request);
        assertThat(told).containsExactly("MayHaveHappenedException, before the caller");
    }

    @Test
    void listenersAreNotifiedOfACancellationButNotOfTheLaterResponse() throws Exception {
        int xid = ask(builder());
        assertThat(request.cancel(false)).isTrue();
        answer(xid, ErrorCode.OK);
        CompletableFuture<Void> later = client.delete("/later", 1);
        connection.reply(connection.next().xid(), 2, ErrorCode.OK, body -> {});
        awaitEnd(later);
        assertThat(told).containsExactly("CancellationException, before the caller");
    }

    @Test
    void aCancellationWhileListenersRunHasNoEffectAndDoesNotBlock() throws Exception {
        ClientBuilder builder = builder()
                .requestListener((operation, path) -> failure ->
                        CompletableFuture.runAsync(() -> request.cancel(false)).join());
        answer(ask(builder), ErrorCode.OK);
        assertThat(request).isCompletedWithValue(null);
        assertThat(told).containsExactly("ok, before the caller");
    }

    @Test
    void listenersAreNotifiedOfTheCallersTimeout() throws Exception {
        ask(builder());
        awaitEnd(request.orTimeout(0, TimeUnit.SECONDS));
        assertThat(told).containsExactly("TimeoutException, before the caller");
    }

    @Test
    void aListenerThatThrowsAffectsNeitherOtherListenersNorTheCaller() throws Exception {
        ClientBuilder builder = builder().requestListener((operation, path) -> failure -> {
            throw new AssertionError("a listener's own");
        });
        answer(ask(builder), ErrorCode.OK);
        assertThat(request).isCompletedWithValue(null);
        assertThat(told).containsExactly("ok, before the caller");
    }

    private ClientBuilder builder() {
        return Client.builder(server.connectString())
                .requestListener((operation, path) -> "/a".equals(path) ? this::onEnd : null);
    }

    private void onEnd(Throwable failure) {
        told.add((failure == null ? "ok" : failure.getClass().getSimpleName())
                + (request.isDone() ? ", after the caller" : ", before the caller"));
    }

    /** Makes the request, and returns its xid when the server has it. */
    private int ask(ClientBuilder builder) throws IOException {
        client = builder.open();
        connection = server.acceptSession(30_000);
        request = client.delete("/a", 1);
        return connection.next().xid();
    }

    private void answer(int xid, ErrorCode error) throws Exception {
        connection.reply(xid, 1, error, body -> {});
        awaitEnd(request);
    }

    private static void awaitEnd(CompletableFuture<?> future) throws Exception {
        future.handle((result, failure) -> null).get(30, TimeUnit.SECONDS);
    }
}
