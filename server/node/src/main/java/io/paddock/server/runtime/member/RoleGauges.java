package io.paddock.server.runtime.member;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Following;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.leader.Followership;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The gauges that exist only in certain roles (operations, section 11). Updated by the replica thread, and read by any thread. */
final class RoleGauges {

    private static final List<Metric> ROLE_METRICS = List.of(
            Metric.LEARNERS,
            Metric.LAG,
            Metric.SYNCED_FOLLOWERS,
            Metric.SYNCED_OBSERVERS,
            Metric.SYNCED_NON_VOTING_FOLLOWERS,
            Metric.PENDING_SYNCS,
            Metric.LEADER_UPTIME,
            Metric.LAST_PROPOSAL_SIZE,
            Metric.MIN_PROPOSAL_SIZE,
            Metric.MAX_PROPOSAL_SIZE);

    private static final int NONE = -1;

    private final Metrics metrics;
    private final Supplier<Followership> followership;
    private final LongSupplier lag;
    private final Set<Long> knownLearners = new ConcurrentSkipListSet<>();
    private volatile boolean leads;
    private volatile int lastBytes = NONE;
    private volatile int minBytes = NONE;
    private volatile int maxBytes = NONE;

    /**
     * @param sid this server's id
     * @param followership supplies the state of the connected learners; called on any thread, only while this server leads or is an
     *     observer master
     * @param lag supplies this server's lag; called on any thread, only while this server follows or observes
     */
    RoleGauges(
            Metrics metrics,
            long sid,
            Supplier<Ensemble> ensemble,
            Supplier<Followership> followership,
            LongSupplier lag) {
        this.metrics = metrics;
        this.followership = followership;
        this.lag = lag;
        metrics.gauge(Metric.QUORUM_SIZE, () -> ensemble.get().voters().size());
        metrics.keys(Metric.LEARNER_HANDLER_QP_SIZE, () -> texts(learnersEver()));
        metrics.keys(Metric.LEARNER_HANDLER_QP_TIME_MS, () -> texts(learnersEver()));
        metrics.keys(Metric.ACK_LATENCY, () -> {
            Set<Long> acknowledging = new TreeSet<>(learnersEver());
            acknowledging.removeIf(learner -> !ensemble.get().isVoter(learner));
            if (!acknowledging.isEmpty()) {
                acknowledging.add(sid);
            }
            return texts(acknowledging);
        });
    }

    void became(EnsembleRole role) {
        leads = role instanceof Leading;
        ROLE_METRICS.forEach(metrics::removeGauge);
        metrics.removeGauge(Metric.LEARNER_LAG);
        if (leads) {
            beginToLead();
        } else if (role instanceof InSync) {
            metrics.gauge(Metric.LAG, lag::getAsLong);
        }
        if (role instanceof Following following && following.takesObservers()) {
            count(Metric.SYNCED_OBSERVERS, Followership::observers);
        } else if (role instanceof Following) {
            metrics.gaugeWithoutValue(Metric.SYNCED_OBSERVERS);
        }
    }

    private void beginToLead() {
        long sinceNanos = System.nanoTime();
        resetProposals();
        count(Metric.LEARNERS, Followership::connected);
        count(Metric.SYNCED_FOLLOWERS, Followership::followers);
        count(Metric.SYNCED_OBSERVERS, Followership::observers);
        metrics.gaugeByKey(Metric.LEARNER_LAG, () -> lags(followership.get()));
        metrics.gauge(Metric.SYNCED_NON_VOTING_FOLLOWERS, () -> 0);
        metrics.gauge(Metric.PENDING_SYNCS, () -> 0);
        metrics.gauge(Metric.LEADER_UPTIME, () -> (System.nanoTime() - sinceNanos) / 1_000_000);
        metrics.gauge(Metric.LAST_PROPOSAL_SIZE, () -> lastBytes);
        metrics.gauge(Metric.MIN_PROPOSAL_SIZE, () -> minBytes);
        metrics.gauge(Metric.MAX_PROPOSAL_SIZE, () -> maxBytes);
    }

    /**
     * Returns all learners that were ever seen while this server led. ZooKeeper also keeps the metrics of learners that have left. Any
     * thread may call this.
     */
    private Set<Long> learnersEver() {
        if (leads) {
            followership.get().learners().forEach(learner -> knownLearners.add(learner.sid()));
        }
        return knownLearners;
    }

    private static Set<String> texts(Set<Long> sids) {
        return sids.stream().map(String::valueOf).collect(Collectors.toSet());
    }

    /** Returns the lag of each follower that is serving clients. Other learners do not report their progress. */
    private static Map<String, Long> lags(Followership now) {
        Map<String, Long> lags = new TreeMap<>();
        for (Followership.Standing learner : now.learners()) {
            if (learner.follower() && learner.serves()) {
                lags.put(Long.toString(learner.sid()), learner.behind());
            }
        }
        return lags;
    }

    private void count(Metric metric, ToIntFunction<Followership> what) {
        metrics.gauge(metric, () -> what.applyAsInt(followership.get()));
    }

    /** Called by the replica thread. */
    void resetProposals() {
        lastBytes = NONE;
        minBytes = NONE;
        maxBytes = NONE;
    }

    /** Records the size of a proposal that this server has made as the leader. Called by the replica thread. */
    void proposed(int bytes) {
        lastBytes = bytes;
        minBytes = minBytes == NONE ? bytes : Math.min(minBytes, bytes);
        maxBytes = Math.max(maxBytes, bytes);
    }

    /** Returns the last, minimum and maximum proposal size as {@code srvr} shows them. Each is -1 if there was no proposal. */
    String proposalSizes() {
        return lastBytes + "/" + minBytes + "/" + maxBytes;
    }
}
