package io.paddock.server.election;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Oracle;
import io.paddock.server.ensemble.Quorums;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;

/**
 * Fast leader election, as one peer takes part in it. It answers other peers in every state; between {@link #start} and
 * its {@link #takeOutcome outcome} it looks for a leader itself.
 *
 * <p>What it proposes is only a hint: whether a leader has the right history is judged in discovery. What must be true
 * here is that elections end, and that they mostly end with the best candidate:
 *
 * <ol>
 *   <li>Votes are counted within one round. Whoever is behind joins the newest round it hears of and forgets what it heard.
 *   <li>Within a round a vote only improves, or changes once to the candidate whose turn it is, so it settles; then all who hear each other agree.
 *   <li>A vote counts for another peer only if that peer was heard itself in this round, and does not follow somebody
 *       (hazard H18): a server that has just died is not confirmed by old messages.
 *   <li>So a vote for somebody who is not heard is given up after a while, with the whole round: it cannot get worse within
 *       one. Its candidate may be gone, or have come back without its data.
 *       A round in which the vote of somebody was missed is given up likewise: it may never be told again in that one.
 *   <li>A bare quorum waits for better votes a moment, but not longer than until every peer that can be reached agrees.
 *   <li>A vote is no promise to follow: the voter may count by another member list, or miss the other votes. So a server that was elected
 *       in vain leads again only when all reachable voters support it, or when a quorum reports that it follows (hazard H51).
 *   <li>If the candidate with the best vote does not become the leader, the voters take turns ({@link CandidateRotation}).
 * </ol>
 *
 * <p>Owned by the replica thread.
 */
public final class FastElection {

    private final long sid;
    private final ElectionOptions options;
    private final Oracle oracle;
    private ConfigurationCheck configurations;

    /** By whom is decided: the members in force, and those that are proposed too if there are any. */
    private Quorums deciders;
    /** The members in force. */
    private Ensemble current;

    private String ensembleText;

    private PeerState state = PeerState.LOOKING;
    /** Counts elections. Never goes back. */
    private long round;
    /** For whom we vote while we look; null while we do not take part. */
    private Vote proposal;
    /** Result of the last election. */
    private Vote decided = Vote.NONE;

    private long decidedRound;
    private Candidacy candidacy;
    /** Null unless this server has no data and may be new. */
    private NewEnsemble newEnsemble;
    /** Null unless this server has never completed a synchronization although every quorum needs it. */
    private EmptyVoterGuard emptyVoter;

    private final CandidateRotation rotation;
    /** The only candidate for which this server gives up its own vote in this round; empty if the best vote wins. */
    private OptionalLong turn = OptionalLong.empty();
    /** Whether this server was elected and got no quorum of followers, since it last served. */
    private boolean electedInVain;

    /** What peers said in this round. */
    private final TreeMap<Long, Heard> heard = new TreeMap<>();
    /** What peers that already have a leader said, in whatever round. */
    private final TreeMap<Long, Heard> settled = new TreeMap<>();

    /** The last message of each server that got a response, since this server last sent its vote to all voters. */
    private final TreeMap<Long, Heard> responded = new TreeMap<>();

    /** The round of a voter that was last heard looking while we could not take its vote. */
    private final TreeMap<Long, Long> missed = new TreeMap<>();

    /** Voters that look and have no data to vote with. */
    private final TreeSet<Long> voteless = new TreeSet<>();

    /** See {@link #abstains}. */
    private final TreeSet<Long> abstaining = new TreeSet<>();

    private final TreeSet<Long> unreachable = new TreeSet<>();

    /** When each voter last said anything, or when this peer began to look if that is later. */
    private final TreeMap<Long, Long> quietSinceMs = new TreeMap<>();

    /** Null while there is none, or when it was taken. */
    private ElectionOutcome outcome;

    private long proposedAtMs;
    private long resendAtMs;
    private long resendMs;
    /** When a quorum is taken for a decision; negative while there is none. */
    private long decideAtMs;

    /** @param ensembleText what notifications carry */
    public FastElection(long sid, Ensemble ensemble, Quorums deciders, String ensembleText, ElectionOptions options) {
        this(sid, ensemble, deciders, ensembleText, options, Oracle.NONE);
    }

    public FastElection(
            long sid,
            Ensemble ensemble,
            Quorums deciders,
            String ensembleText,
            ElectionOptions options,
            Oracle oracle) {
        this.oracle = oracle;
        this.sid = sid;
        this.rotation = new CandidateRotation(sid);
        this.options = options;
        this.deciders = deciders;
        this.current = ensemble;
        this.ensembleText = ensembleText;
        this.configurations = new ConfigurationCheck(ensemble, ensembleText, false);
    }

    /**
     * The members are others, or others are proposed. Whoever looks for a leader has to {@link #start} again: what was heard was
     * said about the old ones.
     *
     * @param ensemble those in force
     * @param proposed others that are proposed; the same if there are none
     * @param newQuorums by whom is decided
     */
    public void configure(Ensemble ensemble, Ensemble proposed, Quorums newQuorums) {
        deciders = newQuorums;
        current = ensemble;
        ensembleText = EnsembleText.write(ensemble, proposed);
        configurations = new ConfigurationCheck(ensemble, ensembleText, true);
        unreachable.removeIf(peer -> !newQuorums.isVoter(peer));
    }

    public PeerState state() {
        return state;
    }

    /** What this peer votes for, or whom it follows. */
    public Vote vote() {
        return state == PeerState.LOOKING && proposal != null ? proposal : decided;
    }

    public long round() {
        return round;
    }

    /** How looking has ended, once; null if it has not, or if that was told. To be asked after each event. */
    public ElectionOutcome takeOutcome() {
        ElectionOutcome taken = outcome;
        outcome = null;
        return taken;
    }

    /** How the configurations that others have differ from ours, a sentence each. */
    public List<String> complaints() {
        return configurations.complaints();
    }

    /** Why this peer has found no leader so far, as far as it knows, a sentence each. */
    public List<String> obstacles() {
        List<String> obstacles = new ArrayList<>(configurations.complaints());
        if (newEnsemble != null) {
            obstacles.add(newEnsemble.obstacle());
        } else if (emptyVoter != null) {
            List<Long> ahead = proposal == null ? List.of() : emptyVoter.candidatesAheadOf(proposal, deciders);
            obstacles.add(emptyVoter.obstacle(ahead, candidacy.zxid() > 0));
        } else if (candidacy != null && candidacy.blank()) {
            obstacles.add("this server has no data, so it cannot vote and waits for the others to elect a leader"
                    + " (zkServer-initialize.sh --force --myid=" + sid
                    + " would let it vote, if there is nothing to lose)");
        }
        List<Long> silent = new ArrayList<>();
        for (long voter : deciders.voters()) {
            if (voter != sid && !wasHeard(voter)) {
                silent.add(voter);
            }
        }
        if (!voteless.isEmpty()) {
            obstacles.add("the voters " + voteless + " have no data, so they cannot vote");
        }
        if (!silent.isEmpty()) {
            String which =
                    unreachable.containsAll(silent) ? " cannot be reached" : " do not respond or cannot be reached";
            obstacles.add("the voters " + silent + which);
            if (oracle.decidesAmong(current) && current.isVoter(sid)) {
                obstacles.add("the oracle does not allow this server to continue without the other");
            }
        }
        return obstacles;
    }

    /** Returns how the last election may have lost acknowledged writes, or an empty string. */
    public String dataLossWarning() {
        boolean isEmpty = emptyVoter != null && candidacy.zxid() == 0;
        return isEmpty && current.isQuorum(voter -> voter == sid) ? emptyVoter.warning() : "";
    }

    private boolean wasHeard(long voter) {
        return heard.containsKey(voter)
                || settled.containsKey(voter)
                || voteless.contains(voter)
                || newEnsemble != null && !newEnsemble.unheard().contains(voter);
    }

    /** Stops answering as somebody who follows or leads, and does not look yet: the log has to come to rest first. */
    public void suspend() {
        state = PeerState.LOOKING;
        proposal = null;
        decideAtMs = -1;
    }

    /** Begins to look, in a new round. */
    public void start(Candidacy newCandidacy, long nowMs, ElectionEffects effects) {
        candidacy = newCandidacy;
        state = PeerState.LOOKING;
        settled.clear();
        voteless.clear();
        quietSinceMs.clear();
        deciders.voters().forEach(voter -> quietSinceMs.put(voter, nowMs));
        newEnsemble = candidacy.equals(Candidacy.FRESH)
                ? new NewEnsemble(sid, deciders, options.newcomersMs(), options.finalizeWaitMs())
                : null;
        if (!candidacy.isBeforeFirstEpoch() || current.voters().size() == 1 || current.decidesWithout(sid)) {
            emptyVoter = null;
        } else if (emptyVoter == null) {
            emptyVoter = new EmptyVoterGuard(sid, current.voters(), options, nowMs);
        }
        if (candidacy.kind() != Candidacy.Kind.VOTER) {
            round = -1; // It has none of its own: it says what it hears, for somebody may know already that it is to
            // vote.
        }
        beginRound(nowMs, effects);
    }

    /** A change of the members has said who leads: nobody is asked. */
    public void appoint(long leader, Candidacy newCandidacy) {
        candidacy = newCandidacy;
        settled.clear();
        heard.clear();
        newEnsemble = null;
        emptyVoter = null;
        decide(new Vote(leader, candidacy.zxid(), candidacy.currentEpoch()), round);
    }

    private void beginRound(long nowMs, ElectionEffects effects) {
        enterRound(round + 1, nowMs);
        propose(candidacy.vote(sid), nowMs, effects);
        judge(nowMs);
    }

    private void enterRound(long newRound, long nowMs) {
        round = newRound;
        heard.clear();
        turn = rotates(nowMs) ? rotation.candidateOf(round, deciders, nowMs) : OptionalLong.empty();
    }

    /** The leader that was elected is established in this epoch: newcomers must hear the same from all (hazard H16). */
    public void onEstablished(long epoch) {
        decided = new Vote(decided.leader(), decided.zxid(), epoch);
        electedInVain = false;
        rotation.reset();
    }

    /** This server was elected, but no quorum followed it. */
    public void onNotFollowed() {
        electedInVain = true;
    }

    /** This server follows as a voter. It may have found its leader as an observer, and a voter that rejoins may need its answer for a quorum. */
    public void onFollowing() {
        state = PeerState.FOLLOWING;
    }

    /** Whether a connection to that peer is possible, as far as is known. */
    public void onReachable(long peer, boolean reachable, long nowMs, ElectionEffects effects) {
        boolean news = reachable ? unreachable.remove(peer) : unreachable.add(peer);
        if (!news || !looks()) {
            return;
        }
        if (reachable) {
            effects.notify(peer, lookingNotification());
            resendMs = options.resendMsMin();
        } else {
            judge(nowMs);
        }
    }

    /** The voters that had no part in the last election, or cannot be connected to now, as far as is known. */
    public Set<Long> absent() {
        Set<Long> absent = new TreeSet<>();
        for (long voter : deciders.voters()) {
            boolean tookPart = voter == sid || heard.containsKey(voter) || settled.containsKey(voter);
            if (!tookPart || unreachable.contains(voter)) {
                absent.add(voter);
            }
        }
        return absent;
    }

    /** The last version under which the members that this peer knows are in force anywhere, as far as is known. */
    public long configurationVersion() {
        return configurations.version();
    }

    public void onNotification(long from, Notification n, long nowMs, ElectionEffects effects) {
        if (n.state() == null || from == sid) {
            return;
        }
        if (deciders.isVoter(from)) {
            configurations.onHeard(from, n.configuration());
        } else {
            configurations.onVersionHeard(from, n.configuration());
        }
        unreachable.remove(from);
        quietSinceMs.replace(from, nowMs);
        boolean theyLook = n.state() == PeerState.LOOKING;
        if (!deciders.isVoter(from)) {
            // Answers are not answered, or two peers that know each other for strangers would never stop (H23).
            if (theyLook && looks()) {
                respond(from, n, effects);
            } else if (theyLook && state != PeerState.LOOKING) {
                effects.notify(from, settledNotification(round));
            }
            return;
        }
        if (abstains(from, n)) {
            abstaining.add(from);
        } else {
            abstaining.remove(from);
        }
        if (emptyVoter != null) {
            emptyVoter.onHeard(from, n, nowMs);
        }
        if (theyLook && (!looks() || candidacy.blank())) {
            missed.put(from, n.round());
        }
        if (state != PeerState.LOOKING) {
            if (theyLook) {
                effects.notify(from, settledNotification(decidedRound));
            }
            return;
        }
        if (!looks()) {
            return;
        }
        noteVoteless(from, theyLook && n.vote().zxid() == -1);
        if (newEnsemble != null) {
            newEnsemble.onHeard(from, n, nowMs);
            if (beginsAnew(nowMs)) {
                return;
            }
        }
        // A voter answers others always: if those answered back they would never stop (H23).
        if (theyLook && n.round() < round && candidacy.kind() == Candidacy.Kind.VOTER) {
            respond(from, n, effects);
        }
        if (!theyLook && n.round() != round) {
            heard.remove(from); // It has gone on: what it said in this round holds no longer.
        }
        if (n.state() == PeerState.FOLLOWING || n.state() == PeerState.LEADING) {
            settled.put(from, Heard.of(n));
        } else {
            settled.remove(from);
        }
        if (!deciders.isVoter(n.vote().leader()) || hopesInVain(n)) {
            return;
        }
        switch (n.state()) {
            case LOOKING -> onLooking(from, n, nowMs, effects);
            case FOLLOWING, LEADING -> onSettled(from, n, nowMs);
            case OBSERVING -> {} // Observers have no say.
        }
    }

    /**
     * Whether this message is no sign of a rival quorum (hazard H36). That includes a vote for a server outside our list, if the voter's list
     * names all our voters. That side then hears our votes and gives way, so one of the two sides can proceed.
     */
    private boolean abstains(long voter, Notification n) {
        if (n.state() != PeerState.LOOKING) {
            return n.state() == PeerState.OBSERVING;
        }
        return n.vote().zxid() < 0 || (!deciders.isVoter(n.vote().leader()) && configurations.hasAllOurVoters(voter));
    }

    /** It votes for this peer, which does not stand now: to repeat what was true of it once would be a claim of its own. */
    private boolean hopesInVain(Notification n) {
        return n.state() == PeerState.LOOKING && n.vote().leader() == sid && candidacy.kind() != Candidacy.Kind.VOTER;
    }

    public void onTick(long nowMs, ElectionEffects effects) {
        if (!looks()) {
            return;
        }
        if (beginsAnew(nowMs)) {
            return;
        }
        judge(nowMs); // Some obstacles end with time.
        if (!looks()) {
            return;
        }
        if (decideAtMs >= 0 && nowMs >= decideAtMs) {
            decide(proposal, round);
        } else if (decideAtMs < 0 && winsByOracle(nowMs)) {
            decide(proposal, round);
            outcome = new ElectionOutcome.Elected(sid, true);
        } else if ((votesForUnheard() || hasMissed() || mayEndTurn(nowMs))
                && nowMs - proposedAtMs > options.unheardMsMax()) {
            beginRound(nowMs, effects);
        } else if (nowMs >= resendAtMs) {
            resendMs = Math.min(2 * resendMs, options.resendMsMax());
            resendAtMs = nowMs + resendMs;
            tellAll(effects);
        }
    }

    private boolean winsByOracle(long nowMs) {
        return oracle.exists()
                && proposal.leader() == sid
                && !candidacy.blank()
                && mayDecide(proposal, nowMs)
                && maySafelyLead()
                && oracle.deciders(deciders, voter -> mayAnswer(voter, nowMs)).isQuorum(this::supports);
    }

    private boolean mayAnswer(long voter, long nowMs) {
        long limitMs = unreachable.contains(voter) ? options.finalizeWaitMs() : options.unheardMsMax();
        return nowMs - quietSinceMs.getOrDefault(voter, nowMs) < limitMs;
    }

    private void noteVoteless(long voter, boolean isSo) {
        if (isSo) {
            voteless.add(voter);
        } else {
            voteless.remove(voter);
        }
    }

    private boolean beginsAnew(long nowMs) {
        if (newEnsemble == null || !newEnsemble.begins(nowMs)) {
            return false;
        }
        List<Long> unheard = newEnsemble.unheard();
        newEnsemble = null;
        suspend();
        outcome = new ElectionOutcome.BeginsAnew(unheard);
        return true;
    }

    private boolean votesForUnheard() {
        long leader = proposal.leader();
        return candidacy.kind() == Candidacy.Kind.VOTER && leader != sid && !heard.containsKey(leader);
    }

    /**
     * Somebody is in our round, and spoke before we listened. A server of Apache's says it again in the same round only after
     * a silence, which we do not let come about; to who is in a later round it does at once.
     */
    private boolean hasMissed() {
        boolean votes = candidacy.kind() == Candidacy.Kind.VOTER && !candidacy.blank();
        return votes
                && missed.entrySet().stream()
                        .anyMatch(voter -> voter.getValue() == round && !heard.containsKey(voter.getKey()));
    }

    private boolean looks() {
        return state == PeerState.LOOKING && proposal != null;
    }

    private void onLooking(long from, Notification n, long nowMs, ElectionEffects effects) {
        if (candidacy.blank() || n.vote().zxid() == -1 || n.round() < round) {
            return;
        }
        rotation.onVote(from, deciders, nowMs);
        Vote own = candidacy.vote(sid);
        if (n.vote().leader() == sid && beats(n.vote(), own)) {
            // The vote claims a history that this server had before a restart. Only a new round withdraws it.
            round = n.round();
            beginRound(nowMs, effects);
            return;
        }
        if (n.round() > round) {
            enterRound(n.round(), nowMs);
            propose(prefers(n.vote(), own) ? n.vote() : own, nowMs, effects);
        } else if (prefers(n.vote(), proposal)) {
            propose(n.vote(), nowMs, effects);
        } else if (beats(proposal, n.vote())) {
            // It does not know our vote: ours was lost on the way. The next time to tell all is far.
            respond(from, n, effects);
        }
        heard.put(from, Heard.of(n));
        judge(nowMs);
    }

    private void onSettled(long from, Notification n, long nowMs) {
        Heard news = Heard.of(n);
        long leader = n.vote().leader();
        if (n.round() == round) {
            heard.put(from, news);
        }
        if (!mayDecide(n.vote(), nowMs)) {
            return;
        }
        if (n.round() == round && isQuorumOf(heard, news, Heard::sameLeader) && leadsItself(heard, leader, round)) {
            decide(n.vote(), round);
            return;
        }
        // Whatever the oracle says here: to follow is always safe, and to lead beside it is not.
        boolean mayLeadAlone = leader == from && oracle.decidesAmong(current);
        if ((mayLeadAlone || isQuorumOf(settled, news, Heard::supports)) && leadsItself(settled, leader, n.round())) {
            round = Math.max(round, n.round());
            decide(n.vote(), n.round());
        }
    }

    private boolean isQuorumOf(TreeMap<Long, Heard> votes, Heard wanted, BiPredicate<Heard, Heard> same) {
        // Whom others follow already need not please those who are only proposed: the proposal may be long dead, and a
        // leader knows.
        Quorums asked = wanted.vote().leader() == sid ? deciders : current;
        LongPredicate agrees = voter -> votes.containsKey(voter) && same.test(votes.get(voter), wanted);
        return asked.isQuorum(agrees)
                || configurations.isQuorumInCompatibleListOf(wanted.vote().leader(), agrees);
    }

    /** A leader must say itself that it leads: otherwise peers would elect a dead one from each other's reports. */
    private boolean leadsItself(TreeMap<Long, Heard> votes, long leader, long theirRound) {
        if (leader == sid) {
            return round == theirRound && candidacy.kind() == Candidacy.Kind.VOTER && !candidacy.blank() && mayLead();
        }
        Heard own = votes.get(leader);
        return own != null && own.state() == PeerState.LEADING;
    }

    private boolean prefers(Vote offered, Vote held) {
        if (turn.isEmpty()) {
            return beats(offered, held);
        } else if (candidacy.kind() == Candidacy.Kind.SUPPORTER) {
            // It must vote for somebody, or the voters would not count it as present and would never end this round.
            return held.leader() != turn.getAsLong() && (offered.leader() == turn.getAsLong() || beats(offered, held));
        }
        return offered.leader() == turn.getAsLong() && held.leader() != offered.leader() && !held.isAheadOf(offered);
    }

    private boolean beats(Vote challenger, Vote champion) {
        return challenger.beats(champion, deciders.weight(challenger.leader()));
    }

    private void propose(Vote vote, long nowMs, ElectionEffects effects) {
        proposal = vote;
        proposedAtMs = nowMs;
        decideAtMs = -1;
        if (candidacy.votes()) {
            heard.put(sid, new Heard(PeerState.LOOKING, vote, round, Notification.VERSION));
        }
        resendMs = options.resendMsMin();
        resendAtMs = nowMs + resendMs;
        tellAll(effects);
    }

    /** Is there a quorum for what we propose, and does anybody remain whose vote could still change it? */
    private void judge(long nowMs) {
        if (!looks() || candidacy.blank() || !mayDecide(proposal, nowMs) || !mayBeElected()) {
            decideAtMs = -1;
            return;
        }
        boolean complete =
                deciders.voters().stream().allMatch(voter -> votesAsWe(voter) || unreachable.contains(voter));
        if (complete) {
            decide(proposal, round);
        } else if (decideAtMs < 0) {
            decideAtMs = nowMs + options.finalizeWaitMs();
        }
    }

    private boolean mayBeElected() {
        long leader = proposal.leader();
        boolean heardItself = leader == sid || mayBecomeLeader(leader);
        return heardItself && (leader != sid || mayLead()) && deciders.isQuorum(this::supports);
    }

    /** It was heard in this round, and not as somebody who has found another leader (hazard H18). */
    private boolean mayBecomeLeader(long candidate) {
        Heard own = heard.get(candidate);
        return own != null && own.state() != PeerState.FOLLOWING;
    }

    private boolean mayDecide(Vote vote, long nowMs) {
        if (emptyVoter == null) {
            return true;
        }
        boolean hasNewestData = emptyVoter.candidatesAheadOf(vote, deciders).isEmpty();
        return hasNewestData && emptyVoter.mayDecide(unreachable::contains, nowMs);
    }

    /** An empty voter always votes for the best history, which may be the only one with the acknowledged writes. */
    private boolean rotates(long nowMs) {
        return emptyVoter == null && candidacy.votes() && rotation.isActive(deciders, nowMs);
    }

    /** A supporter would begin the new round without a vote, so nobody would join it there. */
    private boolean mayEndTurn(long nowMs) {
        return candidacy.kind() == Candidacy.Kind.VOTER
                && rotates(nowMs)
                && rotation.hasHadQuorumFor(options.unheardMsMax(), nowMs);
    }

    private boolean mayLead() {
        return maySafelyLead() && (!electedInVain || willBeFollowed());
    }

    private boolean maySafelyLead() {
        // An operator may have copied data beside a currentEpoch of 0 on every server, so such data may lead.
        return (emptyVoter == null || emptyVoter.mayLead() || candidacy.zxid() > 0)
                && configurations.mayLeadBeside(deciders, this::isPresent, this::backsUs);
    }

    private boolean willBeFollowed() {
        return deciders.isQuorum(this::followsUs)
                || deciders.voters().stream().allMatch(voter -> backsUs(voter) || unreachable.contains(voter));
    }

    /** What a voter reported counts beyond the round and the election, because its next message may be late. */
    private boolean isPresent(long voter) {
        return !abstaining.contains(voter) && !unreachable.contains(voter);
    }

    private boolean followsUs(long voter) {
        return voter == sid || namesUs(settled.get(voter));
    }

    private boolean backsUs(long voter) {
        return followsUs(voter) || namesUs(heard.get(voter));
    }

    private boolean namesUs(Heard report) {
        return report != null && report.vote().leader() == sid;
    }

    /**
     * It votes as we, and would follow. That only delays: when it says that it follows us already it counts, as where all
     * others have a later configuration the one with the best vote must try, fail and pause, or nobody else is elected.
     */
    private boolean supports(long voter) {
        return votesAsWe(voter) && (proposal.leader() != sid || !configurations.isLater(voter));
    }

    private boolean votesAsWe(long voter) {
        Heard vote = heard.get(voter);
        return vote != null && vote.isVote(proposal, round);
    }

    private void decide(Vote vote, long voteRound) {
        decided = vote;
        decidedRound = voteRound;
        proposal = null;
        decideAtMs = -1;
        if (vote.leader() == sid) {
            state = PeerState.LEADING;
        } else {
            state = candidacy.kind() == Candidacy.Kind.OBSERVER ? PeerState.OBSERVING : PeerState.FOLLOWING;
        }
        outcome = new ElectionOutcome.Elected(vote.leader());
    }

    /**
     * Sends this server's vote to another looking server, once for each message. A server whose list lacks ours responds to every vote and
     * never changes its own, so the two would otherwise exchange votes as fast as the network allows (hazard H23).
     */
    private void respond(long to, Notification n, ElectionEffects effects) {
        Heard message = Heard.of(n);
        if (!message.equals(responded.put(to, message))) {
            effects.notify(to, lookingNotification());
        }
    }

    private void tellAll(ElectionEffects effects) {
        responded.clear();
        Notification notification = lookingNotification();
        for (long voter : deciders.voters()) {
            if (voter != sid) {
                effects.notify(voter, notification);
            }
        }
    }

    private Notification lookingNotification() {
        return Notification.of(PeerState.LOOKING, proposal, round, ensembleText);
    }

    private Notification settledNotification(long ofRound) {
        return Notification.of(state, decided, ofRound, ensembleText);
    }
}
