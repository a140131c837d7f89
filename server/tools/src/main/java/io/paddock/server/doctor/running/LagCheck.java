package io.paddock.server.doctor.running;

import io.paddock.client.ConnectString.Server;
import io.paddock.common.Zxid;
import io.paddock.server.admin.verdict.Lag;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.remote.Probe;
import io.paddock.server.remote.Status;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports the servers that are behind the leader. */
final class LagCheck {

    private LagCheck() {}

    /** Reports the lagging servers, and returns their addresses. */
    static Set<Server> run(List<RunningServer> servers, Probe probe, Report report) throws InterruptedException {
        List<RunningServer> leaders =
                servers.stream().filter(RunningServer::isLeader).toList();
        if (leaders.size() != 1) {
            return Set.of();
        }
        Lag<Status> lag = probe.lag(
                leaders.get(0).address(),
                servers.stream().map(RunningServer::status).toList());
        long leaderZxid = lag.leader().zxid();
        List<Status> behind = lag.stuck();
        for (Status status : behind) {
            report.warning(
                    Check.LAG,
                    status.server(),
                    status.isServing()
                            ? "The server is at zxid " + Zxid.toHex(status.zxid())
                                    + ", and has not reached the leader's " + Zxid.toHex(leaderZxid) + " within "
                                    + Lag.CATCH_UP.toMillis() + " ms."
                            : "The server stopped serving during the check. " + status.problem(),
                    "Check its disk, its garbage collection and its network to the leader. See docs/runbooks/slow-writes.md.");
        }
        return behind.stream().map(Status::server).collect(Collectors.toSet());
    }
}
