package io.paddock.server.doctor.probe;

import io.paddock.client.ConnectString.Server;
import io.paddock.common.tls.TlsRequired;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.ServerStatus;
import io.paddock.server.doctor.report.Report;
import java.io.IOException;
import java.util.Optional;

/**
 * A server's response to {@code srvr}, the only command that both products always allow.
 *
 * @param failure null if a response arrived
 */
public record Status(Server server, String response, IOException failure) {

    public ServerStatus report() {
        return new ServerStatus(response, "");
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

    /** Names the way to Paddock from an older ZooKeeper. */
    public void checkVersion(Report report) {
        version().ifPresent(version -> version.reportMigration(server, report));
    }
}
