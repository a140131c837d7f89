package io.paddock.interop.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The shell authenticates with a JAAS file, which users name in {@code CLIENT_JVMFLAGS}. */
@Timeout(120)
@Tag("long")
class ShellLoginTest {

    @TempDir
    private static Path directory;

    private static ServerProcess server;

    @BeforeAll
    static void startServer() throws IOException {
        JaasFile jaas = JaasFile.write(directory.resolve("jaas.conf"), """
                Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_bob="right-secret"; };
                """);
        server = ServerSetup.of(Installation.underTest(), directory)
                .property("java.security.auth.login.config", jaas.path())
                .config("authProvider.sasl", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                .start();
    }

    @AfterAll
    static void stopServer() throws IOException {
        server.close();
    }

    /** What one call prints on both streams. */
    private static String shell(String section, String... arguments) throws Exception {
        Path jaas = Files.writeString(directory.resolve("client.conf"), section);
        String classPath = Installation.paddock().classPathArgument();
        List<String> options =
                List.of("-XX:TieredStopAtLevel=1", "-Djava.security.auth.login.config=" + jaas, "-cp", classPath);
        return Program.java(options, "io.paddock.client.cli.Main", "-server", server.connectString(), arguments)
                .runMerged()
                .out();
    }

    private static String bob(String password) {
        return "Client { org.apache.zookeeper.server.auth.DigestLoginModule required username=\"bob\" password=\""
                + password + "\"; };";
    }

    @Test
    void theShellAuthenticatesAsTheUserInTheJaasFile() throws Exception {
        assertThat(shell(bob("right-secret"), "whoami")).contains("sasl: bob");
    }

    @Test
    void theShellReportsWhyAuthenticationFailed() throws Exception {
        assertThat(shell(bob("wrong-secret"), "ls", "/"))
                .contains("KeeperErrorCode = AuthFailed for /")
                .contains(
                        "Authentication failed: the server rejected the SASL login by DIGEST-MD5 with section Client of")
                .doesNotContain("secret", "addauth");
    }

    @Test
    void theShellWarnsAndContinuesWithoutAClientSection() throws Exception {
        assertThat(shell("Other { org.apache.zookeeper.server.auth.DigestLoginModule required; };", "ls", "/"))
                .contains("No JAAS configuration section named 'Client' was found in")
                .contains("[zookeeper]");
    }
}
