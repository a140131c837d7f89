package io.paddock.interop.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logins that are configured and cannot work end the start: nobody is let in because of a mistake (operations, section 6). */
class LoginSetupTest {

    private static final String PROVIDER = "org.apache.zookeeper.server.auth.SASLAuthenticationProvider";

    @TempDir
    private Path directory;

    private ServerSetup setup(String jaas) throws IOException {
        Path file = directory.resolve("jaas.conf");
        if (jaas != null) {
            Files.writeString(file, jaas);
        }
        return ServerSetup.of(Installation.underTest(), directory)
                .property("java.security.auth.login.config", file.toString());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', nullValues = "-", textBlock = """
            no file            | - | authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider | jaas.conf cannot be used
            no section         | Sever { org.apache.zookeeper.server.auth.DigestLoginModule required user_a="b"; }; | authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider | No JAAS configuration section named 'Server' was found in
            another section    | Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_a="b"; }; | sasl.serverconfig=Others | No JAAS configuration section named 'Others' was found in
            no users           | Server { org.apache.zookeeper.server.auth.DigestLoginModule required; }; | snapCount=100000 | There is nobody who could log in by section Server of
            no module          | Server { com.example.Login required; }; | snapCount=100000 | No login with section Server of
            no syntax          | Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_a="b" }; | snapCount=100000 | jaas.conf cannot be used
            no rule            | Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_a="b"; }; | security.auth_to_local=RULE:1 | security.auth_to_local has a rule that is none
            """)
    void aLoginThatCannotWorkEndsTheStart(String what, String jaas, String setting, String complaint)
            throws IOException {
        String[] entry = setting.split("=", 2);
        ServerProcess server = setup(jaas).config(entry[0], entry[1]).prepared();
        assertThat(server.startAndAwaitExit()).isEqualTo(2);
        assertThat(server.log()).contains(complaint).doesNotContain("\tat ");
    }

    @Test
    void aSchemeWithoutAFileIsWarnedOfAndTheServerServes() throws IOException {
        try (ServerProcess server = ServerSetup.of(Installation.underTest(), directory)
                .config("authProvider.1", PROVIDER)
                .start()) {
            assertThat(server.log()).contains("No JAAS file is named by -Djava.security.auth.login.config");
        }
    }

    @Test
    void aFileWithoutTheSectionIsWarnedOf() throws IOException {
        try (ServerProcess server =
                setup("Sever { com.example.Login required; };").start()) {
            assertThat(server.log())
                    .containsPattern("section named 'Server' was found .*: no client can log in by SASL");
        }
    }
}
