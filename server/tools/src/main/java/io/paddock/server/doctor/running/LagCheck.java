package io.paddock.server.doctor.running;

import io.paddock.client.ConnectString.Server;
import io.paddock.common.Zxid;
import io.paddock.server.doctor.probe.Probe;
import io.paddock.server.doctor.probe.Status;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds servers that are behind the leader. Under load their zxids always differ, so a server lags only if it does not catch up in time. */
final class LagCheck {

    private static final Duration CATCH_UP = Duration.ofSeconds(1);
    private static final long POLL_MS = 100;

    private LagCheck() {}

    /** Reports the lagging servers, and returns their addresses. */
    static Set<Server> run(List<RunningServer> servers, Probe probe, Report report) throws InterruptedException {
        List<RunningServer> leaders =
                servers.stream().filter(RunningServer::isLeader).toList();
        long goal =
                leaders.size() == 1 ? probe.statusOf(leaders.get(0).address()).zxid() : -1;
        if (goal < 0 || Zxid.counter(goal) == 0) { // A new leader reports a zxid that no transaction has.
            return Set.of();
        }
        List<Status> behind = servers.stream()
                .map(RunningServer::status)
                .filter(status -> status.mode().matches("follower|observer"))
                .toList();
        long deadline = System.nanoTime() + CATCH_UP.toNanos();
        while (true) {
            boolean last = System.nanoTime() - deadline >= 0;
            behind = probe.statusOf(behind.stream().map(Status::server).toList()).stream()
                    .filter(status -> status.zxid() < goal)
                    .toList();
            if (behind.isEmpty() || last) {
                break;
            }
            Thread.sleep(POLL_MS);
        }
        for (Status status : behind) {
            report.warning(
                    Check.LAG,
                    status.server(),
                    status.isServing()
                            ? "The server is at zxid " + Zxid.toHex(status.zxid())
                                    + ", and has not reached the leader's " + Zxid.toHex(goal) + " within "
                                    + CATCH_UP.toMillis() + " ms."
                            : "The server stopped serving during the check. " + status.problem(),
                    "Check its disk, its garbage collection and its network to the leader. See docs/runbooks/slow-writes.md.");
        }
        return behind.stream().map(Status::server).collect(Collectors.toSet());
    }
}
