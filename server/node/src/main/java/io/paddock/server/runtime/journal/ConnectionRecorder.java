package io.paddock.server.runtime.journal;

import io.netty.util.NetUtil;
import io.paddock.server.clientport.ClientPort;
import io.paddock.server.journal.Client;
import io.paddock.server.journal.Journal;
import io.paddock.server.journal.SessionEvent.Authenticated;
import io.paddock.server.journal.SessionEvent.Connected;
import io.paddock.server.journal.SessionEvent.Disconnected;
import io.paddock.server.journal.SessionEvent.Refused;
import io.paddock.server.journal.SessionEvent.SilenceEnded;
import io.paddock.server.runtime.machine.ServerClock;
import io.paddock.server.session.connection.ConnectRefusal;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.SessionListener;

/**
 * Records the events of one event loop's connections in the session journal, from which operators can reconstruct what happened to a
 * session. Owned by that loop.
 */
record ConnectionRecorder(Journal journal, ClientNames names, ServerClock clock, Runnable onPeriodicTick)
        implements SessionListener {

    /**
     * Authentications are not recorded for a connection with more identities than this. The journal shows only the first few names of a
     * client, so such an event would add nothing, even if each identity is stored in several encodings.
     */
    private static final int IDENTITIES_MAX = 8 * ClientNames.IDENTITIES_MAX;

    @Override
    public void onConnected(Connection connection, boolean resumed) {
        journal.record(new Connected(clock.wallMs(), connection.sessionId(), clientOf(connection), resumed));
    }

    @Override
    public void onRefused(Connection connection, long sessionId, ConnectRefusal reason) {
        String address = NetUtil.toSocketAddressString(ClientPort.remoteOf(connection));
        journal.record(new Refused(clock.wallMs(), sessionId, address, reason));
    }

    @Override
    public void onAuthenticated(Connection connection) {
        if (connection.identities().size() <= IDENTITIES_MAX) {
            journal.record(new Authenticated(clock.wallMs(), connection.sessionId(), clientOf(connection)));
        }
    }

    /**
     * Records that a client has sent nothing for a long time. Ignores gaps of up to 2/3 of the session timeout, because some clients ping
     * only after half of the timeout.
     */
    @Override
    public void onSilenceEnded(Connection connection, long silentMs) {
        if (silentMs > 2L * connection.timeoutMs() / 3) {
            journal.record(new SilenceEnded(clock.wallMs(), connection.sessionId(), silentMs));
        }
    }

    @Override
    public void onDisconnected(Connection connection) {
        long wallMs = clock.wallMs();
        long toWallMs = wallMs - clock.nowMs();
        journal.record(new Disconnected(
                wallMs,
                connection.sessionId(),
                clientOf(connection),
                connection.disconnectCause(),
                connection.lastPacketMs() + toWallMs,
                connection.lastActiveMs() + toWallMs));
    }

    @Override
    public void onHeartbeatsReported() {
        onPeriodicTick.run();
    }

    private Client clientOf(Connection connection) {
        return names.client(ClientPort.remoteOf(connection), connection.identities(), connection.timeoutMs());
    }
}
