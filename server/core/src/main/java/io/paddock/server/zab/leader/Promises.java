package io.paddock.server.zab.leader;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Quorums;
import io.paddock.server.zab.history.Self;
import java.util.List;
import java.util.TreeSet;

/**
 * The responses to a new leader's epoch, and the rule for a lost disk (hazard H19): if a voter that every quorum needs has the current epoch 0,
 * discovery needs the promises of all voters.
 *
 * <ol>
 *   <li>No leader can restore such a voter first, so it takes part although it may have forgotten what it acknowledged and promised.
 *   <li>Two quorums may share only that voter. So any other voter may have the last copy of a committed transaction, or the latest epoch.
 *   <li>An ACKEPOCH states the sender's own disk, after its promise. A vote may be old or second-hand, so it proves nothing.
 *   <li>The voter's epoch stays 0 until it has a leader's whole history. So the rule survives every restart.
 * </ol>
 *
 * <p>Owned by the replica thread.
 */
public final class Promises {

    /** The only exception: a first installation may start before all of its voters exist. */
    public interface FirstInstallation {
        boolean mayStartWithout(long voter, long nowMs);
    }

    private final Self self;
    private final FirstInstallation firstInstallation;

    /** These followers have promised the epoch to this leader. On a later connection they cannot promise it again. */
    private final TreeSet<Long> followers = new TreeSet<>();

    /** These servers have shown that they are not ahead of this leader. */
    private final TreeSet<Long> checked = new TreeSet<>();

    /** These servers have never completed a synchronization, or have lost their data since. */
    private final TreeSet<Long> empty = new TreeSet<>();

    /** These voters are ahead of this leader, or had accepted the epoch or a later one before. */
    private final TreeSet<Long> refused = new TreeSet<>();

    public Promises(Self self, FirstInstallation firstInstallation) {
        this.self = self;
        this.firstInstallation = firstInstallation;
        note(self.sid(), self.history().currentEpoch());
    }

    /** Takes the ACKEPOCH of a learner that is not ahead of this leader. */
    public void onResponse(Learner learner, long currentEpoch) {
        if (learner.counts() || (!learner.follower() && learner.claim() == -1)) {
            note(learner.sid(), currentEpoch);
        }
        if (learner.follower() && learner.counts()) {
            followers.add(learner.sid());
        }
    }

    private void note(long sid, long currentEpoch) {
        checked.add(sid);
        refused.remove(sid);
        if (currentEpoch <= 0) {
            empty.add(sid);
        }
    }

    public void onRefused(long sid) {
        if (self.quorums().isVoter(sid) && !followers.contains(sid)) {
            refused.add(sid);
        }
    }

    public boolean hasPromised(long sid) {
        return followers.contains(sid);
    }

    public List<Long> refused() {
        return List.copyOf(refused);
    }

    /** Returns the voters for which discovery must wait even if a quorum has promised. */
    public List<Long> missing(long nowMs) {
        Ensemble members = self.configuration().current();
        if (empty.stream().allMatch(members::decidesWithout)) {
            return List.of();
        }
        return members.voters().stream()
                .filter(voter -> !checked.contains(voter) && members.mayHaveLastCopy(voter, empty::contains))
                .filter(voter -> !firstInstallation.mayStartWithout(voter, nowMs))
                .toList();
    }

    /**
     * Whether a leader that has finished discovery must step down for this ACKEPOCH. The learner may have forgotten its promise to a later
     * leader, and would give this one a quorum again. The epoch -1 hides the learner's current epoch, so its zxid decides.
     */
    public static boolean needsNewDiscovery(Learner learner, long currentEpoch, Quorums deciders) {
        boolean isEmpty = currentEpoch == 0 || (currentEpoch == -1 && learner.claim() == 0);
        return isEmpty && learner.follower() && !deciders.isQuorum(voter -> voter != learner.sid());
    }

    public static String newDiscoveryReason(Learner learner) {
        return "server " + learner.sid() + " may have lost its data, and every quorum needs it";
    }
}
