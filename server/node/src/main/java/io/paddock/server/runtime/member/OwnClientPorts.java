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

    /** The latest change. Changes are chained, so that they apply in order however long a DNS lookup takes. */
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    OwnClientPorts(ClientListeners listeners, MemberFiles files) {
        this.listeners = listeners;
        this.files = files;
    }

    /**
     * Applies a change of this server's line. Call after the configuration files have been written. A line without any client port
     * changes nothing, as in ZooKeeper.
     *
     * @param before the previous line; null if this server was not a member
     * @param now the new line; null if this server is not a member
     * @param helper an executor that may block on DNS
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

    /**
     * Returns the function that maps a port's current address to its new address, or to null if the port must be closed.
     *
     * @param inFile true if a key in the configuration file opens this port independently of the line
     */
    private static UnaryOperator<InetSocketAddress> next(
            Peer.ClientAddress before, Peer.ClientAddress now, boolean inFile) {
        if (now == null) {
            // If the previous line set this port, close it, even if the file could not be rewritten.
            return at -> before == null && inFile ? at : null;
        }
        InetSocketAddress inLine = new InetSocketAddress(now.host(), now.port());
        // A line that names the port for the first time usually describes the open socket, so keep that socket if the
        // port is the same.
        boolean moved = before != null && !now.equals(before);
        return at -> moved || at == null || at.getPort() != now.port() ? inLine : at;
    }
}
