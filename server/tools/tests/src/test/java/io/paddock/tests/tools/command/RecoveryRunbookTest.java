package io.paddock.tests.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.recipes.Lock;
import io.paddock.server.admin.verdict.RecoverySteps;
import io.paddock.tests.tools.scripts.InProcess;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runbook for a lost quorum from start to end, on three servers with a static list, while two clients compete for a lock. */
@Tag("long")
class RecoveryRunbookTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** An acknowledged write by the holder of the lock. */
    private record Write(String path, long token) {}

    @TempDir
    Path directory;

    private final Map<Long, String> usualFiles = new HashMap<>();
    private final List<Write> writes = new CopyOnWriteArrayList<>();
    private final ExecutorService clients = Executors.newFixedThreadPool(2);
    private volatile Exception lastFailure;
    private TestEnsemble ensemble;

    @BeforeEach
    void start() throws IOException {
        ensemble = TestEnsemble.ofThree(
                directory, setup -> setup.shortLived().keepConfiguration().config("4lw.commands.whitelist", "*"));
        ensemble.start(LIMIT);
        for (long sid : ensemble.sids()) {
            usualFiles.put(sid, Files.readString(config(sid)));
        }
        String servers = ensemble.connectString();
        clients.execute(() -> competeForLock(servers));
        clients.execute(() -> competeForLock(servers));
        awaitWrites();
        for (long sid : ensemble.sids()) {
            requireWritesOn(sid);
        }
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        clients.shutdownNow();
        ensemble.close();
        assertThat(clients.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
    }

    @Test
    void oneSurvivorServesAndReturnsToThreeVoters() throws Exception {
        ensemble.server(3).kill();
        requireWritesOn(1); // From here on, every write needs server 1.
        ensemble.server(2).kill();
        ensemble.server(1).stop();

        run(1, 0, "recover --voters 1 --apply");
        ensemble.server(1).begin();
        awaitWrites();
        for (long sid : List.of(2L, 3L)) {
            join(sid, 1, 0, "");
        }
        ensemble.start(LIMIT);

        for (long sid : List.of(3L, 2L, 1L)) {
            ensemble.server(sid).stop();
            Files.writeString(config(sid), usualFiles.get(sid));
            ensemble.start(LIMIT);
            awaitWrites();
        }
        assertThat(Eventually.eventually(LIMIT, () -> run(1, 0, "status --server " + ensemble.connectString())))
                .contains("3 of 3 voters");

        ensemble.server(1).kill();
        awaitWrites();
        requireWritesOn(2);
        requireWritesOn(3);
        assertThat(writes.stream().sorted(Comparator.comparing(Write::path)).map(Write::token))
                .isSorted()
                .doesNotHaveDuplicates();
    }

    /** The survivor is behind, an empty machine replaces server 2, and server 3 returns with newer data. */
    @Test
    void anEmptyMachineJoinsAndTheLostWritesAreListed() throws Exception {
        clients.shutdownNow();
        assertThat(clients.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        requireWritesOn(1);
        ensemble.server(1).stop();
        ensemble.awaitServing(LIMIT);
        try (Client client = open(ensemble.server(3).connectString())) {
            client.blocking().create(NewNode.persistent("/lost-write"));
        }
        ensemble.kill(List.of(2L, 3L));
        FileTree.delete(dataDir(2));

        String preview = run(1, 0, "recover --voters 1,2,3 --json");
        assertThat(preview)
                .hasLineCount(1)
                .contains("\"applied\":false", "\"voters\":[1,2,3]", "\"unresponsive\":[2,3]", "\"last_zxid\":\"0x");
        String nextStep = RecoverySteps.join("server 1");
        assertThat(run(1, 0, "recover --voters 1,2,3 --apply")).endsWith(nextStep + "\n");
        ensemble.server(1).begin();
        Eventually.eventually(LIMIT, () -> assertThat(run(1, 4, "status")).contains(nextStep));

        assertThat(join(2, 1, 1, "")).contains("--myid ID");
        assertThat(join(2, 1, 1, " --myid 9")).contains("My id 9 not in the peer list");
        assertThat(join(3, 1, 1, " --myid 2")).contains("--myid is 2, but");
        assertThat(run(2, 0, "recover --join --myid 2 --server " + ensemble.connectString()))
                .contains("This empty machine becomes server 2", "Nothing was changed");
        assertThat(dataDir(2)).doesNotExist();
        assertThat(join(2, 1, 1, " --myid 1")).contains("Server 1 is running");
        Path idOfThird = dataDir(3).resolve("myid");
        Path saved = Files.move(idOfThird, directory.resolve("myid"));
        assertThat(join(3, 1, 1, " --myid 2")).contains("but no myid file");
        Files.move(saved, idOfThird);

        assertThat(join(2, 1, 0, " --myid 2 --json")).contains("\"action\":\"join\"", "\"last_zxid\":null");
        assertThat(dataDir(2).resolve("myid")).hasContent("2");
        assertThat(dataDir(2).resolve("version-2/paddock.quarantine")).exists();
        join(2, 1, 0, " --myid 2"); // The operator may repeat the command.
        ensemble.server(2).begin();
        requireWritesOn(2);
        assertThat(Eventually.eventually(LIMIT, () -> run(1, 3, "status"))).contains("is in progress", "--join");
        join(3, 1, 0, "");
        ensemble.server(3).begin();
        requireWritesOn(3);

        String listing = firstMatch(
                        "bin/paddock (history .*)",
                        Files.readString(Installation.repository().resolve("docs/runbooks/no-quorum.md")))
                .replaceFirst("--since \\S+", "--since " + firstMatch("\"last_write\":\"([^\"]+)", preview));
        String[] arguments = Pattern.compile(" ")
                .splitAsStream(listing)
                .map(argument -> argument.replace("/var/lib/paddock", dataDir(3).toString()))
                .toArray(String[]::new);
        assertThat(InProcess.merged(Map.of(), arguments).expectExit(0))
                .contains("/lost-write")
                .doesNotContain(writes.get(0).path());
    }

    private static String firstMatch(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as(text).isTrue();
        return matcher.group(1);
    }

    @Test
    void twoRecoveriesOfOneEpochStayApartUntilAJoinDiscardsOne() throws Exception {
        clients.shutdownNow();
        assertThat(clients.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        requireWritesOn(1);
        ensemble.kill(ensemble.sids());
        run(3, 0, "recover --voters 3 --epoch 5000000 --apply");
        run(1, 0, "recover --voters 1 --epoch 5000000 --apply");
        ensemble.server(1).begin();
        ensemble.server(3).begin();
        ensemble.awaitServing(LIMIT);
        try (Client client = open(ensemble.server(1).connectString())) {
            write(client, 0);
        }

        Eventually.eventually(
                LIMIT, () -> assertThat(ensemble.server(1).ask("mntr")).contains("zk_second_ensemble_servers\t1"));
        assertThat(ensemble.lastWords(1)).contains("A second ensemble is serving: server 3");
        assertThat(run(2, 1, "recover --join --apply --server " + ensemble.connectString()))
                .contains("different recoveries");
        ensemble.server(3).stop();
        String before = Files.readString(config(3));
        assertThat(join(3, 1, 1, "")).contains("add --discard");
        assertThat(config(3)).hasContent(before);

        assertThat(join(3, 1, 0, " --discard")).contains("are lost", "before-restore-2");
        ensemble.server(3).begin();
        requireWritesOn(3);
        assertThat(ensemble.server(1).ask("mntr")).doesNotContain("zk_second_ensemble_servers");
    }

    @Test
    void anEnsembleThatServesAgainKeepsItsWritesWhenTheSurvivorStartsLate() throws Exception {
        ensemble.kill(ensemble.sids());
        run(1, 0, "recover --voters 1,2,3 --apply");
        ensemble.server(2).begin();
        ensemble.server(3).begin();
        awaitWrites();
        ensemble.server(1).begin();
        ensemble.server(1).awaitLog(LIMIT, "has served since paddock recover ran");

        ensemble.server(2).stop();
        assertThat(join(2, 1, 1, "")).contains("add --discard");
        ensemble.server(2).begin();
        awaitWrites();
        ensemble.server(1).stop();
        join(1, 2, 0, " --discard");
        ensemble.server(1).begin();
        requireWritesOn(1);
    }

    @Test
    void aJoinAfterTheEndTakesOutdatedVotersOnlyWithDiscard() throws Exception {
        ensemble.server(3).kill();
        requireWritesOn(1); // From here on, every write needs server 1.
        ensemble.server(2).kill();
        ensemble.server(1).stop();
        run(1, 0, "recover --voters 1 --apply");
        ensemble.server(1).begin();
        awaitWrites();
        join(2, 1, 0, "");
        ensemble.server(2).begin();
        requireWritesOn(2);
        ensemble.server(2).stop();
        run(2, 0, "recover --end --apply");
        Files.writeString(config(2), usualFiles.get(2L));

        assertThat(join(2, 1, 1, "")).contains("has missed the end and has the voters [1]");
        assertThat(config(2)).hasContent(usualFiles.get(2L));

        join(2, 1, 0, " --discard");
        assertThat(Files.readString(config(2))).contains("observer");
    }

    /** A write uses the session of its lock, so the tokens must rise with the sequence numbers. */
    private void competeForLock(String servers) {
        while (!clients.isShutdown()) {
            try (Client client = open(servers)) {
                Lock lock = new Lock(client, "/lock");
                while (!clients.isShutdown()) {
                    try (Lock.Held held = lock.acquire()) {
                        write(client, held.token());
                    }
                }
            } catch (Exception e) {
                lastFailure = e; // Outages and expired sessions are part of the test.
            }
        }
    }

    private void write(Client client, long token) throws InterruptedException {
        writes.add(new Write(
                client.blocking()
                        .create(NewNode.persistent("/write-").sequential())
                        .path(),
                token));
    }

    private static Client open(String servers) throws InterruptedException {
        return Client.builder(servers)
                .sessionTimeout(Duration.ofSeconds(6))
                .connectionWait(LIMIT)
                .open();
    }

    private void awaitWrites() {
        int before = writes.size();
        Eventually.eventually(
                LIMIT,
                () -> assertThat(writes.size())
                        .as("writes; last failure: %s", lastFailure)
                        .isGreaterThan(before + 10));
    }

    /** Opening a session is a write, so the server then has every earlier one. */
    private void requireWritesOn(long sid) {
        List<String> names =
                writes.stream().map(write -> write.path().substring(1)).toList();
        List<String> found = Eventually.eventually(LIMIT, () -> {
            try (Client client = open(ensemble.server(sid).connectString())) {
                return client.blocking().getChildren("/").names();
            }
        });
        assertThat(names).as("a lost write's name would recur").doesNotHaveDuplicates();
        assertThat(found).containsAll(names);
    }

    private String join(long sid, long source, int exitCode, String options) throws InterruptedException {
        return run(
                sid,
                exitCode,
                "recover --join --server " + ensemble.server(source).connectString() + " --apply" + options);
    }

    private Path dataDir(long sid) {
        return ensemble.dataOf(sid).getParent();
    }

    private Path config(long sid) {
        return ensemble.directoryOf(sid).resolve("zoo.cfg");
    }

    private String run(long sid, int exitCode, String command) throws InterruptedException {
        return InProcess.merged(Map.of("PADDOCK_CONFIG", config(sid).toString()), command.split(" ", -1))
                .expectExit(exitCode);
    }
}
