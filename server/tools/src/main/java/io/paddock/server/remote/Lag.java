package io.paddock.server.remote;

import io.paddock.client.ConnectString.Server;
import io.paddock.common.Zxid;
import java.time.Duration;
import java.util.List;

/**
 * How far servers are behind the leader. The leader is asked first, so the time between two queries never looks like lag.
 *
 * @param learners the first response of each follower and observer after the leader's
 * @param stuck the learners that have not reached the leader's zxid within {@link #CATCH_UP}; under load the zxids always differ for a moment
 */
public record Lag(Status leader, List<Status> learners, List<Status> stuck) {

    public static final Duration CATCH_UP = Duration.ofSeconds(1);

    private static final long POLL_MS = 100;

    /** Ignores the servers that are neither followers nor observers. */
    public static Lag measure(Server leaderAddress, List<Status> servers, Probe probe) throws InterruptedException {
        Status leader = probe.statusOf(leaderAddress);
        long deadline = System.nanoTime() + CATCH_UP.toNanos();
        List<Status> learners = probe.statusOf(servers.stream()
                .filter(status -> status.server() != null && status.mode().isLearner())
                .map(Status::server)
                .toList());
        List<Status> behind = behind(leader, learners);
        while (!behind.isEmpty() && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL_MS);
            behind = behind(
                    leader, probe.statusOf(behind.stream().map(Status::server).toList()));
        }
        return new Lag(leader, learners, behind);
    }

    /** Returns the number of transactions between a zxid and the leader's. Those of earlier epochs cannot be counted. */
    public long of(long zxid) {
        return hasGoal(leader) && zxid < leader.zxid() ? Zxid.distance(zxid, leader.zxid()) : 0;
    }

    private static List<Status> behind(Status leader, List<Status> learners) {
        return learners.stream()
                .filter(status -> hasGoal(leader) && status.zxid() < leader.zxid())
                .toList();
    }

    /** A new leader reports a zxid that no transaction has. */
    private static boolean hasGoal(Status leader) {
        return leader.zxid() >= 0 && Zxid.counter(leader.zxid()) != 0;
    }
}
