package io.paddock.server.admin.verdict;

import io.paddock.common.Zxid;
import io.paddock.server.admin.status.ServerStatus;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * How far servers are behind the leader. The leader is queried first, so the time between two queries never looks like lag.
 *
 * @param <S> the caller's type for a server with its response
 * @param goal the leader's zxid
 * @param learners for each follower and observer, its first response after the leader has responded
 * @param stuck the learners that have not reached the leader's zxid within {@link #CATCH_UP}; under load the zxids always differ for a moment
 */
public record Lag<S>(S leader, long goal, List<S> learners, List<S> stuck) {

    /** Queries the servers again, and returns their new responses. */
    public interface Query<S> {
        List<S> ask(List<S> servers) throws InterruptedException;
    }

    public static final Duration CATCH_UP = Duration.ofSeconds(1);

    private static final long POLL_MS = 100;

    /**
     * Measures the lag. Ignores the servers that are neither followers nor observers.
     *
     * @param leader the leader's response, which must have just arrived
     */
    public static <S> Lag<S> measure(S leader, List<S> servers, Function<S, ServerStatus> report, Query<S> query)
            throws InterruptedException {
        long goal = report.apply(leader).zxid();
        Predicate<S> isBehind = server -> isGoal(goal) && report.apply(server).zxid() < goal;
        long deadline = System.nanoTime() + CATCH_UP.toNanos();
        List<S> learners = query.ask(servers.stream()
                .filter(server -> report.apply(server).mode().isLearner())
                .toList());
        List<S> behind = learners.stream().filter(isBehind).toList();
        while (!behind.isEmpty() && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL_MS);
            behind = query.ask(behind).stream().filter(isBehind).toList();
        }
        return new Lag<>(leader, goal, learners, behind);
    }

    /** Returns the number of transactions between a zxid and the leader's zxid. Transactions of earlier epochs cannot be counted. */
    public long of(long zxid) {
        return isGoal(goal) && zxid < goal ? Zxid.distance(zxid, goal) : 0;
    }

    /** Whether learners can reach this zxid. A new leader reports a zxid with counter 0, which no transaction has. */
    private static boolean isGoal(long leaderZxid) {
        return leaderZxid >= 0 && Zxid.counter(leaderZxid) != 0;
    }
}
