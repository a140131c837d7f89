package io.paddock.server.admin.verdict;

import io.paddock.server.admin.PeerFacts;
import io.paddock.server.admin.status.PeerReport;
import io.paddock.server.admin.status.ServerStatus;
import io.paddock.server.admin.status.ZooKeeperVersion;
import java.net.URI;
import java.util.List;

/** One server, with its response to the status queries of a health check (see {@link Survey}). Immutable. */
public interface SurveyedServer {

    long UNKNOWN_ID = ServerStatus.UNKNOWN;

    long id();

    /** Returns the {@code host:port} of its client port, or null if that is unknown. */
    String clientAddress();

    /** Returns the URL of the AdminServer that the user has named for this server, or null. */
    URI url();

    ServerStatus report();

    /** Returns null if the server was not queried, because no address is known. */
    Outcome outcome();

    /** Returns a sentence that says why a server that was queried is not serving. */
    String problem();

    /** Returns a sentence for each address of this server that was ignored, for example because it leads to another server. */
    List<String> remarks();

    /** Returns a name for messages, such as {@code server 2}. */
    default String name() {
        return id() != UNKNOWN_ID ? "server " + id() : location();
    }

    /** Returns the address or else the URL, for messages. */
    default String location() {
        return clientAddress() != null ? clientAddress() : String.valueOf(url());
    }

    default boolean wasAsked() {
        return outcome() != null;
    }

    default PeerReport peer() {
        return report().peer();
    }

    default boolean isServing() {
        return report().isServing();
    }

    /** Whether a server has responded, even if it is not serving. */
    default boolean isRunning() {
        return report().isRunning();
    }

    default boolean isDrained() {
        return peer().facts().drained();
    }

    /** True if the server cannot report the ensemble's members. ZooKeeper 3.4 has no command and no znode that lists the members. */
    default boolean hidesMembers() {
        String version = report().version();
        return version != null && !ZooKeeperVersion.parse(version).revealsMembers();
    }

    /** Whether the responses prove that these are two different processes. Only Paddock reports an instance name. */
    default boolean isOtherProcessThan(SurveyedServer other) {
        if (instance() != null && other.instance() != null) {
            return !instance().equals(other.instance());
        }
        return isRunning()
                && other.isRunning()
                && report().mode() != other.report().mode();
    }

    /** Returns the instance name that identifies the server's process, or null. */
    default String instance() {
        PeerFacts.AdminRequests adminRequests = peer().facts().adminRequests();
        return adminRequests == null ? null : adminRequests.instance();
    }
}
