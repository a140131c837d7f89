package io.paddock.benchmarks;

import io.paddock.benchmarks.ObservedSession.OfZooKeeper;
import io.paddock.benchmarks.faultreport.Measure;
import io.paddock.benchmarks.faultreport.Scenario.Trait;
import io.paddock.testsupport.network.NamespaceNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;

/**
 * One run of one {@link FaultRow} on one product: the servers in their namespaces, their clients, and the faults that a row can inject.
 * Owned by one thread, which calls {@link #start}, {@link #prepare} and {@link #measure} in this order.
 */
final class FaultedEnsemble implements AutoCloseable {

    /** A server has ended before any fault. */
    static final class ServerExit extends IOException {
        private static final long serialVersionUID = 1;

        ServerExit(long sid) {
            super("Server " + sid + " has exited at its start");
        }
    }

    private static final Duration SETUP_LIMIT = Duration.ofMinutes(1);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration ROW_LIMIT = Duration.ofSeconds(45);
    private static final Duration STUCK = Duration.ofSeconds(20);
    private static final Duration FOREVER = Duration.ofDays(1);
    private static final int CREATE_ATTEMPTS = 10;

    /** A ZooKeeper follower reports its active sessions once per second. */
    private static final Duration FOLLOWER_REPORT = Duration.ofMillis(1200);

    private static final int SATURATED_PERCENT = 50;

    private final FaultRow row;
    private final NamespaceNetwork network;
    private final BenchedEnsemble ensemble;
    private final FaultLoad load;
    private final Path logs;

    private OfZooKeeper lockHolder;
    private BenchedServer leader;
    private long deadlineNanos;

    /** @param logs the directory that receives the servers' output at the end */
    FaultedEnsemble(FaultRow row, Contender product, Options options, Path logs) throws IOException {
        this.row = row;
        this.logs = logs;
        int voters = row.scenario().voters();
        network = new NamespaceNetwork(voters);
        ensemble = new BenchedEnsemble(
                product, options, voters, network, row.scenario().has(Trait.PROXIES));
        if (row.scenario().has(Trait.IMAGE_LIMITS)) {
            ensemble.config("initLimit", "5");
            ensemble.config("syncLimit", "2");
        }
        if (row.scenario().has(Trait.LOCAL_SESSIONS)) {
            ensemble.config("localSessionsEnabled", "true");
            ensemble.config("localSessionsUpgradingEnabled", "true");
        }
        for (BenchedServer server : ensemble.members()) {
            server.environment("JMXDISABLE", "true");
            SlowDisk.attach(server, options);
        }
        load = new FaultLoad(ensemble.members());
    }

    /** Also sends the first requests, because they load many classes. */
    void start() throws IOException, InterruptedException, KeeperException {
        for (BenchedServer server : ensemble.members()) {
            server.launch();
        }
        for (BenchedServer server : ensemble.members()) {
            Waiting.require(
                    "the start of server " + server.sid(),
                    SETUP_LIMIT,
                    () -> !server.isAlive() || status(server).contains("Mode: "));
            if (!server.isAlive()) {
                throw new ServerExit(server.sid());
            }
        }
        for (BenchedServer server : ensemble.members()) {
            OfZooKeeper session = ObservedSession.openZooKeeper(server, List.of(server), 30_000, connected -> {});
            try {
                create(session, ObservedClient.PATH, CreateMode.PERSISTENT);
            } finally {
                session.close();
            }
        }
    }

    /** Takes the lock, starts the load, and applies the part of the row that precedes the measurement. */
    void prepare() throws IOException, InterruptedException, KeeperException {
        findLeader();
        boolean atFollower = row.scenario().has(Trait.HOLDER_AT_FOLLOWER);
        lockHolder = ObservedSession.openZooKeeper(
                atFollower ? follower() : leader,
                atFollower ? List.of(follower()) : ensemble.members(),
                1000 * row.scenario().lockSessionSeconds(),
                connected -> {});
        create(lockHolder, FaultLoad.LOCK, CreateMode.EPHEMERAL);
        long connectedNanos = System.nanoTime();
        load.connect();
        Waiting.require("a response to each client", SETUP_LIMIT, () -> load.allServedSince(connectedNanos));
        row.before().apply(this);
        long faultNanos = System.nanoTime();
        Waiting.until(
                STUCK, () -> load.allServedSince(faultNanos)); // A client that does not recover shows in the results.
    }

    /** Repeats the request, because the start of a wave can overload the machine and cause an election. */
    private static void create(OfZooKeeper session, String path, CreateMode mode)
            throws InterruptedException, KeeperException {
        for (int attempt = 1; ; attempt++) {
            try {
                session.zk().create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, mode);
                return;
            } catch (KeeperException.NodeExistsException createdByEarlierAttempt) {
                return;
            } catch (KeeperException.ConnectionLossException e) {
                if (attempt == CREATE_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Kills the lock's holder and injects the fault. Returns when the lock is free and all clients are served, or at the row's limit. */
    Map<Measure, Double> measure() throws IOException, InterruptedException, KeeperException {
        findLeader();
        long firstEpoch = epoch();
        if (row.scenario().has(Trait.HOLDER_AT_FOLLOWER)) {
            // The holder is active until its end. Otherwise the result would depend on the age of its last reported
            // ping.
            long endNanos = System.nanoTime() + FOLLOWER_REPORT.toNanos();
            while (endNanos - System.nanoTime() > 0) {
                Waiting.sleep(FOLLOWER_REPORT.dividedBy(10));
                renewLock();
            }
        } else {
            renewLock();
            lockHolder.abandon();
        }
        CpuTime cpu = CpuTime.now();
        load.startMeasuring();
        deadlineNanos = System.nanoTime() + ROW_LIMIT.toNanos();
        row.fault().apply(this);

        Waiting.until(timeLeft(), load::isLockFree);
        long freedNanos = System.nanoTime();
        boolean settled = Waiting.until(timeLeft(), () -> load.allServedSince(freedNanos));
        Map<Measure, Double> results = load.results(settled ? FOREVER : STUCK);
        results.put(Measure.ELECTIONS, (double) (epoch() - firstEpoch));
        results.put(Measure.CPU, cpu.busyPercentSince());
        return results;
    }

    private void renewLock() throws IOException, InterruptedException, KeeperException {
        if (lockHolder.zk().exists(FaultLoad.LOCK, false) == null) {
            throw new IOException("The lock was lost before the fault");
        }
    }

    private Duration timeLeft() {
        return Duration.ofNanos(deadlineNanos - System.nanoTime());
    }

    private long epoch() throws IOException {
        long highest = 0;
        for (BenchedServer server : ensemble.members()) {
            String epoch = Files.readString(server.dataDirectory().resolve("currentEpoch"));
            highest = Math.max(highest, Long.parseLong(epoch.strip()));
        }
        return highest;
    }

    /** Waits until a server leads, and makes it the {@link #leader}. */
    BenchedServer findLeader() throws IOException {
        Waiting.require("a leader", SETUP_LIMIT, () -> {
            leader = ensemble.members().stream()
                    .filter(server -> status(server).contains("Mode: leader"))
                    .findFirst()
                    .orElse(null);
            return leader != null;
        });
        return leader;
    }

    /** Empty if the server does not respond. */
    private static String status(BenchedServer server) {
        try {
            return server.word("srvr", PROBE_TIMEOUT);
        } catch (IOException down) {
            return "";
        }
    }

    /** The server that led when the fault began, or at the last {@link #findLeader}. */
    BenchedServer leader() {
        return leader;
    }

    BenchedServer follower() {
        return others(leader).stream()
                .filter(BenchedServer::isAlive)
                .findFirst()
                .orElseThrow();
    }

    private List<BenchedServer> others(BenchedServer server) {
        return ensemble.members().stream()
                .filter(other -> !other.equals(server))
                .toList();
    }

    void signal(BenchedServer server, String name) throws IOException {
        server.signal(name);
        load.probe();
    }

    void pause(BenchedServer server, long millis) throws IOException {
        signal(server, "STOP");
        Waiting.sleep(Duration.ofMillis(millis));
        server.signal("CONT");
    }

    void delayFsyncs(long millis) throws IOException {
        for (BenchedServer server : ensemble.members()) {
            SlowDisk.setDelay(server, Duration.ofMillis(millis));
        }
    }

    void hangDisk(BenchedServer server, long millis) throws IOException {
        SlowDisk.setDelay(server, FOREVER);
        load.probe();
        Waiting.sleep(Duration.ofMillis(millis));
        SlowDisk.setDelay(server, Duration.ZERO);
    }

    void dropPackets(int percent, long millis) throws IOException {
        network.dropPackets(percent);
        load.probe();
        healAfter(millis);
    }

    void dropAllPackets(long millis) throws IOException {
        network.dropAllPackets();
        load.probe();
        healAfter(millis);
    }

    /** Writers at the leader and at a follower fill the links in both directions. A product cannot pass by starving them. */
    void saturateLinks(int bytesPerSecond, int writesInFlight, int writeBytes, long millis) throws IOException {
        network.limitBandwidth(bytesPerSecond);
        load.startBulkWrites(List.of(leader, follower()), writesInFlight, writeBytes);
        load.probe();
        Waiting.sleep(Duration.ofMillis(millis));
        long percent = 100 * load.stopBulkWrites() / (bytesPerSecond * millis / 1000);
        network.heal();
        if (percent < SATURATED_PERCENT) {
            throw new IOException("The writers used only " + percent + " % of the link's bandwidth");
        }
    }

    void dropNewConnections() throws IOException {
        network.dropNewConnections();
    }

    void dropPacketsFrom(BenchedServer server) throws IOException {
        for (BenchedServer other : others(server)) {
            network.silence(server.sid(), other.sid());
        }
        load.probe();
    }

    void dropPacketsTo(BenchedServer server) throws IOException {
        for (BenchedServer other : others(server)) {
            network.silence(other.sid(), server.sid());
        }
        load.probe();
    }

    void dropPacketsBetween(BenchedServer one, BenchedServer other) throws IOException {
        network.silence(one.sid(), other.sid());
        network.silence(other.sid(), one.sid());
        load.probe();
    }

    void healAfter(long millis) throws IOException {
        Waiting.sleep(Duration.ofMillis(millis));
        network.heal();
    }

    /** Needs {@link Trait#PROXIES}. */
    void delayPackets(long eachWayMillis, long millis) {
        ensemble.setRoundTrip(Duration.ofMillis(2 * eachWayMillis));
        load.probe();
        Waiting.sleep(Duration.ofMillis(millis));
        ensemble.setRoundTrip(Duration.ZERO);
    }

    /** Needs {@link Trait#PROXIES}. The proxies still accept connections from and to the server, but forward nothing. */
    void cutOffBehindProxies(BenchedServer server) {
        ensemble.cutOff(server, FOREVER);
        load.probe();
    }

    /** Repeats the stall until the lock is free. */
    void repeat(int periodSeconds, FaultRow.Action stall) throws IOException {
        while (!load.isLockFree() && timeLeft().compareTo(Duration.ZERO) > 0) {
            long startNanos = System.nanoTime();
            stall.apply(this);
            Duration rest = Duration.ofSeconds(periodSeconds).minusNanos(System.nanoTime() - startNanos);
            Waiting.until(rest.compareTo(timeLeft()) < 0 ? rest : timeLeft(), load::isLockFree);
        }
    }

    @Override
    public void close() throws IOException {
        load.close();
        if (lockHolder != null) {
            lockHolder.abandon();
        }
        try (network;
                ensemble) {
            Files.createDirectories(logs);
            for (BenchedServer server : ensemble.members()) {
                Path output = server.directory().resolve("server.out");
                if (Files.exists(output)) {
                    Files.copy(output, logs.resolve(server.sid() + ".log"), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }
}
