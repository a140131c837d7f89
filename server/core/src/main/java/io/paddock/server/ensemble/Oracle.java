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
    private final BooleanSupplier answer;

    /** @param answer whether that peer may go on alone now */
    public Oracle(long self, BooleanSupplier answer) {
        this.self = self;
        this.answer = answer;
    }

    /** Whether there are two voters of equal weight: among others no oracle is asked. */
    public static boolean suits(Ensemble members) {
        return members.voters().size() == 2 && members.groups().isEmpty();
    }

    public boolean exists() {
        return this != NONE;
    }

    /** Whether one of these may lead without a follower. */
    public boolean decidesAmong(Ensemble members) {
        return exists() && suits(members);
    }

    /**
     * Who decides now. Of each pair that this peer belongs to that is this peer alone, if the other is away and the oracle agrees.
     *
     * @param present voters that have to be waited for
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
        boolean alone = suits(members)
                && members.isVoter(self)
                && members.voters().stream().noneMatch(voter -> voter != self && present.test(voter));
        return alone && answer.getAsBoolean()
                ? Ensemble.majority(members.version(), List.of(members.peer(self)))
                : members;
    }

    /**
     * The first epoch behind that one which this peer may lead. Of a pair one has the even epochs and one the odd: each may begin one
     * without the promise of the other, and two histories with the same zxids could not be told apart.
     */
    public long epochAfter(long highest, Ensemble members) {
        long next = highest + 1;
        return decidesAmong(members) && next % 2 != members.voters().indexOf(self) ? next + 1 : next;
    }
}
