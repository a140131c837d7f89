package io.paddock.tests.tools.command;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.tests.tools.scripts.Installed;
import io.paddock.testsupport.AclEntry;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual procedures of 1.0.0 for a lost quorum keep working. The survivor has a snapshot and no log. */
@Tag("extended")
class NoQuorumRunbookTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    private Installed paddock;
    private final List<Installed.Configured> servers = new ArrayList<>();
    private List<Integer> peerPorts;

    @BeforeEach
    void loseTwoServers() throws Exception {
        paddock = Installed.below(folder);
        peerPorts = FreePorts.some(6);
        String superUser = "DigestAuthenticationProvider.superDigest="
                + AclEntry.digest(0, "super", "pw").id();
        for (int id = 1; id <= 3; id++) {
            servers.add(paddock.configured(
                    "zk" + id, "initLimit=10", "syncLimit=5", "admin.enableServer=false", superUser));
        }
        for (int id = 1; id <= 3; id++) {
            StringBuilder text = new StringBuilder(Files.readString(server(id).file()));
            for (int other = 1; other <= 3; other++) {
                text.append("server." + other + "=127.0.0.1:" + ports(other) + ";127.0.0.1:"
                        + server(other).port() + "\n");
            }
            Files.writeString(server(id).file(), text);
            Files.writeString(Files.createDirectories(server(id).data()).resolve("myid"), id + "\n");
        }
        run(2, "start");
        run(3, "start");
        create("/old");
        Path older = Files.createDirectories(folder.resolve("older"));
        for (Path file : filesOf(2)) {
            Files.copy(file, older.resolve(file.getFileName()));
        }
        create("/new");
        run(1, "start");
        awaitMode(1, "follower");
        for (int id : List.of(2, 3)) {
            ProcessHandle process = ProcessHandle.of(
                            Long.parseLong(Files.readString(server(id).data().resolve("zookeeper_server.pid"))))
                    .orElseThrow();
            process.destroyForcibly();
            process.onExit().join();
            Files.move(server(id).data().resolve("version-2"), folder.resolve("lost" + id));
        }
        eventually(
                LIMIT,
                () -> assertThat(call(1, "status"))
                        .returns(4, Outcome::exitCode)
                        .extracting(Outcome::out)
                        .asString()
                        .contains("There is no quorum. 1 of 3 voters is running."));
        run(1, "stop");
        assertThat(filesOf(1)).noneMatch(file -> file.getFileName().toString().startsWith("log."));
        assertThat(run(1, "inspect", older.toString(), server(1).data().toString()))
                .contains("The newest data is in " + server(1).data() + ":");
    }

    @AfterEach
    void end() throws IOException {
        paddock.close();
    }

    @Test
    void emptyServersElectTheSurvivor() throws Exception {
        run(1, "start");
        run(2, "init", "--force", "--myid=2");
        run(2, "start");
        awaitMode(1, "leader");
        assertThat(run(1, "shell", "ls", "/")).contains("[new, old, zookeeper]");
        run(3, "start");
        eventually(LIMIT, () -> assertThat(call(3, "status").out()).contains("3 of 3 voters are in sync."));
    }

    @Test
    void aNewEnsembleGrowsFromTheSurvivor() throws Exception {
        Path config = server(1).file();
        Files.writeString(config, Files.readString(config).replaceAll("(?m)^server\\..*\n", ""));
        run(1, "start");
        assertThat(call(1, "status").out()).contains("The server is standalone");
        run(1, "member", "begin", "--host", "127.0.0.1", "--ports", ports(1));
        Path auth = Files.writeString(folder.resolve("auth"), "\ufeffdigest super:pw\r\n");
        String first = "127.0.0.1:" + server(1).port();
        run(2, "member", "join", "--id", "2", "--ports", ports(2), "--server", first, "--auth-file", auth.toString());
        assertThat(call(2, "status").out()).contains("2 of 2 voters are in sync.");
        assertThat(run(2, "shell", "ls", "/")).contains("[new, old, zookeeper]");
        assertThat(run(2, "shell", "--auth-file=" + auth, "whoami")).contains("digest: super");
    }

    private void create(String path) throws Exception {
        awaitMode(2, "follower");
        try (Client client = Client.open("127.0.0.1:" + server(2).port())) {
            client.blocking().create(NewNode.persistent(path));
        }
    }

    private void awaitMode(int id, String mode) {
        eventually(
                LIMIT,
                () -> assertThat(FourLetterWord.ask(server(id).port(), "srvr")).contains("Mode: " + mode));
    }

    private List<Path> filesOf(int id) throws IOException {
        return FileTree.list(server(id).data().resolve("version-2")).stream()
                .filter(file -> file.getFileName().toString().matches("(log|snapshot)\\.\\w+|\\w+Epoch"))
                .toList();
    }

    private String run(int id, String... arguments) throws IOException {
        Outcome outcome = call(id, arguments);
        assertThat(outcome.exitCode()).as("%s: %s", List.of(arguments), outcome).isZero();
        return outcome.out();
    }

    private Outcome call(int id, String... arguments) throws IOException {
        Path conf = server(id).file().getParent();
        // A busy machine can stop a process for longer than the default leader timeout.
        String flags = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dpaddock.leaderSilenceMs=10000";
        return paddock.run(
                Map.of(
                        "SERVER_JVMFLAGS",
                        flags,
                        "ZOO_LOG_DIR",
                        conf.resolve("logs").toString()),
                paddock.script("paddock"),
                Stream.concat(Stream.of("--config", conf.toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private Installed.Configured server(int id) {
        return servers.get(id - 1);
    }

    private String ports(int id) {
        return peerPorts.get(2 * id - 2) + ":" + peerPorts.get(2 * id - 1);
    }
}
