package io.paddock.tests.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.ChannelInboundHandlerAdapter;
import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.SaslLogin;
import io.paddock.client.transport.ChannelSetup;
import io.paddock.common.AuthId;
import io.paddock.common.tls.TlsProblem;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestAuthority;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application that was ported from ZooKeeper's client keeps the protection of its system properties. */
class SecureClientPropertyTest {

    private static final String SECURE = "zookeeper.client.secure";

    @TempDir
    private Path folder;

    private Properties before;

    @BeforeEach
    void copyProperties() {
        before = System.getProperties();
        System.setProperties((Properties) before.clone());
    }

    @AfterEach
    void restoreProperties() {
        System.setProperties(before);
    }

    /** The port accepts both TLS and plaintext, so only the client's identity shows which of them it has used. */
    @Test
    @Tag("long")
    void theClientUsesTlsUnlessItsCodeChoosesPlaintext() throws Exception {
        SecureServer setup = SecureServer.below(folder);
        setup.setup.config("client.portUnification", "true");
        Path own = setup.authority.keyStore("app.pem", TestAuthority.localhost("CN=app"));
        try (ServerProcess server = setup.setup.start()) {
            System.setProperty(SECURE, "true ");
            System.setProperty("zookeeper.ssl.keyStore.location", own.toString());
            System.setProperty(
                    "zookeeper.ssl.trustStore.location",
                    setup.authority.trustStore("ca.pem").toString());
            String address = "localhost:" + server.port();
            ChannelSetup custom = (pipeline, host, port) -> pipeline.addLast(new ChannelInboundHandlerAdapter());

            assertThat(schemes(Client.builder(address))).contains("x509");
            assertThat(schemes(Client.builder(address).shortLived())).contains("x509");
            assertThat(schemes(Client.builder(address).channelSetup(custom))).contains("x509");
            assertThat(schemes(Client.builder(address).channelSetup(ChannelSetup.PLAIN)))
                    .containsExactly("ip");
        }
    }

    private static List<String> schemes(ClientBuilder builder) throws InterruptedException {
        try (Client client = builder.open()) {
            return client.blocking().whoAmI().stream().map(AuthId::scheme).toList();
        }
    }

    @Test
    void unusablePropertiesFailBeforeAnyConnection() {
        System.setProperty(SECURE, "yes");
        assertThatThrownBy(() -> Client.open("127.0.0.1:1"))
                .hasCauseInstanceOf(TlsProblem.class)
                .hasMessageContainingAll(SECURE, "yes");

        System.setProperty(SECURE, "true");
        System.setProperty(
                "zookeeper.ssl.trustStore.location",
                folder.resolve("missing.pem").toString());
        assertThatThrownBy(() -> Client.open("127.0.0.1:1"))
                .hasCauseInstanceOf(TlsProblem.class)
                .hasMessageContaining("missing.pem");
    }

    @Test
    void anExplicitFipsModeForbidsPasswords() {
        System.setProperty("zookeeper.fips-mode", "true");
        InetSocketAddress server = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

        assertThatThrownBy(() -> SaslLogin.password("app", "secret").begin(server))
                .hasMessageContaining("fips-mode=true forbids DIGEST-MD5");
    }
}
