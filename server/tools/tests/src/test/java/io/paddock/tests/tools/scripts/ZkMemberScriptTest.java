package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Reconfiguration;
import io.paddock.testsupport.AclEntry;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.TestAuthority;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine joins an ensemble by one command, and leaves it by another. */
@Tag("long")
class ZkMemberScriptTest {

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
        assertThat(here.zkServer("start", first.file().toString()).exitCode()).isZero();
        return first;
    }

    @Test
    void aMemberComesBackAtAnotherPlaceWithoutItsData() throws Exception {
        try (Installed here = Installed.below(folder)) {
            List<Integer> ports = FreePorts.some(6);
            Installed.Configured first = first(here, ports.get(0), ports.get(1));
            String ensemble = "127.0.0.1:" + first.port();
            Installed.Configured old = here.configured("old");
            String oldPorts = ports.get(2) + ":" + ports.get(3);
            String folderOfOld = old.file().getParent().toString();
            Outcome observes =
                    member(here, "--config", folderOfOld, "join", "--observer", "--ports", oldPorts, ensemble);
            assertThat(observes.exitCode()).as("%s", observes).isZero();

            Installed.Configured moved = here.configured("moved");
            String movedPorts = ports.get(4) + ":" + ports.get(5);
            String[] comeBack = {
                "--config", moved.file().getParent().toString(), "join", "--id", "2", "--ports", movedPorts, ensemble
            };
            Outcome tooEarly = member(here, comeBack);
            assertThat(tooEarly.err()).contains("server 2 is at 127.0.0.1:" + oldPorts + " and is still running");
            assertThat(here.zkServer("stop", old.file().toString()).exitCode()).isZero();
            Outcome back = member(here, comeBack);
            assertThat(back.exitCode()).as("%s", back).isZero();
            assertThat(back.out())
                    .contains(
                            "Server 2 was at 127.0.0.1:" + oldPorts,
                            "server.2=127.0.0.1:" + movedPorts + ":participant");
            assertThat(here.zkServer("status", moved.file().toString()).out()).endsWith("Mode: follower\n");
        }
    }

    @Test
    void aServerThatWasAloneBecomesTwoAndItsSessionsLive() throws Exception {
        try (Installed here = Installed.below(folder)) {
            List<Integer> ports = FreePorts.some(4);
            Installed.Configured alone = here.configured("alone");
            assertThat(here.zkServer("start", alone.file().toString()).exitCode())
                    .isZero();
            String ensemble = "127.0.0.1:" + alone.port();
            try (Client client = Client.open(ensemble)) {
                client.blocking().create(NewNode.ephemeral("/mine"));
                String[] begin = {
                    "--config",
                    alone.file().getParent().toString(),
                    "begin",
                    "--host",
                    "127.0.0.1",
                    "--ports",
                    ports.get(0) + ":" + ports.get(1)
                };
                Files.writeString(alone.file(), "skipACL=yes\n", StandardOpenOption.APPEND);
                Outcome begun = member(here, begin);
                assertThat(begun.exitCode()).as("%s", begun).isZero();
                Installed.Configured second = here.configured("second");
                String folderOfSecond = second.file().getParent().toString();
                String own = ports.get(2) + ":" + ports.get(3);
                Outcome joined = member(here, "--config", folderOfSecond, "join", "--ports", own, ensemble);
                assertThat(joined.exitCode()).as("%s", joined).isZero();
                assertThat(client.blocking().exists("/mine")).isPresent();
                assertThat(member(here, begin).err()).contains("is a member of an ensemble already");
            }
        }
    }

    @Test
    void whoForgotToSayWhoTheyAreTryAgain() throws Exception {
        try (Installed here = Installed.below(folder)) {
            List<Integer> ports = FreePorts.some(4);
            String superUser = AclEntry.digest(0, "super", "pw").id();
            Installed.Configured first =
                    here.configured("first", "DigestAuthenticationProvider.superDigest=" + superUser);
            assertThat(here.zkServer("start", first.file().toString()).exitCode())
                    .isZero();
            String own = ports.get(0) + ":" + ports.get(1);
            Outcome begun = member(
                    here,
                    "--config",
                    first.file().getParent().toString(),
                    "begin",
                    "--host",
                    "127.0.0.1",
                    "--ports",
                    own);
            assertThat(begun.exitCode()).as("%s", begun).isZero();
            Installed.Configured second = here.configured("second");
            String[] join = {
                "--config",
                second.file().getParent().toString(),
                "join",
                "--ports",
                ports.get(2) + ":" + ports.get(3),
                "127.0.0.1:" + first.port()
            };
            Outcome nobody = member(here, join);
            assertThat(nobody.exitCode()).isEqualTo(1);
            assertThat(nobody.err()).contains("permission denied", "Set ZOO_AUTH");
            assertThat(second.data()).as("nothing was started").doesNotExist();
            Outcome again = here.run(Map.of("ZOO_AUTH", "digest super:pw"), here.script("zkMember.sh"), join);
            assertThat(again.exitCode()).as("%s", again).isZero();
            assertThat(again.out()).contains("Server 2 is a member:").doesNotContain(superUser);
            assertThat(second.file()).content().contains("DigestAuthenticationProvider.superDigest=");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(second.file())))
                    .isEqualTo("rw-------");
            Outcome left = here.run(
                    Map.of("ZOO_AUTH", "digest super:pw"), here.script("zkMember.sh"), join[0], join[1], "leave");
            assertThat(left.exitCode()).as("%s", left).isZero();
        }
    }

    @Test
    void aJoinThatFailsStopsItsServerAndRestoresTheFiles() throws Exception {
        try (Installed here = Installed.below(folder)) {
            List<Integer> ports = FreePorts.some(4);
            Installed.Configured first = first(here, ports.get(0), ports.get(1));
            // The ensemble has no TLS, so this server never gets its data.
            Path keys = TestAuthority.in(folder.resolve("stores"))
                    .keyStore("own.pem", new CertificateBuilder().subject("CN=second"));
            Installed.Configured second =
                    here.configured("second", "sslQuorum=true", "ssl.quorum.keyStore.location=" + keys);
            String before = Files.readString(second.file());
            String[] join = {
                "--config",
                second.file().getParent().toString(),
                "join",
                "--timeout",
                "5",
                "--ports",
                ports.get(2) + ":" + ports.get(3),
                "127.0.0.1:" + FreePorts.one() + ",127.0.0.1:" + first.port()
            };
            Outcome late = member(here, join);
            assertThat(late.exitCode()).isEqualTo(1);
            assertThat(late.err()).contains("the join did not finish within 5 s");
            assertThat(second.pidFile()).doesNotExist();
            assertThat(second.data().resolve("myid")).doesNotExist();
            assertThat(second.file()).hasContent(before);
            assertThat(second.file().getParent()).isDirectoryNotContaining("glob:**/zoo.cfg.*");
            try (Client client = Client.open("127.0.0.1:" + first.port())) {
                assertThat(client.blocking().getConfig().text()).doesNotContain(":observer");
            }
        }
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
    void aLostLeaderComesBackOnOtherPorts() throws Exception {
        try (Installed here = Installed.below(folder)) {
            List<Integer> ports = FreePorts.some(8);
            Installed.Configured first = first(here, ports.get(0), ports.get(1));
            String ensemble = "127.0.0.1:" + first.port();
            for (int id = 2; id <= 3; id++) {
                Installed.Configured next = here.configured("server" + id, "skipACL=yes");
                String own = ports.get(2 * id - 2) + ":" + ports.get(2 * id - 1);
                Outcome joined =
                        member(here, "--config", next.file().getParent().toString(), "join", "--ports", own, ensemble);
                assertThat(joined.exitCode()).as("%s", joined).isZero();
                ensemble += ",127.0.0.1:" + next.port();
            }
            ProcessHandle leader = ProcessHandle.of(first.pid()).orElseThrow();
            leader.destroyForcibly();
            leader.onExit().join();
            Installed.Configured moved = here.configured("moved");
            String own = ports.get(6) + ":" + ports.get(7);
            Outcome back = member(
                    here,
                    "--config",
                    moved.file().getParent().toString(),
                    "join",
                    "--id",
                    "1",
                    "--timeout",
                    "60",
                    "--ports",
                    own,
                    ensemble);
            assertThat(back.exitCode()).as("%s", back).isZero();
            assertThat(back.out()).contains("server.1=127.0.0.1:" + own + ":participant;127.0.0.1:" + moved.port());
        }
    }

    @Test
    void aServerThatSomethingElseStartedIsLeftToIt() throws Exception {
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
            assertThat(here.zkServer("status", file).out()).endsWith("Mode: leader\n");
        }
    }

    @Test
    void aServerBecomesTwoAndOneAgain() throws Exception {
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
            assertThat(here.zkServer("status", second.file().toString()).out()).endsWith("Mode: follower\n");

            Outcome left = member(here, "--config", folderOfSecond, "leave");
            assertThat(left.exitCode()).as("%s", left).isZero();
            assertThat(left.out()).contains("Server 2 is no member any more");
            assertThat(here.zkServer("status", first.file().toString()).out()).endsWith("Mode: leader\n");
        }
    }

    @Test
    void whoMustNotJoinIsToldWhyAndNothingIsWritten() throws Exception {
        try (Installed here = Installed.below(folder)) {
            Installed.Configured alone = here.configured("alone");
            assertThat(here.zkServer("start", alone.file().toString()).exitCode())
                    .isZero();
            Installed.Configured other = here.configured("other");
            String before = Files.readString(other.file());
            String folderOfOther = other.file().getParent().toString();
            Outcome refused = member(here, "--config", folderOfOther, "join", "127.0.0.1:" + alone.port());
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.err()).contains("is standalone, not a member of an ensemble");
            Outcome nothing = member(here, "--config", folderOfOther, "join");
            assertThat(nothing.exitCode()).isEqualTo(1);
            assertThat(nothing.err()).contains("the client address of the ensemble is missing", "Usage: ");
            Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
            Outcome unknown = here.run(
                    Map.of("CLIENT_JVMFLAGS", "-Djdk.net.hosts.file=" + hosts),
                    here.script("zkMember.sh"),
                    "--config",
                    folderOfOther,
                    "begin",
                    "--host",
                    "nowhere");
            assertThat(unknown.exitCode()).isEqualTo(1);
            assertThat(unknown.err()).contains("--host nowhere: this name does not resolve");
            assertThat(other.file()).hasContent(before);
            assertThat(other.data()).doesNotExist();
        }
    }

    private static Outcome member(Installed here, String... arguments) throws Exception {
        return here.run(Map.of(), here.script("zkMember.sh"), arguments);
    }
}
