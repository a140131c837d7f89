package io.paddock.server.config.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.EnsembleConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberFilesTest {

    private static final String MEMBERS = """
            server.1=10.0.0.1:2888:3888:participant;0.0.0.0:2181
            server.2=10.0.0.2:2888:3888:participant;0.0.0.0:2181
            version=100000007""";

    private static final Ensemble CHANGED = EnsembleText.read(MEMBERS);

    @TempDir
    Path directory;

    private Path written(String text) throws IOException {
        Files.createDirectories(directory.resolve("data"));
        Files.writeString(directory.resolve("data/myid"), "1\n");
        return Files.write(directory.resolve("zoo.cfg"), text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void theRewrittenFileAndItsBackupKeepTheirPermissions() throws IOException {
        Path file = written("ssl.keyStore.password=secret\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        new MemberFiles(file, 1).activate(CHANGED, CHANGED);
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"))
                .isEqualTo(Files.getPosixFilePermissions(directory.resolve("zoo.cfg.bak")));
    }

    @Test
    void aPortThatTheServerLineLacksStaysInZooCfg() throws IOException {
        MemberFiles files = new MemberFiles(written("clientPort=2181\nsecureClientPort=2281\n"), 1);
        files.activate(CHANGED, CHANGED);
        assertThat(files.namesClientPort()).isFalse();
        assertThat(files.namesSecureClientPort()).isTrue();
    }

    /** The host that the others use may be a service address or behind NAT, which this server cannot bind. */
    @Test
    void aServerWhoseWildcardIsReplacedByAHostStillListensOnAllAddressesAfterARestart() throws IOException {
        Path file = written("quorumListenOnAllIPs=false\n");
        MemberFiles files = new MemberFiles(file, 1);
        files.activate(CHANGED, EnsembleText.read(MEMBERS.replace("10.0.0.1", "0.0.0.0")));
        files.activate(CHANGED, CHANGED);
        assertThat(Files.readAllLines(file))
                .filteredOn(line -> line.startsWith("quorumListenOnAllIPs"))
                .containsExactly("quorumListenOnAllIPs=true");
    }

    @Test
    void aRestartReadsTheActiveMembership() throws IOException {
        String settings = "# Ours: do not touch\nreconfigEnabled=true\ninitLimit=10\nsyncLimit=5\ndataDir="
                + directory.resolve("data") + "\n";
        Path file = written(
                settings + "clientPort=2181\nserver.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\npeerType=participant");
        String before = Files.readString(file);
        MemberFiles files = new MemberFiles(file, 1);
        files.propose(CHANGED);
        files.activate(CHANGED, CHANGED);
        files.propose(null);
        Path dynamic = directory.resolve("zoo.cfg.dynamic.100000007");
        assertThat(file).hasContent(settings + "dynamicConfigFile=" + dynamic + "\n");
        assertThat(directory.resolve("zoo.cfg.bak")).hasContent(before);
        assertThat(Files.readString(dynamic)).isEqualTo(MEMBERS.substring(0, MEMBERS.indexOf("\nversion")));
        assertThat(directory.resolve("zoo.cfg.dynamic.next")).doesNotExist();
        EnsembleConfig read = read(file);
        assertThat(read.ensemble()).isEqualTo(CHANGED);
        assertThat(read.proposed()).isEqualTo(CHANGED);
    }

    @Test
    void aProposedMembershipSurvivesARestart() throws IOException {
        Path file = written("reconfigEnabled=true\ninitLimit=10\nsyncLimit=5\ndataDir=" + directory.resolve("data")
                + "\nserver.1=a:1:2;2181\nserver.2=b:1:2;2181\n");
        MemberFiles files = new MemberFiles(file, 1);
        files.activate(CHANGED, CHANGED);
        Ensemble later = CHANGED.withVersion(0x100000009L);
        files.propose(later);
        EnsembleConfig read = read(file);
        assertThat(read.ensemble()).isEqualTo(CHANGED);
        assertThat(read.proposed()).isEqualTo(later);
    }

    @Test
    void aRemovedServerKeepsItsClientPorts() throws IOException {
        Path file = written("secureClientPort=8\n# \u00fc");
        Ensemble others = EnsembleText.read(MEMBERS.replaceFirst("server.1.*\n", ""));
        new MemberFiles(file, 1).activate(others, CHANGED);
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                .startsWith("secureClientPort=8\n# \u00fc\nclientPort=2181\ndynamicConfigFile=");
    }

    private static EnsembleConfig read(Path file) {
        ConfigResult result = ServerConfigReader.read(file, new Properties());
        assertThat(result).as("%s", result.problems()).isInstanceOf(ConfigResult.Accepted.class);
        return ((ConfigResult.Accepted) result).config().ensemble();
    }
}
