package io.paddock.common.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JaasSectionTest {

    @TempDir
    private Path directory;

    private void use(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("jaas.conf"), text);
        System.setProperty(JaasSection.FILE_PROPERTY, file.toString());
        Configuration.setConfiguration(null);
    }

    @AfterEach
    void useNone() {
        System.clearProperty(JaasSection.FILE_PROPERTY);
        Configuration.setConfiguration(null);
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE", "UTF-16BE"})
    void utf16WithoutAByteOrderMarkIsRefused(Charset charset) throws IOException {
        use("");
        Files.writeString(directory.resolve("jaas.conf"), "// comment\nServer { a.B required; };\n", charset);
        assertThatThrownBy(() -> JaasSection.find("Server"))
                .hasMessageContainingAll("jaas.conf", "UTF-16 without a byte order mark");
    }

    /** Servers, their quorum ports, clients and the shell all get their sections from this method. */
    @ParameterizedTest(name = "{0}, byte order mark: {1}")
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void everyEncodingAndLineEndingGivesTheSameSections(Charset charset, boolean marked) throws Exception {
        String sections = "Server {\n  a.B required\n  user_bob=\"s\u00e9cret\";\n};\nClient { a.B required; };\n";
        Path file = directory.resolve("jaas.conf");
        for (String firstLine : List.of("", " \n", "// comment\n", "/* comment */")) {
            for (String lineEnd : List.of("\n", "\r\n", "\r")) {
                for (String name :
                        List.of(file.toString(), "=" + file, file.toUri().toString())) {
                    String text = (marked ? "\ufeff" : "") + (firstLine + sections).replace("\n", lineEnd);
                    Files.writeString(file, text, charset);
                    System.setProperty(JaasSection.FILE_PROPERTY, name);
                    Configuration.setConfiguration(null);
                    assertThat(JaasSection.find("Server").users()).isEqualTo(Map.of("bob", "s\u00e9cret"));
                    assertThat(JaasSection.find("Client")).isNotNull();
                    assertThat(JaasSection.find("QuorumServer")).isNull();
                }
            }
        }
    }

    @Test
    void aSyntaxErrorAfterAByteOrderMarkIsReportedWithItsLine() throws IOException {
        use("\ufeff// comment\nServer {\n  a.B required user_bob \"a-secret\";\n};\n");
        assertThatThrownBy(() -> JaasSection.find("Server"))
                .hasMessageContaining("jaas.conf cannot be used")
                .hasMessageContaining("ine 3")
                .hasMessageNotContaining("secret");
    }

    /** Java's parser quotes what it stumbles over. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "user_bob \"a-secret\"",
                "user_bob=\"x\" \"a-secret\"",
                "user_bob=\"x\" a-secret;",
                "user_bob=\"a\"-secret\""
            })
    void aSyntaxErrorNamesItsLineAndDoesNotQuoteThePassword(String options) throws IOException {
        use("Server {\n  org.apache.zookeeper.server.auth.DigestLoginModule required\n  " + options + ";\n};\n");
        assertThatThrownBy(() -> JaasSection.find("Server"))
                .isInstanceOf(LoginException.class)
                .hasMessageContaining("jaas.conf cannot be used")
                .hasMessageContaining("ine ")
                .hasMessageNotContaining("secret");
    }
}
