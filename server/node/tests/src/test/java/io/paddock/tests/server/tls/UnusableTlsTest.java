package io.paddock.tests.server.tls;

import static io.paddock.tests.server.tls.SecureServer.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.Tls;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server whose TLS settings cannot work starts, as ZooKeeper does. Its TLS port refuses all connections until they
 * work.
 */
@Tag("long")
class UnusableTlsTest {

    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    @Test
    void theTlsPortRefusesAllClientsUntilTheStoresAreCorrected() throws Exception {
        SecureServer setup = SecureServer.below(folder);
        Path password = Files.writeString(folder.resolve("password"), "wr0ng-password");
        setup.setup.config("ssl.keyStore.passwordPath", password.toString());
        setup.setup.config(
                "ssl.trustStore.location", folder.resolve("stores/late.pem").toString());
        Tls tls = tls(setup);
        try (ServerProcess server = setup.setup.start()) {
            assertThat(server.ask("srvr")).contains("Mode: standalone");
            assertRefused(setup.connectString(), null, "this port requires TLS");
            assertRefused(setup.connectString(), tls, "closed the connection");
            server.awaitLog(SOON, "this server cannot load its TLS settings");
            assertThat(server.log())
                    .contains("Wrong password for " + folder.resolve("stores/server.p12"))
                    .contains("ssl.keyStore.passwordPath=***; expected the password with which the store was made")
                    .contains("late.pem cannot be read: there is no such file; all TLS connections are refused")
                    .doesNotContain("wr0ng-password", TestAuthority.PASSWORD, "\tat ");

            Files.writeString(password, TestAuthority.PASSWORD + "\n");
            setup.authority.trustStore("late.pem");
            try (Client client = Client.builder(setup.connectString()).tls(tls).open()) {
                assertThat(client.whoAmI().get()).anyMatch(who -> who.id().equals("CN=app"));
            }
        }
    }

    @Test
    void aTlsPortWithoutAKeyStoreDoesNotServePlaintext() throws Exception {
        SecureServer setup = SecureServer.below(folder);
        setup.setup.config("ssl.keyStore.location", "");
        try (ServerProcess server = setup.setup.start()) {
            assertThat(server.log()).contains("Keystore is required for SSL server: zookeeper.ssl.keyStore.location");
            assertRefused(setup.connectString(), null, "this port requires TLS");
            assertRefused(setup.connectString(), tls(setup), "closed the connection");
        }
    }

    private static Tls tls(SecureServer setup) throws Exception {
        return Tls.trusting(setup.authority.trustStore("trusted.pem"), "")
                .showing(setup.authority.keyStore("app.pem", TestAuthority.localhost("CN=app")), "");
    }
}
