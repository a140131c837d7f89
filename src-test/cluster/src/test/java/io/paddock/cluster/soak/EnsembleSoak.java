package io.paddock.cluster.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Transaction;
import io.paddock.cluster.Contents;
import io.paddock.cluster.Quiet;
import io.paddock.testsupport.ClassArchives;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Seeds;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.network.ProxiedNetwork;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.slf4j.LoggerFactory;

/** The rounds of the soak. {@code src-test/cluster/soak} runs this class; the package's comment explains it. */
@EnabledIfSystemProperty(named = "soak.seconds", matches = "\\d+", disabledReason = "run src-test/cluster/soak")
class EnsembleSoak {

    /** The limit of each wait for a server, a client or a program. */
    static final Duration LIMIT = Duration.ofSeconds(90);

    static final Duration SESSION_TIMEOUT_MAX = Duration.ofSeconds(60);

    private static final Duration ROUND_LIMIT = Duration.ofMinutes(10);
    private static final int FAULTS_PER_ROUND = 6;
    private static final int PAUSE_BETWEEN_FAULTS_MS = 1_000;
    private static final int PERMANENT_ZNODES = 1_000;

    /** A shorter run is a trial, which may end with too few samples to judge. */
    private static final Duration JUDGED_FROM = Duration.ofHours(1);

    private final Duration duration = Duration.ofSeconds(Long.getLong("soak.seconds"));
    private final long seed = Seeds.fresh();
    private final Random random = new Random(seed);
    private final Probe probe = new Probe();
    private Path directory;
    private PrintStream journal;
    private TestEnsemble ensemble;
    private Faults faults;
    private Usage usage;

    @Test
    void threeServersLoseNothingAndLeakNothingUnderLoadAndFaults() throws Exception {
        // The clients would log each of their many sessions.
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.WARN);
        Path runs = Files.createDirectories(Installation.repository().resolve("target/soak"));
        directory = Files.createTempDirectory(runs, "run-");
        usage = new Usage(directory.resolve("samples.csv"));
        Runtime.getRuntime().addShutdownHook(new Thread(EnsembleSoak::killChildren));
        Installation paddock = Installation.paddock();
        List<String> archive = ClassArchives.ofServer(paddock);
        try (PrintStream file = new PrintStream(directory.resolve("journal.txt").toFile(), StandardCharsets.UTF_8);
                ProxiedNetwork network = new ProxiedNetwork();
                TestEnsemble servers = TestEnsemble.in(
                        network, directory, Collections.nCopies(3, paddock), setup -> configure(setup, archive))) {
            journal = file;
            ensemble = servers;
            faults = new Faults(ensemble, network, new Random(random.nextLong()), this::note);
            report("seed " + seed + ", " + duration.toSeconds() + " s, files in " + directory);
            network.proxyElectionConnections();
            ensemble.start(LIMIT);
            try {
                judgeUsage(runRounds());
            } catch (Exception | AssertionError e) {
                e.printStackTrace(journal);
                dumpServers();
                throw new AssertionError("The soak with --seed " + seed + " failed. Its files are in " + directory, e);
            }
        }
        for (long sid : ensemble.sids()) {
            FileTree.delete(ensemble.directoryOf(sid));
        }
    }

    /** A small heap and frequent snapshots. Snapshots, logs and the session journal reach their bounds during the warm-up. */
    private void configure(ServerSetup setup, List<String> archive) {
        boolean survivor = setup.dataDir().endsWith("server" + Faults.SURVIVOR + "/data");
        List<String> jvm = new ArrayList<>(archive);
        if (!survivor) {
            jvm.add("-XX:TieredStopAtLevel=1"); // These processes end before the optimizing compiler pays off.
        }
        jvm.addAll(List.of("-ea:io.paddock...", "-Xmx128m", "-XX:MaxDirectMemorySize=64m"));
        jvm.addAll(List.of("-XX:+HeapDumpOnOutOfMemoryError", "-XX:+ExitOnOutOfMemoryError"));
        setup.jvm(jvm.toArray(String[]::new))
                .property("io.netty.leakDetection.level", "simple")
                .property("paddock.leaderSilenceMs", "2000")
                .config("tickTime", "500")
                .config("syncLimit", "6")
                .config("initLimit", "20")
                .config("maxSessionTimeout", Long.toString(SESSION_TIMEOUT_MAX.toMillis()))
                .config("snapCount", "5000")
                .config("autopurge.purgeInterval", "5s")
                .config("autopurge.snapRetainCount", "5")
                .config("sessionJournalMaxBytes", "1048576");
        if (survivor) {
            probe.configure(setup);
        }
    }

    private int runRounds() throws InterruptedException {
        try (Client client = Client.open(ensemble.connectString())) {
            client.blocking().create(NewNode.persistent("/permanent"));
            Transaction all = new Transaction();
            for (int i = 0; i < PERMANENT_ZNODES; i++) {
                all.create(NewNode.persistent("/permanent/" + i).data(("" + i).repeat(100)));
            }
            client.blocking().commit(all);
        }
        long start = System.nanoTime();
        int rounds = 0;
        String survivor = ensemble.server(Faults.SURVIVOR).connectString();
        try (LongSessions longSessions = new LongSessions(ensemble.connectString(), survivor)) {
            do {
                int round = ++rounds;
                assertTimeoutPreemptively(ROUND_LIMIT, () -> runRound(round, longSessions));
            } while (System.nanoTime() - start < duration.toNanos());
        }
        return rounds;
    }

    private void runRound(int round, LongSessions longSessions) throws Exception {
        // A server keeps metrics for up to 1,000 top-level znodes. A new one in each round would look like a leak.
        String root = "/rounds/" + round;
        Backups backups = new Backups(ensemble.directoryOf(random.nextInt(1, 4)));
        int backupAfter = random.nextInt(FAULTS_PER_ROUND);
        List<String> servers = List.of(ensemble.connectString().split(",", -1));
        String work;
        try (Load load = new Load(servers, root, longSessions, random)) {
            for (int fault = 0; fault < FAULTS_PER_ROUND; fault++) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_BETWEEN_FAULTS_MS); // Load without a fault.
                faults.injectOne();
                load.awaitProgress();
                if (fault == backupAfter) {
                    note("backup of " + backups.serverDirectory().getFileName());
                    backups.take();
                }
            }
            note("checks of round " + round);
            work = load.finish();
            ensemble.awaitServing(LIMIT);
            load.check();
        }
        Contents.expectEqual(ensemble, List.of(root, "/permanent/" + (PERMANENT_ZNODES - 1)));
        backups.take();
        backups.expectRestore(Contents.of(ensemble, 1));
        try (Client client = Client.open(ensemble.connectString())) {
            client.blocking().deleteRecursive(root);
        }
        awaitIdle();
        sample(round);
        checkAndRotateLogs();
        report("round " + round + ": " + work);
    }

    /** Only the long sessions and their persistent watch may be left. */
    private void awaitIdle() {
        for (long sid : ensemble.sids()) {
            Eventually.eventually(
                    LIMIT,
                    () -> assertThat(ensemble.server(sid).ask("mntr").lines())
                            .as("the metrics of idle server %d", sid)
                            .contains(
                                    "zk_global_sessions\t" + LongSessions.COUNT,
                                    "zk_watch_count\t" + (sid == Faults.SURVIVOR ? 1 : 0),
                                    "zk_ephemerals_count\t0",
                                    "zk_outstanding_requests\t0"));
        }
    }

    /** Disks are sampled on all servers, because a killed process may leave files. Rounds 1, 2, 4, 8 and so on keep their histogram. */
    private void sample(int round) throws IOException, InterruptedException {
        Path histogram = directory.resolve("histogram-" + (Integer.bitCount(round) == 1 ? round : "last") + ".txt");
        usage.add(round, Faults.SURVIVOR, probe.process(ensemble.server(Faults.SURVIVOR), histogram));
        for (long sid : ensemble.sids()) {
            usage.add(round, sid, Probe.disk(ensemble.directoryOf(sid).resolve("data")));
        }
    }

    /** Keeps the logs of one round. The servers are idle, and append to their files. */
    private void checkAndRotateLogs() throws IOException {
        Quiet.expectQuietLogs(ensemble);
        for (long sid : ensemble.sids()) {
            String log = ensemble.server(sid).log();
            assertThat(log.lines().filter(line -> line.contains("LEAK:")))
                    .as("the buffers that server %d has not released", sid)
                    .isEmpty();
            Files.writeString(ensemble.directoryOf(sid).resolve("server.out"), "");
            Files.writeString(ensemble.directoryOf(sid).resolve("server.out.previous"), log);
        }
    }

    private void judgeUsage(int rounds) {
        usage.trends().forEach(trend -> report(trend.toString()));
        if (rounds < Trend.SAMPLES_MIN && duration.compareTo(JUDGED_FROM) < 0) {
            report("passed, but leaks were not judged: that needs " + Trend.SAMPLES_MIN + " rounds");
            return;
        }
        assertThat(rounds).as("the rounds that this machine has run").isGreaterThanOrEqualTo(Trend.SAMPLES_MIN);
        usage.expectFlat();
        report("passed");
    }

    private void dumpServers() throws InterruptedException {
        for (long sid : ensemble.sids()) {
            Path files = ensemble.directoryOf(sid);
            try {
                Programs.jcmd(ensemble.server(sid), "Thread.print", files.resolve("threads.txt"));
                Programs.jcmd(ensemble.server(sid), "GC.heap_dump heap.hprof", files.resolve("heap.txt"));
                // This comes last, because a server that hangs does not respond.
                Files.writeString(
                        files.resolve("mntr.txt"), ensemble.server(sid).ask("mntr"));
            } catch (IOException | AssertionError e) {
                note("incomplete dump of server " + sid + ": " + e.getMessage());
            }
        }
    }

    private static void killChildren() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }

    /** Uses the local time, as the servers' logs do. */
    private void note(String line) {
        journal.println(LocalDateTime.now(ZoneId.systemDefault()) + " " + line);
        journal.flush();
    }

    private void report(String line) {
        note(line);
        System.out.println("soak: " + line);
    }
}
