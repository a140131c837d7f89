package io.paddock.server.peerport.quorum;

import io.paddock.server.ensemble.Peer;
import io.paddock.server.peerport.names.Endpoint;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * A port that learners connect to: the quorum port or the observer master port. Both use the same protocol,
 * authentication and encryption.
 *
 * @param name the capitalized name, for the log
 * @param where maps a server to its addresses for this port
 * @param key maps a server to the configuration key that sets this port
 */
public record LearnerPort(String name, Function<Peer, List<Endpoint>> where, Function<Peer, String> key) {

    public static final LearnerPort OF_LEADER =
            new LearnerPort("Quorum port", Endpoint::quorumPorts, peer -> "server." + peer.sid());

    public static LearnerPort ofObserverMaster(int port) {
        return new LearnerPort(
                "Observer master port", peer -> Endpoint.onHostsOf(peer, port), peer -> "observerMasterPort");
    }

    @Override
    public String toString() {
        return name.toLowerCase(Locale.ROOT);
    }
}
