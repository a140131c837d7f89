package io.paddock.server.remote;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.status.PeerReport;
import io.paddock.server.admin.status.ServerStatus;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.admin.status.ZooKeeperVersion;
import io.paddock.server.admin.verdict.Outcome;
import java.io.IOException;
import java.util.Optional;

/**
 * A server's response to {@code srvr}, the only command that ZooKeeper and Paddock always allow.
 *
 * @param report the parsed response
 * @param failure the I/O error; null if there was none
 */
public record Status(Server server, ServerStatus report, Outcome outcome, IOException failure) {

    public static Status of(Server server, String srvr) {
        ServerStatus report = StatusParser.srvr(srvr);
        return new Status(server, report, Outcome.of(report, srvr), null);
    }

    public static Status failed(Server server, IOException failure) {
        return new Status(server, ServerStatus.NONE, Outcome.of(failure), failure);
    }

    public Status withPeer(PeerReport peer) {
        return new Status(server, report.withPeer(peer), outcome, failure);
    }

    /** Returns true if any response arrived, even from a program that is neither ZooKeeper nor Paddock. */
    public boolean hasResponse() {
        return outcome == Outcome.RESPONDED || outcome == Outcome.OTHER_PROGRAM;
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
        return outcome.problem(server == null ? null : server.toString(), failure);
    }

    /** Returns true for ZooKeeper 3.4, which has no command and no znode that lists the members. */
    public boolean hidesMembers() {
        return version().filter(version -> !version.revealsMembers()).isPresent();
    }
}
