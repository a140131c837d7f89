package io.paddock.server.command.trial;

import io.paddock.client.ConnectString.Server;
import io.paddock.common.Zxid;
import io.paddock.server.admin.verdict.Lag;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Subcommand;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.remote.ClientAddresses;
import io.paddock.server.remote.ClientSettings;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.remote.LocalKey;
import io.paddock.server.remote.Members;
import io.paddock.server.remote.Probe;
import io.paddock.server.remote.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code paddock trial report}: queries the trial's observer and the ensemble, and prints a {@link TrialReport}. It opens no session, so
 * its own queries do not appear in the counts of transactions and requests.
 */
@Command(name = "report", header = "Show whether the observer's tree matches, and what it has served")
final class TrialReportCommand implements Subcommand {

    @Mixin
    TrialDirectory directory;

    @Option(
            names = "--client-configuration",
            paramLabel = "FILE",
            description = "Client properties, such as the TLS stores.")
    Path clientConfiguration;

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    @Override
    public Exit run(Terminal terminal) throws IOException, InterruptedException {
        TrialDirectory.Addresses members = directory.members();
        LocalConfig config = LocalConfig.read(directory.config());
        Server address = config.clientAddress();
        ClientSettings settings =
                ClientSettings.read(Objects.toString(clientConfiguration, null), System.getProperties(), "");
        ClientSettings own = settings.forPort(config.values().isSecure());
        if (ClientAddresses.isLoopback(address.host())) { // Certificates rarely include the loopback address.
            own = own.with("zookeeper.ssl.hostnameVerification", false);
        }
        Probe probe = own.probe();
        MemberCheck member = MemberCheck.run(directory, terminal.environment());
        Status observer = probe.statusOf(address);
        if (!observer.isServing()) {
            return print(new TrialReport(observer, directory.path().resolve("logs"), member), terminal);
        }
        // Use the member with the highest zxid in place of the leader, whose client port may be unknown.
        Probe memberProbe = settings.forPort(members.tls()).probe();
        Server newest = memberProbe.statusOf(members.servers()).stream()
                .filter(status -> status.isServing() && status.mode().hasQuorum())
                .max(Comparator.comparing((Status status) -> Zxid.counter(status.zxid()) != 0)
                        .thenComparingLong(Status::zxid))
                .map(Status::server)
                .orElse(null);
        Lag<Status> lag = newest == null
                ? null
                : Lag.measure(
                        memberProbe.statusOf(newest),
                        List.of(observer),
                        Status::report,
                        again -> List.of(probe.statusOf(address)));
        // Read the metrics after measuring the lag. ZooKeeper's snapshots are fuzzy, so the digests may differ until
        // the observer has caught up with the transactions that were applied while its snapshot was written.
        String mntr = probe.ask(address, "mntr");
        List<String> denied = TrialReport.hasNoAuth(mntr) ? deniedPaths(config, own, terminal) : List.of();
        return print(new TrialReport(observer, lag, mntr, denied, member), terminal);
    }

    /** Asks as the observer's own user, so that the ACLs hide no name. */
    private List<String> deniedPaths(LocalConfig config, ClientSettings settings, Terminal terminal)
            throws InterruptedException {
        LocalKey key = LocalKey.read(Map.of("PADDOCK_CONFIG", directory.config().toString()));
        try {
            Map<String, Object> activity =
                    Members.localAdmin(config, null, settings.with(key)).get("activity", Map.of());
            return activity.get("no_auth_requests") instanceof List<?> requests
                    ? requests.stream()
                            .map(request -> ((Map<?, ?>) request).get("path"))
                            .filter(Objects::nonNull)
                            .map(Object::toString)
                            .distinct()
                            .sorted()
                            .toList()
                    : List.of();
        } catch (IOException e) {
            terminal.warn("Cannot ask the observer which znodes failed with NoAuth: " + e.getMessage());
            return List.of();
        }
    }

    private Exit print(TrialReport report, Terminal terminal) {
        if (json) {
            terminal.json(report.json());
        } else {
            report.lines().forEach(terminal::println);
        }
        return report.exit();
    }
}
