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
import io.paddock.server.remote.Probe;
import io.paddock.server.remote.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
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

    @Override
    public Exit run(Terminal terminal) throws IOException, InterruptedException {
        TrialDirectory.Addresses members = directory.members();
        LocalConfig config = LocalConfig.read(directory.config());
        Server address = config.clientAddress();
        ClientSettings settings =
                ClientSettings.read(Objects.toString(clientConfiguration, null), System.getProperties(), "");
        ClientSettings own = settings.forPort(config.values().isSecure());
        // Certificates rarely include the loopback address.
        Probe probe = (ClientAddresses.isLoopback(address.host())
                        ? own.with("zookeeper.ssl.hostnameVerification", false)
                        : own)
                .probe();
        Status observer = probe.statusOf(address);
        if (!observer.isServing()) {
            terminal.println("NOT VERIFIED: The observer at " + address + " is not serving.");
            terminal.println("- "
                    + (observer.isRunningButNotServing() ? observer.report().reason() : observer.problem()));
            terminal.println("- Its log is in " + directory.path().resolve("logs") + ".");
            return Exit.WARNING;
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
        TrialReport report = new TrialReport(observer, lag, probe.ask(address, "mntr"));
        report.lines().forEach(terminal::println);
        return report.exit();
    }
}
