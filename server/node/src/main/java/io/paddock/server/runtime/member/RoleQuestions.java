package io.paddock.server.runtime.member;

import io.paddock.server.admin.EnsembleView;
import io.paddock.server.admin.LearnerView;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.peerport.PeerPort;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.leader.Followership;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What operators ask a member about its role. The replica thread answers, and who asks waits for that, not for ever.
 *
 * <p>Any thread.
 */
final class RoleQuestions {

    private static final long ANSWER_MS_MAX = 2_000;
    /** Of one scrape, which asks for each metric. */
    private static final long FOLLOWERSHIP_NANOS_MAX = 200_000_000;

    private static final long UNKNOWN_LAG = -1;

    private final long sid;
    private final Supplier<Ensemble> ensemble;
    private final boolean observerMasters;
    private final ReplicaThread replicaThread;

    private record Told(Followership followership, long atNanos) {}

    /** The last answer that operators got; null before. */
    private volatile Told told;

    RoleQuestions(long sid, Supplier<Ensemble> ensemble, boolean observerMasters, ReplicaThread replicaThread) {
        this.sid = sid;
        this.ensemble = ensemble;
        this.observerMasters = observerMasters;
        this.replicaThread = replicaThread;
    }

    /** Nobody, if this server has just stopped to lead, or is too busy to say. Any thread. */
    Followership followership() {
        Told last = told;
        if (last != null && System.nanoTime() - last.atNanos < FOLLOWERSHIP_NANOS_MAX) {
            return last.followership;
        }
        Followership now = ask(EnsembleRole::followership, Followership.NONE);
        told = new Told(now, System.nanoTime());
        return now;
    }

    /** {@link #UNKNOWN_LAG} if this server is too busy to say. Any thread. */
    long behind() {
        return ask(role -> role instanceof InSync learner ? learner.behind() : 0L, UNKNOWN_LAG);
    }

    /** Where the ensemble stands; null without a leader, or if this server is too busy to say. Any thread. */
    EnsembleView view() {
        return ask(
                role -> {
                    if (role instanceof Leading leading) {
                        return EnsembleViews.ofLeader(
                                sid, ensemble.get(), leading.epoch(), leading.followership(), observerMasters);
                    }
                    return role instanceof InSync learner ? EnsembleViews.ofLearner(ensemble.get(), learner) : null;
                },
                null);
    }

    /** Empty if this server is too busy to say. The replica thread drives the port. */
    List<LearnerView> learners(PeerPort port) {
        return ask(role -> EnsembleViews.ofLinks(port.learnerLinks(), System.currentTimeMillis()), List.of());
    }

    /** False also if this server is too busy to say. */
    boolean tryObserveThrough(long master) {
        CompletableFuture<Boolean> sent = new CompletableFuture<>();
        replicaThread.post(() -> sent.complete(
                !sent.isDone() && replicaThread.replica().participation().tryObserveThrough(master)));
        return sent.completeOnTimeout(false, ANSWER_MS_MAX, TimeUnit.MILLISECONDS)
                .join();
    }

    private <T> T ask(Function<EnsembleRole, T> question, T otherwise) {
        return replicaThread
                .ask(replica -> question.apply(replica.role()))
                .completeOnTimeout(otherwise, ANSWER_MS_MAX, TimeUnit.MILLISECONDS)
                .join();
    }
}
