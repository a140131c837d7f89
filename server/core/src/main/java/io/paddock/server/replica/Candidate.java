package io.paddock.server.replica;

import io.paddock.server.election.Candidacy;
import io.paddock.server.election.FastElection;
import io.paddock.server.election.Vote;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.Promises;
import io.paddock.server.zab.peer.ZabOptions;

/**
 * Builds this server's candidacy for an election, and uses the result to detect data from another ensemble.
 *
 * <p>Owned by the replica thread.
 */
final class Candidate implements Promises.Election {

    private final Self self;
    private final History history;
    private final FastElection election;
    private final ForeignHistory foreignHistory;

    Candidate(Self self, FastElection election) {
        this.self = self;
        this.history = self.history();
        this.election = election;
        ZabOptions zab = self.options();
        this.foreignHistory = new ForeignHistory(3L * zab.initLimitMs() + zab.syncLimitMs() + zab.tickMs());
    }

    Candidacy candidacy(boolean wasElectedInVain) {
        Candidacy.Kind kind = kind();
        boolean fresh = history.fresh() && kind == Candidacy.Kind.VOTER;
        return fresh ? Candidacy.FRESH : new Candidacy(kind, history.end(), history.votingEpoch(), wasElectedInVain);
    }

    Candidacy.Kind kind() {
        if (self.configuration().current().isVoter(self.sid())) {
            return Candidacy.Kind.VOTER;
        } else if (self.quorums().isVoter(self.sid())) {
            return Candidacy.Kind.SUPPORTER; // Without supporters, the proposed members may have no quorum.
        }
        return self.voter() ? Candidacy.Kind.STRANGER : Candidacy.Kind.OBSERVER;
    }

    void checkForForeignData(long leader, long nowMs, PeerWorld world) {
        long epoch = election.vote().peerEpoch();
        if (kind() == Candidacy.Kind.VOTER) {
            foreignHistory.onFound(election.leadersRound(), epoch, history.currentEpoch(), nowMs);
            if (foreignHistory.isCertain(nowMs)) {
                world.foreignHistory(leader, epoch, history.currentEpoch());
            }
        }
    }

    @Override
    public boolean mayStartWithout(long voter, long atMs) {
        return election.mayStartWithout(voter, new Vote(self.sid(), history.end(), history.currentEpoch()), atMs);
    }

    @Override
    public boolean hasReportedNoData(long voter) {
        return election.hasReportedNoData(voter);
    }
}
