package io.paddock.server.runtime.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.session.password.InvalidSecrets;
import io.paddock.server.session.password.SecretsParser;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionSecretFileTest {
    private static final String SECRET = "0123456789abcdef".repeat(2);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "ISO-8859-1, false"})
    void theEncodingDoesNotChangeTheSecret(Charset charset, boolean byteOrderMark) throws IOException {
        Path file = Files.writeString(
                directory.resolve("file"), (byteOrderMark ? "\ufeff" : "") + SECRET + "\r\n# Å é\r\n", charset);
        assertThat(SessionSecretFile.read(file).issuedName())
                .isEqualTo(SecretsParser.parse(SECRET).issuedName());
    }

    @Test
    void anUnusableFileIsNamedWithTheKeyAndTheCause() throws IOException {
        Map.of(
                        directory,
                        "not a file",
                        directory.resolve("absent"),
                        "missing",
                        Files.createFile(directory.resolve("empty")),
                        "no secret",
                        Files.writeString(directory.resolve("long"), SECRET.repeat(3_000)),
                        "larger than")
                .forEach((file, cause) -> assertThatThrownBy(() -> SessionSecretFile.read(file))
                        .isInstanceOf(InvalidSecrets.class)
                        .hasMessageContainingAll(file.toString(), "sessionSecretFile", cause));
    }
}
