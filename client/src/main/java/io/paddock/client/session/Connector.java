package io.paddock.client.session;

import io.paddock.client.ClientOptions;
import io.paddock.client.ConnectString;
import io.paddock.client.ConnectString.Server;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Decides which server a session connects to, and when. There is at most one {@link Link} at a time; between links a timer waits for the next
 * attempt.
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

    /** Null between attempts. */
    private Link link;

    private long connectedMs;

    /** True from the moment the client leaves a server on purpose until the attempt on the next server has ended. */
    private boolean moving;

    private String lastFailure = "no connection attempt has finished yet";
    private ScheduledFuture<?> nextAttempt;

    /** Null unless the client is connected to a read-only server. */
    private WriterSearch writerSearch;

    Connector(Session session, ClientOptions options, SessionIdentity identity) {
        this.session = session;
        this.options = options;
        this.identity = identity;
        this.servers = new Servers(options.connectString().servers(), new SplittableRandom(), PAUSE_MS_MAX);
    }

    /** Returns null between attempts. */
    Link link() {
        return link;
    }

    boolean isOpen() {
        return link != null && link.isOpen();
    }

    String lastFailure() {
        return lastFailure;
    }

    /** Cancels a planned switch to another server. Returns false if the client has no connection and does not expect one soon. */
    boolean tryStay() {
        return moving || (link != null && link.stay());
    }

    int serverCount() {
        return servers.count();
    }

    void attempt() {
        // If there is only one server, it may have just started and may ignore early connections. The session must
        // survive that.
        int attempts = Math.max(servers.count(), identity.isResumable() ? ATTEMPTS_MIN : 1);
        long limitMs = Math.max(identity.timeoutMs() / attempts, ATTEMPT_MS_MIN);
        link = new Link(session, servers.next(), Session.nowMs() + limitMs);
        link.start();
    }

    /** Schedules the next attempt. {@code wasOpen} is true if the last attempt had established a connection. */
    void attemptLater(boolean wasOpen) {
        long pauseMs = wasOpen ? servers.pauseAfterMs(Session.nowMs() - connectedMs) : servers.pauseMs();
        nextAttempt = session.loop().executor().schedule(this::attempt, pauseMs, TimeUnit.MILLISECONDS);
    }

    void onConnected(boolean readOnly) {
        moving = false;
        servers.onConnected();
        connectedMs = Session.nowMs();
        if (readOnly) {
            searchWritableServer();
        }
    }

    /** Handles a closed link. Returns false if the link has already been replaced. */
    boolean onClosed(Link from, String why) {
        if (!from.equals(link)) {
            return false;
        }
        stop();
        moving = from.isLeft();
        lastFailure = from.server() + ": " + why;
        return true;
    }

    /** Stops connecting, and forgets the link without closing it. */
    void stop() {
        link = null;
        if (nextAttempt != null) {
            nextAttempt.cancel(false);
        }
        if (writerSearch != null) {
            writerSearch.stop();
            writerSearch = null;
        }
    }

    /** Replaces the server list, and switches to another server if the connected server is not in the new list. */
    void updateServers(ConnectString update) {
        servers.replace(update.servers());
        if (link != null && !servers.contains(link.server())) {
            link.leave("the server is no longer in the list");
        }
    }

    /** Prefers these servers from now on, but keeps a working connection. */
    void followMembers(ConnectString members) {
        servers.follow(members.servers());
    }

    private void searchWritableServer() {
        writerSearch = WriterSearch.start(session.loop(), options, servers, this::moveTo);
    }

    private void moveTo(Server server) {
        if (servers.contains(server)) {
            servers.prefer(server);
            link.leave("another server accepts writes");
        } else {
            searchWritableServer(); // The server has been removed from the list.
        }
    }
}
