package io.paddock.server.doctor.running;

import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.ConnectString;
import io.paddock.client.ConnectString.Server;
import io.paddock.server.doctor.probe.ClientAddresses;
import io.paddock.server.doctor.probe.Create2Advice;
import io.paddock.server.doctor.probe.Probe;
import io.paddock.server.doctor.probe.Status;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the servers of a running ensemble, and runs all checks on them. Used once, by one thread. */
public final class EnsembleDoctor {

    private static final String NAME_ALL =
            "Name all servers in the connect string, and run zkDoctor.sh on a machine that reaches them.";

    private final ConnectString target;
    private final ClientSettings settings;
    private final Probe probe;
    private final Report report;
    private final List<RunningServer> serving = new ArrayList<>();

    /** The resolved addresses of all servers that were queried, so that two names of one server count once. */
    private final Set<InetSocketAddress> queried = new HashSet<>();

    private EnsembleDoctor(String connectString, ClientSettings settings) throws IOException {
        this.target = ConnectString.parse(connectString);
        this.settings = settings;
        this.probe = settings.probe();
        this.report = new Report(connectString);
    }

    /** Throws {@link IOException} if the client settings are unusable. */
    public static Report check(String connectString, ClientSettings settings, boolean scanZnodes)
            throws IOException, InterruptedException {
        EnsembleDoctor doctor = new EnsembleDoctor(connectString, settings);
        doctor.run(scanZnodes);
        return doctor.report;
    }

    private void run(boolean scanZnodes) throws IOException, InterruptedException {
        List<Status> down = query(target.servers());
        for (Status status : down) {
            reportDown(status, serving.isEmpty() ? Severity.BLOCKER : Severity.WARNING);
        }
        if (serving.isEmpty()) {
            report.skip(
                    Check.AVAILABILITY,
                    "all servers",
                    "No server is serving, so nothing else was checked.",
                    down.stream().anyMatch(Status::isRunningButNotServing)
                            ? "Follow docs/runbooks/no-quorum.md, then run zkDoctor.sh again."
                            : "Check the connect string. For TLS, pass the shell's settings with -client-configuration or CLIENT_JVMFLAGS.");
            return;
        }
        Set<Server> lagging = LagCheck.run(serving, probe, report);
        // The scan should burden neither the leader nor a server that is already behind.
        RunningServer scanned = Collections.min(
                serving,
                Comparator.comparing(RunningServer::isDrained)
                        .thenComparing(server -> lagging.contains(server.address()))
                        .thenComparing(RunningServer::isLeader));
        long treeBytes = 0;
        long scannedId = -1;
        Ensemble members = serving.stream()
                .map(RunningServer::members)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        if (scanned.isDrained()) {
            report.skip(
                    Check.ZNODES,
                    "all znodes",
                    "Every serving server in the connect string is drained, and refuses sessions.",
                    "Name a server that is not drained.");
        } else {
            try (Client client = settings.open(scanned.address(), TreeScan.responseBytesMax(), report)) {
                members = members == null ? readMembers(client) : members;
                // The first byte of a session id is the id of the server that created the session.
                scannedId = client.session().map(session -> session.id() >>> 56).orElse(-1L);
                if (scanZnodes) {
                    treeBytes = scan(client, scanned);
                } else {
                    report.skip(Check.ZNODES, "all znodes", "--skip-znodes is set.", "Omit --skip-znodes.");
                }
            }
        }
        int named = serving.size();
        if (members != null && queried.size() < members.peers().size()) {
            discover(members, scannedId);
        }
        if (serving.size() > named) {
            LagCheck.run(
                    serving.stream()
                            .filter(server -> !lagging.contains(server.address()))
                            .toList(),
                    probe,
                    report);
        }
        report.describe("Serving: "
                + serving.stream()
                        .map(server -> server.address() + " (" + (server.isPaddock() ? "Paddock " : "ZooKeeper ")
                                + server.status().mode() + (server.isDrained() ? ", drained)" : ")"))
                        .collect(Collectors.joining(", "))
                + ".");
        report.figure("servers", serving.size());
        MembershipCheck.run(serving, members, report);
        if (members != null) {
            Create2Advice.report(
                    serving.stream().map(RunningServer::status).toList(),
                    members.peers().size(),
                    report);
        }
        DataComparison.run(serving, probe, report);
        for (RunningServer server : serving) {
            new ServerCheck(server, report).run(probe, treeBytes);
        }
        ServerCheck.reportUnobservable(serving, probe, report);
    }

    /** Adds the servers that are serving, and returns the others. */
    private List<Status> query(List<Server> servers) {
        List<Server> fresh = servers.stream()
                .filter(server -> queried.add(new InetSocketAddress(server.host(), server.port())))
                .toList();
        List<Status> down = new ArrayList<>();
        for (Status status : probe.statusOf(fresh)) {
            if (status.isServing()) {
                serving.add(RunningServer.query(status, probe, report));
            } else {
                down.add(status);
            }
        }
        return down;
    }

    private void reportDown(Status status, Severity severity) {
        if (status.isRunningButNotServing()) {
            report.add(
                    severity,
                    Check.AVAILABILITY,
                    status.server(),
                    status.problem(),
                    "If the server does not serve soon, follow docs/runbooks/no-quorum.md.");
            return;
        }
        // The probe's advice on TLS is for another program's arguments.
        boolean needsTls = probe.tls() == null && status.problem().contains("requires TLS");
        report.add(
                severity,
                Check.AVAILABILITY,
                status.server(),
                needsTls ? "The port requires TLS." : status.problem(),
                needsTls
                        ? "Pass zookeeper.client.secure=true and the zookeeper.ssl.* stores with -client-configuration."
                        : "Start the server, or read its log. If no server has a quorum, see docs/runbooks/no-quorum.md."
                                + (probe.tls() == null && status.response().isEmpty()
                                        ? " If the port uses TLS, add -client-configuration."
                                        : ""));
    }

    private static Ensemble readMembers(Client client) throws InterruptedException {
        try {
            return RunningServer.parseMembers(
                    client.blocking().await(client.getConfig()).text());
        } catch (ClientException reportedAsUnknownMembers) {
            return null;
        }
    }

    /** Queries the members that the connect string omits. It may name a member by another address, such as localhost. */
    private void discover(Ensemble members, long scannedId) {
        boolean tls = probe.tls() != null;
        Set<Integer> ports = target.servers().stream().map(Server::port).collect(Collectors.toSet());
        Map<Server, Boolean> isConfigured = new LinkedHashMap<>();
        for (Peer peer : members.peers()) {
            Server server = ClientAddresses.of(
                    peer, members, tls, ports.size() == 1 ? ports.iterator().next() : 0);
            if (server != null
                    && peer.sid() != scannedId
                    && serving.stream()
                            .noneMatch(known -> String.valueOf(peer.sid())
                                    .equals(known.conf().get("serverId")))) {
                isConfigured.put(server, (tls ? peer.secureClient() : peer.client()) != null);
            }
        }
        int named = serving.size();
        boolean namesLeader = serving.stream().anyMatch(RunningServer::isLeader);
        for (Status status : query(List.copyOf(isConfigured.keySet()))) {
            // A guessed port may be wrong, and an address of the ensemble's own network may be out of reach from here.
            boolean refused = status.failure() != null && status.failure().getCause() instanceof ConnectException;
            if (status.isRunningButNotServing() || (refused && isConfigured.get(status.server()))) {
                reportDown(status, Severity.WARNING);
            } else {
                report.skip(Check.AVAILABILITY, status.server(), status.problem(), NAME_ALL);
            }
        }
        for (RunningServer found : List.copyOf(serving.subList(named, serving.size()))) {
            if (namesLeader && found.isLeader()) {
                serving.remove(found);
                report.skip(
                        Check.AVAILABILITY,
                        found.address(),
                        "This server leads, and so does a server in the connect string. Behind a load balancer, they may be the same server.",
                        NAME_ALL);
            }
        }
        if (queried.size() < members.peers().size()) {
            report.skip(
                    Check.AVAILABILITY,
                    "ensemble",
                    "Only " + queried.size() + " of the " + members.peers().size()
                            + " servers have a known client port.",
                    NAME_ALL);
        }
    }

    /** Returns the heap that the scanned znodes take in Paddock. */
    private long scan(Client client, RunningServer server) throws IOException, InterruptedException {
        ZnodeChecks checks = new ZnodeChecks(settings.maxBufferBytes());
        new TreeScan(client, server.reportsSpace(), settings.maxBufferBytes(), checks)
                .run(target.chroot().isEmpty() ? "/" : target.chroot(), report);
        checks.report(report);
        return checks.treeBytes();
    }
}
