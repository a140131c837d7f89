package io.paddock.server.runtime.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.protocol.ProtectedSession;
import io.paddock.common.protocol.SessionPassword;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.session.password.InvalidSecrets;
import io.paddock.server.session.password.SessionPasswords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GeneratedSecretTest {

    private static final long ID = ProtectedSession.ID_MARK | 7;
    private static final String MEMBER = "initLimit=5\nsyncLimit=2\nserver.1=127.0.0.1:1:2\nserver.2=127.0.0.1:3:4";
    private static final String OTHER = "o".repeat(32);

    @TempDir
    Path data;

    private Path file;

    @BeforeEach
    void prepare() throws IOException {
        file = GeneratedSecret.file(data);
        Files.writeString(data.resolve("myid"), "1");
    }

    @Test
    void aNewStandaloneServerGeneratesOnePrivateSecretAndKeepsIt() throws IOException {
        byte[] password = firstPassword();

        SessionPasswords restarted = start("", 0, 0);

        assertThat(restarted.accepts(ID, password)).isTrue();
        assertThat(restarted.accepts(ID, SessionPassword.of(ID))).isFalse();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        Files.delete(file);
        assertThat(firstPassword()).isNotEqualTo(password);
    }

    @Test
    void existingDataAMemberAndAConfiguredSecretGetNoGeneratedSecret() throws IOException {
        GeneratedSecret.createIfNew(config(""), 1);
        GeneratedSecret.createIfNew(config(MEMBER), 0);
        GeneratedSecret.createIfNew(config(named(OTHER)), 0);

        assertThat(file).doesNotExist();
    }

    @Test
    void aServerThatCannotWriteTheSecretStartsWithoutOne() throws IOException {
        Files.createDirectories(data.resolve(file.getFileName() + ".tmp/obstacle"));

        assertThat(start("", 0, 0)).isSameAs(SessionPasswords.WITHOUT_SECRET);
    }

    @Test
    void aMemberWithoutTheKeyExchangesPasswordsForThoseThatAllServersCanCheck() throws IOException {
        byte[] password = firstPassword();

        SessionPasswords member = start(MEMBER, 5, 1);

        assertThat(member.accepts(ID, password)).isTrue();
        assertThat(member.protectsNewSessions()).isFalse();
        assertThat(SessionPasswords.WITHOUT_SECRET.accepts(ID, member.issue(ID, password)))
                .isTrue();
        assertThat(member.accepts(ID, member.issue(ID, password))).isTrue();
        assertThat(start(MEMBER, 9, 0)).isSameAs(SessionPasswords.WITHOUT_SECRET);
        assertThat(file).doesNotExist();
    }

    @Test
    void aMemberThatNamesTheFileKeepsItAndTheProtection() throws IOException {
        byte[] password = firstPassword();

        SessionPasswords member =
                start(MEMBER + "\nsessionSecretFile=" + data.resolve("./" + file.getFileName()), 5, 0);

        assertThat(member.issue(ID, null)).isEqualTo(password);
        assertThat(member.protects(ID)).isTrue();
        assertThat(file).exists();
    }

    @Test
    void theStepsThatIntroduceAnotherSecretCostNoSession() throws IOException {
        byte[] password = firstPassword();

        assertThat(start(named("accept " + OTHER), 5, 1).accepts(ID, password)).isTrue();
        SessionPasswords issuing = start(named(OTHER), 5, 1);

        assertThat(issuing.accepts(ID, password)).isTrue();
        assertThat(issuing.issue(ID, password)).isNotEqualTo(password);
        assertThat(issuing.protects(ID)).isTrue();
    }

    @Test
    void aSecretThatWasCopiedToAnotherFileEndsWithItsRotationThere() throws IOException {
        byte[] password = firstPassword();

        assertThat(start(named(Files.readString(file)), 5, 1).accepts(ID, password))
                .isTrue();
        assertThat(start(named(OTHER), 5, 1).accepts(ID, password)).isFalse();
    }

    @Test
    void aCorruptSecretStopsTheStartAndIsNotReplaced() throws IOException {
        Files.writeString(file, "short");

        assertThatThrownBy(() -> start("", 0, 0))
                .isInstanceOf(InvalidSecrets.class)
                .hasMessageContainingAll(file.toString(), "if you delete it");
        assertThat(file).hasContent("short");
    }

    private byte[] firstPassword() throws IOException {
        return start("", 0, 0).issue(ID, null);
    }

    private String named(String text) throws IOException {
        return "sessionSecretFile=" + Files.writeString(data.resolve("named"), text);
    }

    private SessionPasswords start(String lines, long lastZxid, long protectedSessions) throws IOException {
        ServerConfig config = config(lines);
        GeneratedSecret.createIfNew(config, lastZxid);
        SessionPasswords configured = SessionSecretFile.read(config.access().sessionSecretFile());
        return GeneratedSecret.passwords(config, configured, protectedSessions);
    }

    private ServerConfig config(String lines) throws IOException {
        Path zooCfg = Files.writeString(
                data.resolve("zoo.cfg"), "tickTime=2000\nclientPort=2181\ndataDir=" + data + "\n" + lines);
        return ((ConfigResult.Accepted) ServerConfigReader.read(zooCfg, new Properties())).config();
    }
}
