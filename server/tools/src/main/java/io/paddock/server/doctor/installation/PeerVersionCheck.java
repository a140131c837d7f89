package io.paddock.server.doctor.installation;

import io.paddock.client.ConnectString.Server;
import io.paddock.common.tls.TlsContext;
import io.paddock.server.admin.status.ZooKeeperVersion;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.doctor.checks.Create2Advice;
import io.paddock.server.doctor.checks.MigrationAdvice;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.remote.Member;
import io.paddock.server.remote.MemberSearch;
import io.paddock.server.remote.Probe;
import io.paddock.server.remote.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Properties;

/** Checks the versions of this server and of the other members. No file records them, so the running servers are queried. */
final class PeerVersionCheck {

    private static final String REMEDY = "While the servers run, run paddock doctor with their connect string.";

    /** The status of this server's own client port, and the probe for further queries. */
    record OwnPort(Probe probe, Status status) {}

    private PeerVersionCheck() {}

    /** Returns the status of this server's own client port, or null if that port could not be queried. */
    static OwnPort run(ServerConfig config, Properties properties, Report report) throws InterruptedException {
        boolean tls = config.listen().clientAddress() == null;
        InetSocketAddress own =
                tls ? config.listen().secureAddress() : config.listen().clientAddress();
        TlsContext context = tls && config.tls().clients() != null
                ? StoreCheck.load(config.tls().clients().outgoing())
                : null;
        if (own == null || own.getPort() == 0 || (tls && context == null) || !PortCheck.isLocal(own.getAddress())) {
            report.skip(Check.VERSION, "all servers", "The configuration has no usable client port.", REMEDY);
            return null;
        }

        InetAddress host = own.getAddress().isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : own.getAddress();
        Ensemble ensemble = config.ensemble() == null ? null : config.ensemble().ensemble();
        Probe probe = new Probe(context == null ? null : context.sslContext());
        List<Member> members = MemberSearch.askConfigured(
                config.serverId(), new Server(host.getHostAddress(), own.getPort()), ensemble, probe);
        List<Status> statuses =
                members.stream().map(Member::status).filter(Objects::nonNull).toList();
        for (Member member : members) {
            Status status = member.status();
            if (status == null) {
                report.skip(
                        Check.VERSION,
                        "server." + member.id(),
                        "The configuration does not name this server's client port.",
                        REMEDY);
            } else if (status.isServing()) {
                MigrationAdvice.report(status, report);
                checkCreate2(status, properties, report);
            } else {
                report.skip(Check.VERSION, status.server(), status.problem(), REMEDY);
            }
        }
        if (config.ensemble() != null && properties.getProperty(Create2Advice.KEY) == null) {
            Create2Advice.report(statuses, config.ensemble().ensemble().peers().size(), report);
        }
        if (config.ensemble() != null) {
            MemberListCheck.run(config.ensemble(), statuses, probe, report);
        }
        return new OwnPort(probe, statuses.get(0));
    }

    private static void checkCreate2(Status status, Properties properties, Report report) {
        String key = Create2Advice.KEY;
        if (Boolean.parseBoolean(properties.getProperty(key))) {
            status.version()
                    .filter(ZooKeeperVersion::skipsCreate2InMulti)
                    .ifPresent(version -> report.blocker(
                            Check.VERSION,
                            status.server(),
                            "ZooKeeper " + version + " would skip parts of multis that Paddock writes with " + key
                                    + ".",
                            "Remove -D" + key + " from SERVER_JVMFLAGS."));
        }
    }
}
