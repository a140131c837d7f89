package io.paddock.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.SessionState;
import io.paddock.client.WatchEvent;
import io.paddock.client.session.ScriptedServer.Connection;
import io.paddock.client.support.RecipeSupport;
import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.ReplyHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the session does while a callback of the application does not return. */
@Timeout(60)
class BlockedCallbackTest {

    private static final int DATA_CHANGED = 3;
    private static final int SYNC_CONNECTED = 3;

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
    private ScriptedServer server;
    private Client client;
    private Connection connection;

    @BeforeEach
    void listen() throws IOException {
        server = new ScriptedServer();
    }

    @AfterEach
    void end() throws IOException {
        released.complete(null);
        client.abandon().join();
        connection.close();
        server.close();
    }

    @Test
    void recipesGetResponsesDespiteAnEventBacklogAndTheWatcherIsNotifiedOfMissedEvents() throws Exception {
        client = Client.open(server.connectString());
        watchAndBlock(30_000);
        String path = "/w/" + "x".repeat(1000);
        int sent = 40_000;
        for (int i = 0; i < sent; i++) {
            sendEvent(path, 10 + i);
        }
        CompletableFuture<?> step = RecipeSupport.of(client).steps().exists("/a");
        connection.reply(connection.next().xid(), 1, ErrorCode.NO_NODE, body -> {});
        step.get();

        released.complete(null);
        List<Long> zxids = new ArrayList<>();
        WatchEvent event = events.take();
        for (; event.kind() == WatchEvent.Kind.DATA_CHANGED; event = events.take()) {
            zxids.add(event.zxid());
        }
        assertThat(event).isEqualTo(new WatchEvent(WatchEvent.Kind.EVENTS_MISSED, "/w", -1));
        assertThat(zxids.size()).isBetween(20_000, sent - 1);
        assertThat(zxids.get(zxids.size() - 1)).as("no gap before the notice").isEqualTo(9L + zxids.size());
        sendEvent("/w/later", 100_000);
        assertThat(events.take().path()).isEqualTo("/w/later");
    }

    @Test
    void theDeadlineOfTheSessionHoldsWhileACallbackBlocksTheIoThread() throws Exception {
        client = Client.builder(server.connectString())
                .callbackExecutor(Runnable::run)
                .open();
        int timeoutMs = 3_000;
        watchAndBlock(timeoutMs);
        connection.awaitSessionTimeout(timeoutMs);
        assertThat(RecipeSupport.of(client).steps().state()).isEqualTo(SessionState.CONNECTING);
    }

    private void watchAndBlock(int timeoutMs) throws Exception {
        connection = server.acceptSession(timeoutMs);
        CompletableFuture<?> watch = client.addWatch("/w", AddWatchMode.PERSISTENT_RECURSIVE, event -> {
            events.add(event);
            released.join();
        });
        connection.reply(connection.next().xid(), 1, ErrorCode.OK, body -> body.int32(0));
        watch.get();
        sendEvent("/w", 2);
        events.take();
    }

    private void sendEvent(String path, long zxid) throws IOException {
        connection.reply(
                ReplyHeader.NOTIFICATION_XID,
                zxid,
                ErrorCode.OK,
                body -> body.int32(DATA_CHANGED).int32(SYNC_CONNECTED).string(path));
    }
}
