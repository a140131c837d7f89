package io.paddock.server.replica;

import io.paddock.server.election.Candidacy;
import io.paddock.server.election.ElectionEffects;
import io.paddock.server.election.ElectionOutcome;
import io.paddock.server.election.FastElection;
import io.paddock.server.replica.context.StepTime;
import io.paddock.server.replica.failover.ElectionBackoff;
import io.paddock.server.replica.failover.FailoverPolicy;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Following;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.MasterSearch;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.learner.Master;
import io.paddock.server.zab.peer.Configuration;
import java.util.Random;

/**
 * The state machine of leader changes. It holds this server's role and {@link Phase}, and nothing else changes them.
 *
 * <p>Each role returns the next role from its event methods, and {@link #become} installs that role. The exception is {@link Looking}:
 * {@link #settle} moves a looking server through the waiting phases and the election.
 *
 * <p>Owned by the replica thread.
 */
final class RoleMachine {

    /** Notified of each new role, in the same step as the role change. */
    interface Listener {
        void transition(EnsembleRole from, EnsembleRole to);

        /** Called when a zxid rollover has started a new epoch without a role change. */
        void goesOn(EnsembleRole role);
    }

    private final Self self;
    private final History history;
    private final boolean standalone;
    private final FastElection election;
    private final ElectionEffects electionPort;
    private final PeerWorld world;
    private final Listener listener;
    private final StepTime time;
    private final FailoverPolicy failover;
    private final ElectionBackoff backoff;
    private final Candidate candidate;
    private final WithheldVote withheldVote;
    private final MasterSearch masters;

    private Phase phase = Phase.UNATTACHED;
    private EnsembleRole role = new Looking("start", false);

    /** The epoch in which this server last led or followed. */
    private long servedEpoch;

    /** The last role for which {@link PeerWorld#historyShared} was called. */
    private EnsembleRole sharedIn;

    /** Whether this server was the only voter at that call. */
    private boolean wasSoleVoter;

    private boolean hasReportedLearner;

    /** The revision of the configuration that was last passed to the election. */
    private int revision;

    RoleMachine(
            Self self,
            FastElection election,
            ElectionEffects electionPort,
            PeerWorld world,
            Listener listener,
            FailoverPolicy failover,
            Random random,
            StepTime time) {
        this.self = self;
        this.history = self.history();
        this.standalone = world instanceof StandaloneWorld;
        this.election = election;
        this.electionPort = electionPort;
        this.world = world;
        this.listener = listener;
        this.time = time;
        this.failover = failover;
        this.backoff = new ElectionBackoff(self, election, random, nowMs());
        this.candidate = new Candidate(self, election);
        this.withheldVote = new WithheldVote(self, election);
        this.masters = new MasterSearch(self);
        this.revision = self.configuration().changeable()
                ? self.configuration().revision() - 1
                : self.configuration().revision();
        election.suspend();
    }

    Phase phase() {
        return phase;
    }

    EnsembleRole role() {
        return role;
    }

    MasterSearch masters() {
        return masters;
    }

    /**
     * Makes all transitions that are due. Call after each event. An election can finish as soon as it starts, so the loop runs again after
     * starting one.
     */
    void settle() {
        do {
            updateWithheldVote();
            switch (phase) {
                case UNATTACHED, RESUMING_LOG, BACKING_OFF, AWAITING_DISK -> whileWaiting();
                case ELECTING -> whileElecting();
                case ESTABLISHING, JOINING -> updateElectionMembers();
                case LEADING, FOLLOWING -> whileServing();
            }
            dropSupersededData();
        } while (phase.isBeforeElection() && tryStartElection());
    }

    // The phases.

    /**
     * Handles the phases before an election. A voter discards a proposed member list that is not in its log, because a leader does not need
     * a quorum of that list. A server that is a voter only in the proposed list keeps the list, because the other servers may need its
     * vote.
     */
    private void whileWaiting() {
        if (history.atRest() && candidate.kind() == Candidacy.Kind.VOTER) {
            self.configuration().onLogEnds(history.storedEnd(), world);
        }
        updateElectionMembers();
    }

    /** Enters the first waiting phase that applies, or starts the election if this server has nothing to wait for. */
    private boolean tryStartElection() {
        if (standalone) {
            become(Leading.alone(self, nowMs()));
        } else if (needsLog()) {
            waitIn(Phase.RESUMING_LOG);
            if (!history.hasUnapplied()) {
                history.resumeLog(world);
            }
        } else if (backoff.isActive(nowMs())) {
            waitIn(Phase.BACKING_OFF);
        } else if (!history.atRest()) {
            waitIn(Phase.AWAITING_DISK);
        } else {
            startElection(((Looking) role).appointed());
        }
        return phase == Phase.ELECTING;
    }

    private boolean needsLog() {
        return history.skipsLog() && self.voter();
    }

    private void startElection(long appointed) {
        enter(Phase.ELECTING);
        Candidacy candidacy = candidate.candidacy(backoff.wasElectedInVain());
        if (appointed == Looking.NOBODY) {
            election.start(candidacy, nowMs(), electionPort);
        } else {
            election.appoint(appointed, candidacy, electionPort);
        }
    }

    private void whileElecting() {
        ElectionOutcome outcome = election.takeOutcome();
        boolean hasNewMembers = updateElectionMembers();
        switch (outcome) {
            case ElectionOutcome.Elected elected -> onElected(elected);
            case ElectionOutcome.BeginsAnew newEnsemble -> {
                String missingVoters =
                        newEnsemble.unheard().isEmpty() ? "" : ", and " + newEnsemble.unheard() + " do not respond";
                history.begin(world);
                lookAgain("starting a new ensemble: no other voter has data either" + missingVoters);
            }
            case null -> {
                if (hasNewMembers) {
                    enter(Phase.UNATTACHED);
                    election.suspend();
                }
            }
        }
    }

    private void onElected(ElectionOutcome.Elected elected) {
        long epoch = election.vote().peerEpoch();
        String objection = self.guard().objectionToWinner(epoch);
        if (needsLog()) {
            lookAgain("this server becomes a voter and writes a snapshot first");
        } else if (objection != null) {
            backOff(objection);
        } else {
            candidate.checkForForeignData(elected.leader(), nowMs(), world);
            if (elected.leader() == self.sid()) {
                establish(elected.byOracle());
            } else {
                Master master = masters.next(elected.leader(), nowMs());
                become(new Discovering(self, master, epoch, backoff.hasFailedOften(), nowMs(), world));
            }
        }
    }

    private void establish(boolean byOracle) {
        String objection = self.guard().objectionToLeading(nowMs());
        if (objection != null) {
            backOff(objection);
            return;
        }
        Establishing establishing = new Establishing(self, byOracle, candidate, nowMs());
        become(establishing);
        become(establishing.begin(nowMs(), world));
    }

    /** A zxid rollover changes the epoch, and a reconfig changes the members, without a new role. */
    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    private void whileServing() {
        // Only applying the leader's transactions compares their digests with this server's tree.
        boolean isSoleVoter = self.configuration().current().isSoleVoter(self.sid());
        if ((sharedIn != role || wasSoleVoter != isSoleVoter) && (isSoleVoter || !history.hasUnapplied())) {
            sharedIn = role;
            wasSoleVoter = isSoleVoter;
            history.onShared();
            if (isSoleVoter) {
                world.votesAlone(history.committed());
            } else {
                world.historyShared();
            }
        }
        if (isSoleVoter && !hasReportedLearner && hasLearner()) {
            hasReportedLearner = true;
            world.hasLearner();
        }
        if (epochOf(role) != servedEpoch) {
            servedEpoch = epochOf(role);
            election.onEstablished(servedEpoch);
            listener.goesOn(role); // A leader proposes the writes that have waited for the new epoch.
        }
        if (updateElectionMembers()) {
            self.guard().onServing(world);
        }
    }

    /** A listed observer counts before it connects. Its sync does not wait for the record, so each start must renew that. */
    private boolean hasLearner() {
        return self.configuration().current().peers().size() > 1
                || (role instanceof Leading leading && leading.hasLearner());
    }

    // The checks of every phase.

    /** Passes the current members to the election. Returns true if they have changed since the last call. */
    private boolean updateElectionMembers() {
        Configuration members = self.configuration();
        if (revision == members.revision()) {
            return false;
        }
        revision = members.revision();
        election.configure(members.current(), members.lastSeen(), members.quorums());
        return true;
    }

    private void updateWithheldVote() {
        String change = withheldVote.update(phase, nowMs());
        if (change != null) {
            election.takeOutcome(); // Discard the outcome, because it was based on this server's previous candidacy.
            lookAgain(change);
        }
    }

    /**
     * Discards this server's data if a {@code paddock recover} on another server has replaced it. A serving server first leaves its role; a
     * later call discards the data when the disk is idle.
     */
    void dropSupersededData() {
        String objection = self.guard().objectionToOwnData();
        if (objection == null) {
            return;
        }
        if (role.serves()) {
            stopServing(objection);
        } else if (role instanceof Looking && history.atRest() && !history.hasUnapplied()) {
            history.forget();
            backOff(objection);
        }
    }

    // The transitions.

    /** Leaves a serving role, and closes its connections to other servers. */
    void stopServing(String reason) {
        if (role instanceof Leading leading) {
            become(leading.stepDown(reason, world));
        } else {
            world.unlink(((InSync) role).link(), reason);
            lookAgain(reason);
        }
    }

    /** Returns to the looking role, with no pause before the next election. */
    void lookAgain(String reason) {
        become(new Looking(reason, false));
    }

    /** Returns to the looking role after a failure, so that {@link ElectionBackoff} delays the next election. */
    private void backOff(String reason) {
        become(new Looking(reason, true));
    }

    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    void become(EnsembleRole next) {
        if (next == role) {
            return;
        }
        enter(Phase.firstOf(next));
        EnsembleRole last = role;
        role = next;
        if (last instanceof Following following) {
            following.observers().close(world);
        }
        backoff.onTransition(last, next, nowMs());
        failover.onTransition(last, next, nowMs());
        if (next instanceof Looking looking) {
            election.suspend();
            if (looking.silent() != Looking.NOBODY) {
                // This server has left an unresponsive leader. The election must not wait for that leader's vote.
                election.onReachable(looking.silent(), false, nowMs(), electionPort);
            }
            if (!looking.failed()) {
                masters.beginAnew();
            }
        } else if (next.serves()) {
            self.guard().onServing(world);
            servedEpoch = epochOf(next);
            election.onEstablished(servedEpoch);
            if (next instanceof Following) {
                election.onFollowing();
            }
        }
        listener.transition(last, next);
    }

    private void waitIn(Phase waiting) {
        if (phase != waiting) {
            enter(waiting);
        }
    }

    private void enter(Phase next) {
        phase = phase.transitionTo(next);
    }

    private long nowMs() {
        return time.memberMs();
    }

    static long epochOf(EnsembleRole serving) {
        if (serving instanceof Leading leading) {
            return leading.epoch();
        }
        return ((InSync) serving).epoch();
    }
}
