package io.paddock.server.doctor.installation;

import io.paddock.server.admin.verdict.Parallel;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.ensemble.Peer;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;

/** Checks that the host names of the other servers resolve on this machine. {@link PortCheck} covers the server's own names. */
final class HostNameCheck {

    private static final Duration LOOKUP_LIMIT = Duration.ofSeconds(15);

    private record Name(long sid, String host) {}

    private HostNameCheck() {}

    static void run(ServerConfig config, Report report) throws InterruptedException {
        if (config.ensemble() == null) {
            return;
        }
        List<Name> names = config.ensemble().ensemble().peers().stream()
                .filter(peer -> peer.sid() != config.serverId())
                .flatMap(peer ->
                        peer.addresses().stream().map(Peer.Address::host).map(host -> new Name(peer.sid(), host)))
                .toList();
        List<Boolean> resolved = Parallel.map(
                names,
                LOOKUP_LIMIT,
                name -> InetAddress.getAllByName(name.host()).length > 0,
                (name, failure) -> false);
        for (int i = 0; i < names.size(); i++) {
            if (!resolved.get(i)) {
                // The server starts, and repeats the lookup. A stopped container often has no name.
                report.warning(
                        Check.DNS,
                        "server." + names.get(i).sid(),
                        "DNS lookup of " + names.get(i).host()
                                + " failed, so this machine cannot connect to that server.",
                        "Correct the name, or add it to DNS or /etc/hosts.");
            }
        }
    }
}
