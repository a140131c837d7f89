package io.paddock.server.runtime.member;

import io.paddock.server.config.members.MemberFiles;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.runtime.clients.ClientListeners;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/**
 * Opens, moves and closes the client ports when this server's {@code server.N} line changes, so that the ports are the
 * same as after a restart.
 *
 * <p>Owned by the replica thread.
 */
final class OwnClientPorts {

    private final ClientListeners listeners;
    /** Null if there is no configuration file. */
    private final MemberFiles files;

    /** Changes follow each other, however long a name takes. */
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    OwnClientPorts(ClientListeners listeners, MemberFiles files) {
        this.listeners = listeners;
        this.files = files;
    }

    /**
     * When the files have been written. A line without any port changes nothing, as in ZooKeeper.
     *
     * @param before null if this server was no member, as the next one
     * @param helper may wait for the name service
     */
    void onLine(Peer before, Peer now, Executor helper) {
        if (now == null || now.equals(before) || (now.client() == null && now.secureClient() == null)) {
            return;
        }
        boolean keepsPlain = files == null || files.namesClientPort();
        boolean keepsSecure = files == null || files.namesSecureClientPort();
        Runnable change = () -> listeners.change(
                next(before == null ? null : before.client(), now.client(), keepsPlain),
                next(before == null ? null : before.secureClient(), now.secureClient(), keepsSecure));
        last = last.thenRunAsync(change, helper);
    }

    /** @param inFile a key of the configuration opens this port without the line */
    private static UnaryOperator<InetSocketAddress> next(
            Peer.ClientAddress before, Peer.ClientAddress now, boolean inFile) {
        if (now == null) {
            // A port that the line has named goes with it, also if the file could not be rewritten.
            return at -> before == null && inFile ? at : null;
        }
        InetSocketAddress there = new InetSocketAddress(now.host(), now.port());
        // A line that says the port for the first time mostly means where clients are.
        boolean moved = before != null && !now.equals(before);
        return at -> moved || at == null || at.getPort() != now.port() ? there : at;
    }
}
