package io.paddock.interop.releases;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import io.paddock.testsupport.EmbeddedMembers;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.FourLetterWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The marker files that a release has written keep their meaning in this build. {@link MarkerRecorder} shows how each state arose. */
@ParameterizedClass
@MethodSource("releases")
@TestInstance(Lifecycle.PER_CLASS)
class StoredMarkersTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Parameter
    String release;

    @TempDir
    Path directory;

    private final List<EmbeddedServer> servers = new ArrayList<>();
    private Path marked;
    private EmbeddedMembers members;

    static List<String> releases() throws IOException {
        return Fixtures.releasesSince("2.0.0");
    }

    @BeforeEach
    void unpack() throws IOException {
        marked = Fixtures.unpack(release, directory).resolve("marked");
        members = new EmbeddedMembers(marked, 1, 2, 3);
    }

    @AfterEach
    void stop() {
        servers.forEach(EmbeddedServer::kill);
        servers.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"diverged", "unverified", "unfinished-sync", "without-data"})
    void aQuarantinedServerTakesTheEnsemblesTree(String state) throws Exception {
        Path data = giveToTheThird(state);
        startMember(1);
        startMember(2);
        expectTree(startMember(3), "expected.jsonl");

        eventually(LIMIT, () -> assertThat(data.resolve("paddock.quarantine")).doesNotExist());
        if (!state.equals("without-data")) {
            assertThat(data.resolve("quarantine-1")).isDirectoryContaining("glob:**/snapshot.*");
        }
    }

    List<String> forks() {
        return release.equals("2.0.0")
                ? List.of("forked", "forked-twice", "disputed")
                : List.of("forked", "forked-twice", "disputed", "sole-voter");
    }

    @ParameterizedTest
    @MethodSource("forks")
    void aForkWithAClientsWriteKeepsItsFilesAndLeavesTheEnsembleAlone(String state) throws Exception {
        Path data = giveToTheThird(state);
        List<Path> history = FileTree.list(data, "{log,snapshot}.*");
        List<EmbeddedServer> intact = List.of(startMember(1), startMember(2));
        for (EmbeddedServer server : intact) {
            server.awaitServing(LIMIT);
        }

        // The server may refuse at its start, or when it meets the leader.
        Throwable refusal = catchThrowable(() -> {
            EmbeddedServer third = startMember(3);
            eventually(LIMIT, () -> assertThat(third.failure()).isNotNull());
            throw third.failure();
        });

        assertThat(messagesOf(refusal)).contains("standalone");
        assertThat(history).isNotEmpty().allMatch(Files::exists);
        for (EmbeddedServer server : intact) {
            expectTree(server, "expected.jsonl");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"forked", "forked-twice"})
    void aForkContinuesAsAStandaloneServer(String state) throws Exception {
        expectTree(start(standalone(marked.resolve(state))), "forked.jsonl");
    }

    @Test
    void newServersElectAFormerStandaloneServerWhichAcceptsItsGeneratedSecret() throws Exception {
        assertThat(giveToTheThird("growing").resolveSibling("paddock.session-secret"))
                .exists();
        FileTree.delete(marked.resolve("server1"));
        FileTree.delete(marked.resolve("server2"));
        for (EmbeddedServer server : List.of(startMember(3), startMember(1), startMember(2))) {
            expectTree(server, "growing.jsonl");
        }

        ZooKeeper client = Owner.resumeSession(members.address(3), marked.resolve("growing.session"));
        try {
            assertThat(client.exists("/standalone", false)).isNotNull();
        } finally {
            client.close();
        }
    }

    @Test
    void twoServersThatHaveHadDataStartNoEmptyEnsemble() throws Exception {
        FileTree.delete(giveToTheThird("without-data"));
        FileTree.delete(marked.resolve("server2/version-2"));
        EmbeddedServer second = startMember(2);
        startMember(3);
        eventually(
                LIMIT,
                () -> assertThat(FourLetterWord.ask(members.clientPort(2), "peer"))
                        .contains("has had data before"));
        assertThat(second.isServing()).isFalse();
    }

    @Test
    void aStandaloneServerNoticesItsLostLogAndStartsWhenTheLossIsAccepted() throws Exception {
        Path dataDir = directory.resolve("standalone/data");
        for (Path log : FileTree.list(dataDir.resolve("version-2"), "log.*")) {
            Files.delete(log);
        }
        Throwable refusal = catchThrowable(() -> start(standalone(dataDir)).awaitServing(LIMIT));
        Matcher advice =
                Pattern.compile("paddock\\.acceptDataLoss=([0-9a-fx-]+)").matcher(messagesOf(refusal));
        assertThat(advice.find()).as("%s", refusal).isTrue();
        stop();

        EmbeddedServer server = start(standalone(dataDir).set("paddock.acceptDataLoss", advice.group(1)));
        assertThat(readTree(server))
                .map(Znode::path)
                .contains(Workload.IN_SNAPSHOT)
                .doesNotContain(Workload.IN_LOG);
    }

    private static String messagesOf(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .toList()
                .toString();
    }

    /** Returns the directory with the snapshots and logs. */
    private Path giveToTheThird(String state) throws IOException {
        return Files.move(marked.resolve(state), marked.resolve("server3")).resolve("version-2");
    }

    private void expectTree(EmbeddedServer server, String file) throws Exception {
        assertThat(readTree(server)).containsExactlyElementsOf(Znode.load(marked.resolve(file)));
    }

    private static List<Znode> readTree(EmbeddedServer server) throws Exception {
        server.awaitServing(LIMIT);
        ZooKeeper client = Owner.connect(server.connectString());
        try {
            return Znode.readTree(client);
        } finally {
            client.close();
        }
    }

    private static Configuration standalone(Path dataDir) {
        return new Configuration()
                .dataDir(dataDir)
                .set("clientPortAddress", "127.0.0.1")
                .set("admin.enableServer", "false")
                .clientPort(0);
    }

    private EmbeddedServer startMember(long sid) throws IOException {
        return start(Configuration.of(members.prepare(sid)));
    }

    private EmbeddedServer start(Configuration configuration) throws IOException {
        EmbeddedServer server = EmbeddedServer.start(configuration.set("extendedTypesEnabled", "true"));
        servers.add(server);
        return server;
    }
}
