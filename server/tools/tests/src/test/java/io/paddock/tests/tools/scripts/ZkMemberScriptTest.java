package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.paddock.client.Client;
import io.paddock.client.Reconfiguration;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.TestAuthority;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine joins an ensemble by one command, and leaves it by another. {@code MemberCommandTest} has the cases that need no process. */
@Tag("long")
class ZkMemberScriptTest {

    /** A busy machine can stop a process for longer than the default leader timeout. */
    private static final Map<String, String> PATIENT =
            Map.of("SERVER_JVMFLAGS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dpaddock.leaderSilenceMs=10000");

    @TempDir
    Path folder;

    /** The first of an ensemble, which runs. */
    private static Installed.Configured first(Installed here, int quorumPort, int electionPort) throws Exception {
        Installed.Configured first = here.configured("first");
        Files.createDirectories(first.data());
        Files.writeString(first.data().resolve("myid"), "1\n");
        Files.writeString(
                first.file(),
                Files.readString(first.file())
                        + "initLimit=10\nsyncLimit=5\nreconfigEnabled=true\nstandaloneEnabled=false\nskipACL=yes\n"
                        + "server.1=127.0.0.1:" + quorumPort + ":" + electionPort + ";127.0.0.1:" + first.port()
                        + "\n");
        assertThat(here.zkServer(PATIENT, "start", first.file().toString()).exitCode())
                .isZero();
        return first;
    }

    @Test
    void sigtermStopsAMoveAndTheRollbackNamesTheRemovedMember() throws Exception {
        try (Installed here = Installed.below(folder)) {
            List<Integer> ports = FreePorts.some(6);
            Installed.Configured first = first(here, ports.get(0), ports.get(1));
            String old = "127.0.0.1:" + ports.get(2) + ":" + ports.get(3);
            try (Client client = Client.open("127.0.0.1:" + first.port())) {
                client.blocking()
                        .reconfig(Reconfiguration.incremental(
                                List.of("server.2=" + old + ":observer;127.0.0.1:" + FreePorts.one()), List.of()));
                // The ensemble has no TLS, so only the signal can end this join before its timeout.
                Path keys = TestAuthority.in(folder.resolve("stores"))
                        .keyStore("own.pem", new CertificateBuilder().subject("CN=second"));
                Installed.Configured second =
                        here.configured("second", "sslQuorum=true", "ssl.quorum.keyStore.location=" + keys);
                Process join = here.process(
                                Map.of(),
                                here.script("zkMember.sh"),
                                "--config",
                                second.file().getParent().toString(),
                                "join",
                                "--id",
                                "2",
                                "--timeout",
                                "120",
                                "--ports",
                                ports.get(4) + ":" + ports.get(5),
                                "127.0.0.1:" + first.port())
                        .redirectErrorStream(true)
                        .start();
                try (BufferedReader output = join.inputReader(StandardCharsets.UTF_8)) {
                    readUntil(output, "Synchronizing with the leader");
                    join.toHandle().destroy(); // Process.destroy would also close the output.
                    readUntil(output, "Stopping");
                    join.toHandle().destroy(); // A second signal must not interrupt the rollback.
                    assertThat(String.join("\n", output.lines().toList()))
                            .doesNotContain("did not finish")
                            .contains("Restored the server's files", "Server 2 at " + old + " stays removed");
                }
                assertThat(join.waitFor()).isEqualTo(143);
                assertThat(second.pidFile()).doesNotExist();
                assertThat(client.blocking().getConfig().text()).doesNotContain("server.2");
            }
        }
    }

    private static void readUntil(BufferedReader output, String text) throws IOException {
        StringBuilder read = new StringBuilder();
        while (read.indexOf(text) < 0) {
            int next = output.read();
            assertThat(next).as("the output ended before '%s': %s", text, read).isNotNegative();
            read.append((char) next);
        }
    }

    @Test
    void aServerThatAServiceManagerStartedIsNotRestarted() throws Exception {
        try (Installed here = Installed.below(folder)) {
            List<Integer> ports = FreePorts.some(2);
            Installed.Configured alone = here.configured("alone");
            String file = alone.file().toString();
            assertThat(here.zkServer("start", file).exitCode()).isZero();
            String pid = Files.readString(alone.pidFile());
            Files.delete(alone.pidFile()); // As a service manager leaves it.
            Outcome begun = member(
                    here,
                    "--config",
                    alone.file().getParent().toString(),
                    "begin",
                    "--host",
                    "127.0.0.1",
                    "--ports",
                    ports.get(0) + ":" + ports.get(1));
            Files.writeString(alone.pidFile(), pid);
            assertThat(begun.exitCode()).as("%s", begun).isZero();
            assertThat(begun.out()).contains("restart it as it was started, with " + file);
            assertThat(here.zkServer("restart", file).exitCode()).isZero();
            awaitMode(here, alone, "leader");
        }
    }

    @Test
    void aSecondServerJoinsAndLeaves() throws Exception {
        try (Installed here = Installed.below(folder)) {
            List<Integer> ports = FreePorts.some(4);
            Installed.Configured first = first(here, ports.get(0), ports.get(1));

            Installed.Configured second = here.configured("second");
            String folderOfSecond = second.file().getParent().toString();
            String ensemble = "127.0.0.1:" + first.port();
            String own = ports.get(2) + ":" + ports.get(3);
            Outcome joined = member(here, "--config", folderOfSecond, "join", "--ports", own, ensemble);
            assertThat(joined.exitCode()).as("%s", joined).isZero();
            assertThat(joined.out())
                    .contains(
                            "Server 2 joins [1]",
                            "Server 2 is a member:",
                            "server.2=127.0.0.1:" + own + ":participant");
            awaitMode(here, second, "follower");

            Outcome left = member(here, "--config", folderOfSecond, "leave");
            assertThat(left.exitCode()).as("%s", left).isZero();
            assertThat(left.out()).contains("Server 2 is no member any more");
            awaitMode(here, first, "leader");
        }
    }

    private static void awaitMode(Installed here, Installed.Configured server, String mode) {
        Eventually.eventually(
                Duration.ofSeconds(60),
                () -> assertThat(here.zkServer("status", server.file().toString())
                                .out())
                        .endsWith("Mode: " + mode + "\n"));
    }

    private static Outcome member(Installed here, String... arguments) throws Exception {
        return here.run(PATIENT, here.script("zkMember.sh"), arguments);
    }
}
