package io.paddock.server.replica;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.election.Notification;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.Configuration;
import java.util.function.BooleanSupplier;

/**
 * Lets a server without a leader adopt a newer member list from an election notification. The server may be the only one that has missed a
 * reconfig.
 */
final class MemberListAdoption {

    private MemberListAdoption() {}

    /**
     * Returns true if the election must not see the notification, because the election will restart with different members.
     *
     * @param mayAdopt returns whether the list may be adopted now; called only if the sender's list is newer
     */
    static boolean tryAdopt(
            Self self, long from, Notification notification, BooleanSupplier mayAdopt, PeerWorld world) {
        Configuration own = self.configuration();
        String text = notification.configuration();
        if (!own.changeable() || text == null || own.isCurrent(text)) {
            return false;
        }
        Ensemble received;
        Ensemble proposed;
        try {
            received = EnsembleText.read(text);
            proposed = EnsembleText.proposed(text);
        } catch (MalformedRecord unreadable) {
            return false; // The election reports the malformed list.
        }
        if (own.current().peer(from) != null) {
            own.learnHosts(received);
        }
        boolean membersDiffer = !received.sameMembers(own.current());
        boolean isNewer = received.version() > own.current().version();
        if (isNewer && !mayAdopt.getAsBoolean()) {
            return true;
        }
        own.activate(received, world);
        if (proposed != null && !own.current().isVoter(self.sid()) && proposed.isVoter(self.sid())) {
            // The servers that have logged the proposal may need this server for a quorum.
            own.propose(proposed, world);
        }
        return isNewer && membersDiffer;
    }
}
