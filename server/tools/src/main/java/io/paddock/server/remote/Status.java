package io.paddock.server.remote;

import io.paddock.client.ConnectString.Server;
import io.paddock.common.tls.TlsRequired;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.status.PeerReport;
import io.paddock.server.admin.status.ServerStatus;
import io.paddock.server.admin.status.StatusParser;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * A server's response to {@code srvr}, the only command that both products always allow.
 *
 * @param hasResponse some text has arrived, though perhaps from another program
 * @param failure null if the connection has ended normally
 */
public record Status(Server server, ServerStatus report, boolean hasResponse, IOException failure) {

    public static Status of(Server server, String srvr) {
        return new Status(server, StatusParser.srvr(srvr), !srvr.isEmpty(), null);
    }

    public static Status failed(Server server, IOException failure) {
        return new Status(server, ServerStatus.NONE, false, failure);
    }

    public Status withPeer(PeerReport peer) {
        return new Status(server, report.withPeer(peer), hasResponse, failure);
    }

    public Mode mode() {
        return report().mode();
    }

    public boolean isServing() {
        return report().isServing();
    }

    public boolean isRunningButNotServing() {
        return report().isRunning() && !isServing();
    }

    /** Whether the server is serving, and runs Paddock. */
    public boolean isPaddock() {
        return version().isPresent() && report().isPaddock();
    }

    public long zxid() {
        return report().zxid();
    }

    public Optional<ZooKeeperVersion> version() {
        return Optional.ofNullable(report().version()).map(ZooKeeperVersion::parse);
    }

    /** Whether the query has failed with this kind of exception, directly or as the cause. */
    public boolean failedWith(Class<? extends IOException> kind) {
        return failure != null && (kind.isInstance(failure) || kind.isInstance(failure.getCause()));
    }

    /** Returns a sentence that says why the server is not serving. */
    public String problem() {
        if (failure != null) {
            return failedWith(TlsRequired.class) ? "The port requires TLS." : failure.getMessage();
        }
        return isRunningButNotServing()
                ? "The server is running but not serving. It is starting, or has no quorum."
                : "The port did not answer srvr. It may require TLS, be at its connection limit, or belong to another program.";
    }

    /** Returns a sentence on what helps if the server has not responded. */
    public String remedy() {
        if (failedWith(TlsRequired.class)) {
            return "Pass zookeeper.client.secure=true and the zookeeper.ssl.* stores with --client-configuration.";
        } else if (failedWith(UnknownHostException.class)) {
            return "Correct the name, or pass an address that this machine can resolve with --server.";
        } else if (failedWith(ConnectException.class)) {
            return "Start the server if it is stopped. Otherwise check the port, its clientPortAddress and the firewall.";
        } else if (failedWith(SocketTimeoutException.class)) {
            return "Check its host, its log and the firewall. A TLS port of ZooKeeper needs --client-configuration.";
        }
        return "Check that the port and the TLS settings of --client-configuration match. The server's log says more.";
    }

    /** ZooKeeper 3.4 has no command and no znode that lists the members. */
    public boolean hidesMembers() {
        return version().filter(version -> !version.revealsMembers()).isPresent();
    }
}
