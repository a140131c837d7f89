package io.paddock.client.session;

import io.paddock.client.ClientOptions;
import io.paddock.client.ConnectString;
import io.paddock.client.ConnectString.Server;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Decides which server a session connects to, and when. A {@link Link} is one connection attempt and, if the attempt succeeds, the
 * resulting connection. At most one exists at a time. After it closes, a timer starts the next attempt.
 *
 * <p>Owned by the I/O thread.
 */
final class Connector {

    private static final long PAUSE_MS_MAX = 5_000;

    /** The minimum number of connection attempts that must fit into the session timeout. */
    private static final int ATTEMPTS_MIN = 3;

    private static final long ATTEMPT_MS_MIN = 5;

    private final Session session;
    private final ClientOptions options;
    private final SessionIdentity identity;
    private final Servers servers;

    /** The current connection or connection attempt; null between attempts. */
    private Link connection;

    private long connectedMs;

    /** True while the client is switching servers on purpose, until the attempt to connect to the next server has succeeded or failed. */
    private boolean switchingServer;

    private String lastFailure = "no connection attempt has finished yet";
    private ScheduledFuture<?> nextAttempt;

    /** The search for a server that accepts writes; null unless the client is connected to a read-only server. */
    private WriterSearch writableServerSearch;

    Connector(Session session, ClientOptions options, SessionIdentity identity) {
        this.session = session;
        this.options = options;
        this.identity = identity;
        this.servers = new Servers(options.connectString().servers(), new SplittableRandom(), PAUSE_MS_MAX);
    }

    /** Returns the current connection or connection attempt, or null between attempts. */
    Link link() {
        return connection;
    }

    boolean isOpen() {
        return connection != null && connection.isOpen();
    }

    String lastFailure() {
        return lastFailure;
    }

    /** Cancels a planned switch to another server. Returns false if the client has no connection and does not expect one soon. */
    boolean tryStay() {
        return switchingServer || (connection != null && connection.stay());
    }

    int serverCount() {
        return servers.count();
    }

    void attempt() {
        // A resumable session gets several attempts even if there is only one server. That server may have just
        // restarted and may ignore early connections, and the session must survive that.
        int attempts = Math.max(servers.count(), identity.isResumable() ? ATTEMPTS_MIN : 1);
        long limitMs = Math.max(identity.timeoutMs() / attempts, ATTEMPT_MS_MIN);
        connection = new Link(session, servers.next(), Session.nowMs() + limitMs);
        connection.start();
    }

    /** Schedules the next attempt. {@code wasOpen} is true if the last attempt had established a connection. */
    void attemptLater(boolean wasOpen) {
        long pauseMs = wasOpen ? servers.pauseAfterMs(Session.nowMs() - connectedMs) : servers.pauseMs();
        nextAttempt = session.loop().executor().schedule(this::attempt, pauseMs, TimeUnit.MILLISECONDS);
    }

    void onConnected(boolean readOnly) {
        switchingServer = false;
        servers.onConnected();
        connectedMs = Session.nowMs();
        if (readOnly) {
            searchWritableServer();
        }
    }

    /** Handles a closed connection. Returns false if it is no longer the current connection. */
    boolean onClosed(Link from, String why) {
        if (!from.equals(connection)) {
            return false;
        }
        stop();
        switchingServer = from.isLeft();
        lastFailure = from.server() + ": " + why;
        return true;
    }

    /** Stops connecting, and drops the reference to the current connection without closing it. */
    void stop() {
        connection = null;
        if (nextAttempt != null) {
            nextAttempt.cancel(false);
        }
        if (writableServerSearch != null) {
            writableServerSearch.stop();
            writableServerSearch = null;
        }
    }

    /** Replaces the server list, and switches to another server if the connected server is not in the new list. */
    void updateServers(ConnectString update) {
        servers.replace(update.servers());
        if (connection != null && !servers.contains(connection.server())) {
            connection.leave("the server is no longer in the list");
        }
    }

    /** Tries the given ensemble members first on future connection attempts. Does not close the current connection. */
    void followMembers(ConnectString members) {
        servers.follow(members.servers());
    }

    private void searchWritableServer() {
        writableServerSearch = WriterSearch.start(session.loop(), options, servers, this::moveTo);
    }

    private void moveTo(Server server) {
        if (servers.contains(server)) {
            servers.prefer(server);
            connection.leave("another server accepts writes");
        } else {
            searchWritableServer(); // The server has been removed from the list.
        }
    }
}
