package io.paddock.server.replica;

import io.paddock.server.election.FastElection;
import io.paddock.server.election.ShortenedLogs;
import io.paddock.server.election.Vote;
import io.paddock.server.zab.history.Disclosure;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;

/**
 * Decides when a voter that has lost the end of its log takes part in an election after all (hazard H42). It starts as a server without data, and
 * usually a leader restores it. There are two exceptions.
 *
 * <p><b>It is a candidate</b> if it is ahead of an intact quorum, which would otherwise replace newer data with older data.
 *
 * <ol>
 *   <li>It must be ahead in the order of votes and by its last zxid, because its epoch may stand for transactions that it has lost.
 *   <li>It starts at once, because ZooKeeper and earlier releases wait only 200 ms for a better vote.
 *   <li>It withholds its log again as soon as another candidate is better, so it never vouches for another leader.
 *   <li>Its attempts are limited in time and number, because its vote keeps the intact quorum from electing a leader.
 * </ol>
 *
 * <p><b>It is a voter</b> if there is no intact quorum. Servers that were all copied while they ran would otherwise never get a leader.
 *
 * <ol>
 *   <li>Every voter must be looking, because an absent one may have the lost transactions.
 *   <li>The voters that can vote must be no quorum. Waiting then gains nothing.
 *   <li>The server waits a moment longer. Other voters in the same position must see rule 2 hold too, so that all histories are compared.
 *   <li>The server then decides only after it has heard every voter again, because the messages behind rule 1 may be old.
 * </ol>
 *
 * <p>Votes may be old or second-hand, so discovery checks the winner again. {@code Promises} has that argument.
 *
 * <p>Owned by the replica thread.
 */
final class WithheldVote {

    private static final long WAIT_MS = 200;

    /** Much longer than an election takes. A discovery that has begun has its own timeouts. */
    private static final long CANDIDACY_MS = 3_000;

    /** An attempt can fail by chance, for example if a voter restarts. */
    private static final int CANDIDACIES_MAX = 3;

    private static final long NEVER = Long.MAX_VALUE;

    private final Self self;
    private final History history;
    private final FastElection election;
    private final ShortenedLogs logs;
    private long dueMs = NEVER;
    private long candidacyEndsMs;
    private int candidacies;

    WithheldVote(Self self, FastElection election) {
        this.self = self;
        this.history = self.history();
        this.election = election;
        this.logs = election.shortenedLogs();
    }

    /** Call after each event, before acting on the election's outcome. Returns why the election must start again, or null. */
    String update(Phase phase, long nowMs) {
        boolean looks = phase == Phase.ELECTING;
        if (history.disclosure() == Disclosure.AS_CANDIDATE) {
            return phase == Phase.ESTABLISHING ? null : tryWithdraw(looks, nowMs);
        } else if (!history.isWithheld() || !looks) {
            dueMs = NEVER;
        } else if (candidacies < CANDIDACIES_MAX && isAheadOfIntactQuorum()) {
            dueMs = NEVER;
            candidacies++;
            candidacyEndsMs = nowMs + CANDIDACY_MS;
            history.disclose(Disclosure.AS_CANDIDATE);
            return "what is left of this server's log is newer than the data of a quorum, so this server is a candidate";
        } else if (isDueAsVoter(nowMs)) {
            logs.requireAllVoters(history.currentEpoch());
            history.disclose(Disclosure.AS_VOTER);
            return "no quorum has complete data, so this server votes with what is left of its log";
        }
        return null;
    }

    private String tryWithdraw(boolean looks, long nowMs) {
        boolean isBeaten = looks && election.vote().leader() != self.sid();
        if (!isBeaten && nowMs < candidacyEndsMs) {
            return null;
        }
        history.withhold();
        return "this server has not become the leader, so it withholds its incomplete log again";
    }

    private boolean isAheadOfIntactQuorum() {
        Vote own = new Vote(self.sid(), history.storedEnd(), history.votingEpoch());
        return self.configuration().current().isVoter(self.sid())
                && self.quorums().weight(self.sid()) > 0
                && !logs.quorumHasDecided(self.quorums())
                && self.quorums().isQuorum(voter -> votesWithData(voter) && logs.votesForOlder(voter, own));
    }

    private boolean isDueAsVoter(long nowMs) {
        if (!logs.allVotersLook(self.quorums())) {
            dueMs = NEVER;
        } else if (dueMs == NEVER && !othersAreQuorum()) {
            dueMs = nowMs + WAIT_MS;
        }
        return nowMs >= dueMs;
    }

    /** The others may have logged a reconfig that this log lacks. */
    private boolean othersAreQuorum() {
        return self.quorums().isQuorum(this::votesWithData)
                && logs.areQuorumOfProposals(self.configuration().current(), this::votesWithData);
    }

    private boolean votesWithData(long voter) {
        return voter != self.sid() && !election.hasReportedNoData(voter) && !isEmptyAndNeeded(voter);
    }

    /** Such a voter may have lost its disk, and waits for all voters itself (hazard H19). */
    private boolean isEmptyAndNeeded(long voter) {
        return logs.votesForEmpty(voter) && !self.configuration().current().decidesWithout(voter);
    }
}
