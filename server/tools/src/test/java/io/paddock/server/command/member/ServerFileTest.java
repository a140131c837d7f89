package io.paddock.server.command.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Peer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a joining server's existing files are read and rewritten. */
class ServerFileTest {

    @TempDir
    Path folder;

    private ServerFile file(String... lines) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("data")).resolve("myid"), "2\n");
        Path file = folder.resolve("zoo.cfg");
        Files.writeString(file, "dataDir=" + folder.resolve("data") + "\n" + String.join("\n", lines) + "\n");
        return ServerFile.read(file, folder);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            clientPort=7                                   ~ ;0.0.0.0:7   ~ ;0.0.0.0:7
            clientPort=7,clientPortAddress=::1             ~ ;[::1]:7     ~ ;[::1]:7
            clientPort=9,server.2=b:1:2;10.0.0.2:9         ~ ;10.0.0.2:9  ~ ;10.0.0.2:9
            clientPort=7,secureClientPort=8                ~ ;0.0.0.0:7   ~ ;0.0.0.0:7;0.0.0.0:8
            secureClientPort=8,secureClientPortAddress=a   ~ ;;a:8        ~ ;;a:8
            secureClientPort=8,server.2=b:1:2;9            ~ ;0.0.0.0:9   ~ ;0.0.0.0:9;0.0.0.0:8
            server.2=b:1:2;0.0.0.0:9                       ~ ;0.0.0.0:9   ~ ;0.0.0.0:9
            tickTime=2000                                  ~ ;0.0.0.0:6   ~ ;0.0.0.0:6
            """)
    void theServerLineHasTheConfiguredClientPorts(String keys, String plain, String withTls) throws Exception {
        Peer self =
                file(keys.split(",")).withClients(peer("server.2=a:1:2"), peer("server.2=a:1:2:participant;0.0.0.0:6"));
        assertThat(MemberLines.line(MemberLines.published(self, List.of()))).endsWith("participant" + plain);
        assertThat(MemberLines.line(MemberLines.published(self, List.of(peer("server.1=c:1:2;3;4")))))
                .endsWith("participant" + withTls);
    }

    @Test
    void aRewriteKeepsTheOperatorsSettingsAndABackupFile() throws Exception {
        ServerFile file = file("# ours", "maxClientCnxns=9", "secureClientPort=8", "server.1=old:1:2");
        String before = Files.readString(folder.resolve("zoo.cfg"));
        file.write(file.withClients(peer("server.2=b:1:2"), null), List.of(), 0, Map.of());
        assertThat(folder.resolve("zoo.cfg.bak")).hasContent(before);
        assertThat(Files.readString(folder.resolve("zoo.cfg")))
                .contains("# ours\nmaxClientCnxns=9\nsecureClientPort=8\n")
                .doesNotContain("\nclientPort=", "server.1=old");
    }

    @Test
    void aRollbackDeletesOnlyWhatTheJoinAdded() throws Exception {
        ServerFile file = file("# unchanged");
        String before = Files.readString(folder.resolve("zoo.cfg"));
        Path data = Files.createDirectories(folder.resolve("data/version-2"));
        Files.writeString(data.resolve("notes"), "");
        JoinRollback rollback = new JoinRollback(file);
        file.write(file.withClients(peer("server.3=b:1:2"), null), List.of(), 0x1ff, Map.of());
        assertThat(folder.resolve("zoo.cfg.dynamic.1ff")).exists();
        Files.writeString(data.resolve("snapshot.5"), "");
        rollback.restore();
        assertThat(file.configFiles()).containsExactly(folder.resolve("zoo.cfg"), folder.resolve("data/myid"));
        assertThat(folder.resolve("zoo.cfg")).hasContent(before);
        assertThat(file.id()).isEqualTo(2);
        assertThat(file.dataFiles()).containsExactly(data.resolve("notes"));
    }

    @Test
    void aRollbackRestoresTheModeOfTheConfiguration() throws Exception {
        ServerFile file = file();
        var mode = PosixFilePermissions.fromString("rw-rw-r--");
        Path config = Files.setPosixFilePermissions(folder.resolve("zoo.cfg"), mode);
        JoinRollback rollback = new JoinRollback(file);
        file.write(
                file.withClients(peer("server.2=b:1:2"), null),
                List.of(),
                1,
                Map.of(MemberCredentials.SUPER_DIGEST, "super:hash"));
        rollback.restore();
        assertThat(config).content().doesNotContain("super:hash");
        assertThat(Files.getPosixFilePermissions(config)).isEqualTo(mode);
    }

    @Test
    void aRollbackKeepsAllDataOfAServerThatHadSome() throws Exception {
        ServerFile file = file("dataLogDir=" + folder.resolve("logs"));
        Path logs = Files.createDirectories(folder.resolve("logs/version-2"));
        Files.writeString(logs.resolve("log.1"), "");
        JoinRollback rollback = new JoinRollback(file);
        Files.writeString(logs.resolve("log.9"), "");
        rollback.restore();
        assertThat(file.dataFiles()).containsExactly(logs.resolve("log.1"), logs.resolve("log.9"));
    }

    @Test
    void aClientPortFromTheServerLineIsWrittenAsAKey() throws Exception {
        ServerFile file = file("server.2=b:1:2;127.0.0.1:9");
        file.write(file.withClients(peer("server.2=b:1:2"), null), List.of(), 0, Map.of());
        assertThat(Files.readString(folder.resolve("zoo.cfg")))
                .contains("\nclientPort=9\nclientPortAddress=127.0.0.1\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            server.2=b:1:2:observer;0.0.0.0:9   ~ server.2=b:1:2:participant;9        ~
            server.2=b:1:2:participant;8        ~ server.2=b:1:2:observer;9;10        ~ server.2=b:1:2:participant;9;10
            server.2=b:1:2:participant          ~ server.2=b:1:2:observer;9           ~
            """)
    void theServerLineIsCorrectedWhenItsClientPortsDiffer(String known, String wanted, String corrected) {
        assertThat(MemberLines.corrected(peer(known), peer(wanted)))
                .isEqualTo(corrected == null ? null : peer(corrected));
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1", "[0:0:0:0:0:0:0:1]", "127.0.0.1:1:1|127.0.0.1"})
    void aServerCountsAsAliveWhileItsElectionPortIsOpen(String host) throws Exception {
        InetAddress local = InetAddress.getByName(host.startsWith("[") ? "::1" : "127.0.0.1");
        Peer place;
        try (ServerSocket socket = new ServerSocket(0, 1, local)) {
            place = peer("server.2=" + host + ":1:" + socket.getLocalPort() + ":participant;9");
            assertThat(MemberLines.isAlive(place)).isTrue();
        }
        assertThat(MemberLines.isAlive(place)).isFalse();
    }

    @Test
    void anEnsembleIsRecognizedByAMemberAtAKnownAddress() throws Exception {
        ServerFile file = file("server.1=a:1:2:participant;2181", "server.2=b:1:2");
        assertThat(file.knows(EnsembleText.read("server.1=a:1:2:observer\nserver.3=c:1:2")))
                .isTrue();
        assertThat(file.knows(EnsembleText.read("server.1=other:1:2:participant")))
                .isFalse();
    }

    private static Peer peer(String line) {
        return EnsembleText.read(line).peers().iterator().next();
    }
}
