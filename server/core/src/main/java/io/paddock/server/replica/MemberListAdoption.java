package io.paddock.server.replica;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.election.Notification;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.Configuration;
import java.util.function.BooleanSupplier;

/** A server without a leader adopts a newer member list from a notification, because it may be the only server that has missed a reconfig. */
final class MemberListAdoption {

    private MemberListAdoption() {}

    /**
     * Returns true if the election must not see the notification, because the election will restart with different members.
     *
     * @param mayAdopt called only if the sender's list is newer
     */
    static boolean tryAdopt(
            Self self, long from, Notification notification, BooleanSupplier mayAdopt, PeerWorld world) {
        Configuration ours = self.configuration();
        String text = notification.configuration();
        if (!ours.changeable() || text == null || ours.isCurrent(text)) {
            return false;
        }
        Ensemble theirs;
        Ensemble proposed;
        try {
            theirs = EnsembleText.read(text);
            proposed = EnsembleText.proposed(text);
        } catch (MalformedRecord unreadable) {
            return false; // The election reports the malformed list.
        }
        if (ours.current().peer(from) != null) {
            ours.learnHosts(theirs);
        }
        boolean membersDiffer = !theirs.sameMembers(ours.current());
        boolean later = theirs.version() > ours.current().version();
        if (later && !mayAdopt.getAsBoolean()) {
            return true;
        }
        ours.activate(theirs, world);
        if (proposed != null && !ours.current().isVoter(self.sid()) && proposed.isVoter(self.sid())) {
            // The servers that have logged the proposal may need this server for a quorum.
            ours.propose(proposed, world);
        }
        return later && membersDiffer;
    }
}
