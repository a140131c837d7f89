package io.paddock.server.peerport.quorum;

import io.paddock.server.ensemble.Peer;
import io.paddock.server.peerport.names.Endpoint;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * A kind of port that learners come to. Both kinds speak the same protocol, with the same logins and encryption.
 *
 * @param name for the log, at the beginning of a sentence
 * @param where a peer has it
 * @param key of the configuration that sets it for a peer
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
