package io.paddock.server.ensemble;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/**
 * An external arbiter that lets one of two voters continue without the other (specification, quorum protocol 3.3).
 * Writes that are acknowledged meanwhile are on only one disk. The oracle must never approve both voters, or there can
 * be two leaders.
 *
 * <p>The server asks the oracle at each decision that needs it, because a cached approval could be stale after a pause
 * of this process. Immutable.
 */
public final class Oracle {

    public static final Oracle NONE = new Oracle(-1, () -> false);

    private final long self;
    private final BooleanSupplier approval;

    /** @param approval returns true if the server {@code self} may continue without the other voter now */
    public Oracle(long self, BooleanSupplier approval) {
        this.self = self;
        this.approval = approval;
    }

    /** True if the ensemble has exactly two voters of equal weight. No other ensemble consults an oracle. */
    public static boolean suits(Ensemble members) {
        return members.voters().size() == 2 && members.groups().isEmpty();
    }

    public boolean exists() {
        return this != NONE;
    }

    /** True if the oracle can let one of these members lead without a follower. */
    public boolean decidesAmong(Ensemble members) {
        return exists() && suits(members);
    }

    /**
     * Returns the quorums that apply now. In each ensemble of two voters that includes this server, this server is a quorum by itself if
     * the other voter is absent and the oracle approves.
     *
     * @param present matches the voters that this server must wait for
     */
    public Quorums deciders(Quorums quorums, LongPredicate present) {
        if (!exists()) {
            return quorums;
        } else if (quorums instanceof BothEnsembles both) {
            return new BothEnsembles(remaining(both.current(), present), remaining(both.lastSeen(), present));
        }
        return remaining((Ensemble) quorums, present);
    }

    private Ensemble remaining(Ensemble members, LongPredicate present) {
        boolean isOtherVoterAbsent = suits(members)
                && members.isVoter(self)
                && members.voters().stream().noneMatch(voter -> voter != self && present.test(voter));
        return isOtherVoterAbsent && approval.getAsBoolean()
                ? Ensemble.majority(members.version(), List.of(members.peer(self)))
                : members;
    }

    /**
     * Returns the first epoch after {@code highest} that this server may lead. With an oracle, one voter uses the even epochs and the other
     * uses the odd ones. Each voter may start an epoch without a promise from the other voter. If both used the same epoch, two different
     * histories could have the same zxids.
     */
    public long epochAfter(long highest, Ensemble members) {
        long next = highest + 1;
        return decidesAmong(members) && next % 2 != members.voters().indexOf(self) ? next + 1 : next;
    }
}
