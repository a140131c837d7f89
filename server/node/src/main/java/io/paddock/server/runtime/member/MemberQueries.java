package io.paddock.server.runtime.member;

import io.paddock.server.admin.EnsembleView;
import io.paddock.server.admin.EnsembleView.Member;
import io.paddock.server.admin.EnsembleView.Progress;
import io.paddock.server.admin.MemberView;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.metrics.LearnerView;
import io.paddock.server.metrics.Metric;
import io.paddock.server.peerport.PeerPort;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.history.HistoryReport;
import io.paddock.server.zab.leader.Followership;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Responds to operators' queries about this server's role in the ensemble. A query that needs the replica thread waits for 2 s at most, and
 * then returns a default value, such as null or an empty list. Any thread may call this class.
 */
final class MemberQueries implements MemberView {

    private static final long TIMEOUT_MS = 2_000;

    /** How long the state of the learners is cached. One metrics scrape reads several gauges about learners, which then share one query. */
    private static final long CACHE_NANOS_MAX = 200_000_000;

    private static final long UNKNOWN_LAG = -1;

    private record Cached(Followership followership, long atNanos) {}

    private final long sid;
    private final boolean hasObserverMasters;
    private final ReplicaThread replicaThread;
    private final MembershipStore membership;
    private final PeerPort port;
    private final RoleTimes times;
    private final RoleGauges gauges;
    private final Staleness staleness;

    /** Null before the first query. Any thread reads and writes it. */
    private volatile Cached cached;

    MemberQueries(ServerParts parts, MembershipStore membership, PeerPort port, RoleTimes times, Staleness staleness) {
        this.sid = parts.config().serverId();
        this.hasObserverMasters = parts.config().ensemble().observers().hasMasters();
        this.replicaThread = parts.replicaThread();
        this.membership = membership;
        this.port = port;
        this.times = times;
        this.gauges = new RoleGauges(parts.metrics(), sid, membership::current, this::followership, this::lag);
        this.staleness = staleness;
        parts.metrics().optionalGauge(Metric.OBSERVER_LAG_MS, this::observerLagMs, ms -> ms);
    }

    RoleGauges gauges() {
        return gauges;
    }

    private Followership followership() {
        Cached last = cached;
        if (last != null && System.nanoTime() - last.atNanos < CACHE_NANOS_MAX) {
            return last.followership;
        }
        Followership now = query(EnsembleRole::followership, Followership.NONE);
        cached = new Cached(now, System.nanoTime());
        return now;
    }

    private long lag() {
        return query(role -> role instanceof InSync learner ? learner.behind() : 0L, UNKNOWN_LAG);
    }

    @Override
    public Ensemble members() {
        return membership.current();
    }

    @Override
    public EnsembleView ensemble() {
        return query(this::viewOf, null);
    }

    @Override
    public HistoryReport history() {
        return query(role -> replicaThread.replica().historyReport(), null);
    }

    private EnsembleView viewOf(EnsembleRole role) {
        if (role instanceof Leading leading) {
            return leaderView(leading, members());
        }
        return role instanceof InSync learner ? learnerView(learner, members()) : null;
    }

    private EnsembleView leaderView(Leading leading, Ensemble ensemble) {
        Map<Long, Member> others = new TreeMap<>();
        for (Peer peer : ensemble.peers()) {
            // An observer that is not connected to the leader may be connected to an observer master.
            if (peer.sid() != sid && (peer.voter() || !hasObserverMasters)) {
                others.put(peer.sid(), new Member(peer.sid(), ensemble.isVoter(peer.sid()), Progress.ABSENT, 0));
            }
        }
        for (Followership.Standing learner : leading.followership().learners()) {
            others.put(learner.sid(), memberOf(learner, ensemble));
        }
        int inSync = 1;
        for (Member member : others.values()) {
            inSync += member.voter() && member.progress() == Progress.SERVES ? 1 : 0;
        }
        int voters = ensemble.voters().size();
        return new EnsembleView(leading.epoch(), sid, 0, voters, inSync, List.copyOf(others.values()));
    }

    private static EnsembleView learnerView(InSync learner, Ensemble ensemble) {
        int voters = ensemble.voters().size();
        List<Member> observers = learner.followership().learners().stream()
                .map(observer -> memberOf(observer, ensemble))
                .sorted(Comparator.comparingLong(Member::sid))
                .toList();
        return new EnsembleView(
                learner.epoch(), learner.leaderSid(), learner.master().sid(), learner.behind(), voters, 0, observers);
    }

    private static Member memberOf(Followership.Standing learner, Ensemble ensemble) {
        Progress progress = learner.serves() ? Progress.SERVES : Progress.SYNCHRONIZES;
        boolean voter = learner.follower() && ensemble.isVoter(learner.sid());
        return new Member(learner.sid(), voter, progress, learner.behind());
    }

    @Override
    public Long observerLagMs() {
        return members().isVoter(sid) ? null : staleness.ms(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    @Override
    public long electionMs() {
        return times.electionMs();
    }

    @Override
    public String proposalSizes() {
        return gauges.proposalSizes();
    }

    @Override
    public void resetProposalSizes() {
        replicaThread.post(gauges::resetProposals);
    }

    @Override
    public Map<Long, InetSocketAddress> learners() {
        return port.learners();
    }

    @Override
    public List<LearnerView> learnerConnections() {
        return query(role -> port.learnerLinks(), List.of());
    }

    @Override
    public void resetObserverConnections() {
        replicaThread.post(port::resetObserverTraffic);
    }

    @Override
    public void endLearner(long learner) {
        port.endLearner(learner, "closed by an operator");
    }

    /**
     * Asks this observer to switch to the given observer master. The switch is skipped if the timeout has already passed, because the
     * operator has then received a failure.
     */
    @Override
    public boolean tryObserveThrough(long master) {
        CompletableFuture<Boolean> moved = new CompletableFuture<>();
        replicaThread.post(() -> moved.complete(
                !moved.isDone() && replicaThread.replica().participation().tryObserveThrough(master)));
        return moved.completeOnTimeout(false, TIMEOUT_MS, TimeUnit.MILLISECONDS).join();
    }

    private <T> T query(Function<EnsembleRole, T> query, T onTimeout) {
        return replicaThread
                .ask(replica -> query.apply(replica.role()))
                .completeOnTimeout(onTimeout, TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
    }
}
