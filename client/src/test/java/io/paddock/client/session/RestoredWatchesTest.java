package io.paddock.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.SessionState;
import io.paddock.client.WatchEvent;
import io.paddock.client.session.ScriptedServer.Connection;
import io.paddock.client.session.ScriptedServer.Request;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.protocol.WatcherEvent;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server with a slow disk sends its connect response long before it restores the watches. Locks and elections depend on those watches. */
@Timeout(60)
class RestoredWatchesTest {

    /** The session's states and the kinds of its watch events, in their order. */
    private final BlockingQueue<Object> callbacks = new LinkedBlockingQueue<>();

    private ScriptedServer server;
    private Client client;
    private Connection connection;

    @BeforeEach
    void reconnectWithAWatch() throws Exception {
        server = new ScriptedServer();
        client = Client.builder(server.connectString()).listener(callbacks::add).open();
        connection = server.acceptSession(60_000);
        var exists = client.exists("/a", event -> callbacks.add(event.kind()));
        connection.reply(connection.next().xid(), 1, ErrorCode.NO_NODE, body -> {});
        exists.get();
        reconnect();
        assertThat(callbacks.take()).isEqualTo(SessionState.CONNECTED);
        assertThat(callbacks.take()).isEqualTo(SessionState.CONNECTING);
    }

    @AfterEach
    void close() throws Exception {
        client.abandon().get();
        connection.close();
        server.close();
    }

    @Test
    void theClientSendsRequestsButIsNotConnectedUntilItsWatchesWork() throws Exception {
        var connected = client.connected();
        var authenticated = client.addAuth("digest", new byte[1]);
        Request auth = connection.next();
        assertThat(auth.op()).isEqualTo(OpCode.AUTH);
        connection.reply(auth.xid(), 0, ErrorCode.OK, body -> {});
        authenticated.get();
        assertThat(client.state()).isEqualTo(SessionState.CONNECTING);
        assertThat(connected).isNotDone();

        restoreWatches();
        connected.get();
        assertThat(callbacks).containsExactly(SessionState.CONNECTED);
    }

    @Test
    void theConnectedStatePrecedesTheMissedEvents() throws Exception {
        WatcherEvent missed = new WatcherEvent(WatchEventType.NODE_CREATED, Path.of("/a"));
        connection.reply(ReplyHeader.NOTIFICATION_XID, -1, ErrorCode.OK, missed::write);
        assertThat(callbacks.take()).isEqualTo(SessionState.CONNECTED);
        assertThat(callbacks.take()).isEqualTo(WatchEvent.Kind.CREATED);
    }

    @Test
    void aConnectionThatEndsBeforeItsWatchesWorkChangesNoState() throws Exception {
        reconnect();
        restoreWatches();
        client.connected().get();
        assertThat(callbacks).containsExactly(SessionState.CONNECTED);
    }

    private void reconnect() throws IOException {
        connection.close();
        connection = server.acceptSession(60_000);
        assertThat(connection.next().xid()).isEqualTo(RequestHeader.SET_WATCHES_XID);
    }

    private void restoreWatches() throws IOException {
        connection.reply(RequestHeader.SET_WATCHES_XID, 1, ErrorCode.OK, body -> {});
    }
}
