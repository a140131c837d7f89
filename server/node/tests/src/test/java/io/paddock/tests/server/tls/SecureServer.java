package io.paddock.tests.server.tls;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.Tls;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;

/** Sets up a server with a TLS port. Owned by its test. */
final class SecureServer {

    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    final TestAuthority authority;
    final ServerSetup setup;
    final int port = FreePorts.one();

    private SecureServer(Path folder) {
        authority = TestAuthority.in(folder.resolve("stores"));
        setup = ServerSetup.of(Installation.underTest(), folder.resolve("server"))
                .shortLived()
                .config("secureClientPort", Integer.toString(port))
                .config("secureClientPortAddress", "127.0.0.1");
        if (!Installation.underTest().isPaddock()) {
            setup.config("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
        }
    }

    /** With stores of these names, and a certificate for this machine. */
    static SecureServer below(Path folder, String keyStore, String trustStore)
            throws IOException, GeneralSecurityException {
        SecureServer server = new SecureServer(folder);
        server.store("keyStore", server.authority.keyStore(keyStore, TestAuthority.localhost("CN=server")));
        server.store("trustStore", server.authority.trustStore(trustStore));
        return server;
    }

    static SecureServer below(Path folder) throws IOException, GeneralSecurityException {
        return below(folder, "server.p12", "authority.p12");
    }

    SecureServer store(String name, Path file) {
        setup.config("ssl." + name + ".location", file.toString());
        setup.config("ssl." + name + ".password", TestAuthority.PASSWORD);
        return this;
    }

    String connectString() {
        return "localhost:" + port;
    }

    /**
     * Nobody is served there with this, and the client says why: when it has waited as long as it was told to.
     *
     * @param tls null for none
     */
    static void assertRefused(String server, Tls tls, String reason) throws Exception {
        for (Duration wait = Duration.ofMillis(250); ; wait = wait.multipliedBy(2)) {
            ClientBuilder builder = Client.builder(server).connectionWait(wait);
            try (Client client = (tls == null ? builder : builder.tls(tls)).open()) {
                assertThatThrownBy(() -> client.blocking().exists("/")).hasMessageContaining(reason);
                return;
            } catch (AssertionError tooShort) { // For this machine, perhaps.
                if (wait.compareTo(WAIT_MAX) > 0) {
                    throw tooShort;
                }
            }
        }
    }
}
