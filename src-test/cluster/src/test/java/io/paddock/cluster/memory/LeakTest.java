package io.paddock.cluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One client leaks until three servers refuse it. The ensemble must survive that, a wiped follower, a new leader and the cleanup. The system
 * properties {@code heaps} (in MB) and {@code leaks} select the cases, each as a list with commas.
 */
@Tag("long")
class LeakTest {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final long MIB = 1 << 20;
    private static final long FOLLOWER = 1;
    private static final long LEAKED_AT = 2;
    private static final long LEADER = 3;

    @TempDir
    Path directory;

    private TestEnsemble ensemble;

    static Stream<Arguments> cases() {
        String named = System.getProperty("leaks", "LARGE_VALUES");
        List<Leak> leaks = named.equals("all")
                ? List.of(Leak.values())
                : Stream.of(named.split(",")).map(Leak::valueOf).toList();
        return Stream.of(System.getProperty("heaps", "64").split(","))
                .flatMap(heap -> leaks.stream().map(leak -> Arguments.of(Integer.parseInt(heap), leak)));
    }

    @AfterEach
    void stopServers() throws IOException {
        ensemble.close();
        for (long sid : ensemble.sids()) {
            assertThat(ensemble.server(sid).log()).as("log of server %d", sid).doesNotContain("OutOfMemory");
        }
    }

    @ParameterizedTest(name = "{0} MB, {1}")
    @MethodSource("cases")
    @Timeout(900)
    void theEnsembleSurvivesALeakAndRecoversByDeleting(int heapMb, Leak leak) throws Exception {
        start(heapMb);
        try (Client holder = Client.open(ensemble.server(LEAKED_AT).connectString());
                LeakingClient leaker = new LeakingClient(leak)) {
            holder.blocking().create(NewNode.persistent(Leak.PARENT));
            holder.blocking().create(NewNode.ephemeral("/lock"));
            long owner = holder.blocking().getData("/lock").stat().ephemeralOwner();

            leaker.leakUntilRefused(ensemble.server(LEAKED_AT).port());
            checkFull(heapMb, leak, leaker.accepted());
            wipeAndRejoin(leaker);
            ensemble.server(LEADER).kill();
            ensemble.start(LIMIT);
            takeAnotherLock();

            leaker.closeSessions(ensemble.server(LEAKED_AT).port());
            deleteAll();
            holder.blocking().create(NewNode.persistent("/afterwards").data(new byte[1_000_000]));
            assertThat(holder.blocking().getData("/lock").stat().ephemeralOwner())
                    .isEqualTo(owner);
            for (long sid : ensemble.sids()) {
                Eventually.eventually(
                        LIMIT, () -> assertThat(metric(sid, "tree_bytes")).isLessThan(2 * MIB));
            }
        }
    }

    @Test
    @Tag("extended")
    @Timeout(900)
    void theEnsembleSurvivesALeakOfEphemerals() throws Exception {
        theEnsembleSurvivesALeakAndRecoversByDeleting(64, Leak.EPHEMERALS);
    }

    private void start(int heapMb) throws IOException {
        // The collector is the default of a production machine, and the one that wastes most on large arrays.
        List<String> jvm =
                new ArrayList<>(List.of("-Xmx" + heapMb + "m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError"));
        if (heapMb <= 256) {
            jvm.add("-XX:TieredStopAtLevel=1");
        }
        ensemble = TestEnsemble.ofThree(
                directory,
                setup -> setup.jvm(jvm.toArray(String[]::new))
                        .config("maxSessionTimeout", Integer.toString(LeakingClient.SESSION_TIMEOUT_MS))
                        .beginsWithAQuorum()
                        .property("paddock.leaderSilenceMs", "4000"));
        ensemble.startLedByTheThird(LIMIT);
    }

    private void checkFull(int heapMb, Leak leak, int accepted) throws Exception {
        long used = metric(LEAKED_AT, leak == Leak.WATCHES ? "client_state_bytes" : "tree_bytes");
        long live = liveHeapBytes(ensemble.server(LEAKED_AT));
        System.out.printf(
                "%d MB, %s: %d requests accepted, estimate %d MB, live heap %d MB%n",
                heapMb, leak, accepted, used / MIB, live / MIB);
        long others = 16 * MIB + metric(LEAKED_AT, "commit_log_memory_budget_bytes");
        assertThat(live).as("the live heap against the estimate").isLessThan(used + others);
        if (leak != Leak.WATCHES) {
            assertThat(used).isGreaterThan(heapMb * MIB / (heapMb >= 1000 ? 2 : 4));
        }
    }

    private void wipeAndRejoin(LeakingClient leaker) throws IOException {
        ensemble.server(FOLLOWER).kill();
        Files.move(ensemble.dataOf(FOLLOWER), directory.resolve("wiped"));
        ensemble.server(FOLLOWER).begin();
        try (RawClient writer = RawClient.session(ensemble.server(LEADER).port())) {
            long deadline = System.nanoTime() + LIMIT.toNanos();
            while (ensemble.mode(FOLLOWER) == null
                    && ensemble.server(FOLLOWER).isAlive()
                    && System.nanoTime() - deadline < 0) {
                leaker.overwrite(writer);
            }
        }
        assertThat(ensemble.mode(FOLLOWER)).as(ensemble.lastWords(FOLLOWER)).isEqualTo("follower");
    }

    private void takeAnotherLock() throws Exception {
        try (Client other = Client.open(ensemble.server(FOLLOWER).connectString())) {
            other.blocking().create(NewNode.ephemeral("/another-lock").data("host"));
        }
    }

    private void deleteAll() throws Exception {
        String classPath = Installation.paddock().classPathArgument();
        String server = ensemble.server(FOLLOWER).connectString();
        List<String> shell = List.of("-Xmx256m", "-cp", classPath, "org.apache.zookeeper.ZooKeeperMain");
        Program.java(shell, "-server", server, "deleteall", Leak.PARENT)
                .within(Duration.ofHours(1))
                .succeed();
    }

    private long metric(long sid, String name) throws IOException {
        return number(ensemble.server(sid).ask("mntr"), "(?m)^zk_" + name + "\t(\\d+)");
    }

    private static long liveHeapBytes(ServerProcess server) throws Exception {
        Program jcmd = Program.of(Program.JAVA.resolveSibling("jcmd"), server.pid(), "GC.class_histogram");
        return number(jcmd.succeed(), "(?m)^Total +\\d+ +(\\d+)");
    }

    private static long number(String text, String regex) {
        Matcher matcher = Pattern.compile(regex).matcher(text);
        assertThat(matcher.find()).as("%s in %s", regex, text).isTrue();
        return Long.parseLong(matcher.group(1));
    }
}
