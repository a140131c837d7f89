package io.paddock.tests.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys {@code metricsProvider.httpsPort} and {@code metricsProvider.ssl.*} of ZooKeeper 3.10. */
@Tag("long")
class MetricsOverTlsTest {

    private static final String SERVING = "Serving metrics";

    @TempDir
    private Path directory;

    private final int port = FreePorts.one();
    private Path trusted;
    private Path identity;

    @BeforeEach
    void makeStores() throws IOException, GeneralSecurityException {
        TestAuthority authority = TestAuthority.in(directory.resolve("tls"));
        trusted = authority.trustStore("authority.p12");
        identity = authority.keyStore("identity.p12", TestAuthority.localhost("CN=server"));
    }

    private ServerSetup setup() {
        return ServerSetup.of(Installation.paddock(), directory.resolve("server"))
                .config(
                        "metricsProvider.className",
                        "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider")
                .config("metricsProvider.httpHost", "127.0.0.1")
                .config("metricsProvider.httpsPort", String.valueOf(port))
                .config("metricsProvider.ssl.keyStore.location", identity.toString())
                .config("metricsProvider.ssl.keyStore.password", TestAuthority.PASSWORD);
    }

    private String scrape(String scheme, boolean withCertificate) throws Exception {
        SSLContext context = TestAuthority.context(withCertificate ? identity : null, trusted);
        HttpRequest request = HttpRequest.newBuilder(URI.create(scheme + "://localhost:" + port + "/metrics"))
                .build();
        return HttpClient.newBuilder()
                .sslContext(context)
                .build()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void anHttpsOnlyConfigurationRequiresACertificateAndOpensNoPlaintextPort() throws Exception {
        try (ServerProcess server = setup().config("metricsProvider.ssl.trustStore.location", trusted.toString())
                .config("metricsProvider.ssl.trustStore.password", TestAuthority.PASSWORD)
                .start()) {
            assertThat(scrape("https", true)).contains("\nznode_count ");
            assertThatIOException().isThrownBy(() -> scrape("https", false));
            assertThatIOException().isThrownBy(() -> scrape("http", false));
            assertThat(server.log())
                    .containsOnlyOnce(SERVING)
                    .doesNotContain(TestAuthority.PASSWORD)
                    .doesNotContain("metricsProvider.ssl");
        }
    }

    @Test
    void onePortServesBothIfBothKeysNameIt() throws Exception {
        try (ServerProcess server = setup().config("metricsProvider.httpPort", String.valueOf(port))
                .config("metricsProvider.ssl.need.client.auth", "false")
                .start()) {
            assertThat(scrape("https", false)).contains("\nznode_count ");
            assertThat(scrape("http", false)).contains("\nznode_count ");
            assertThat(server.log()).containsOnlyOnce(SERVING);
        }
    }

    @Test
    void withoutATrustStoreTheServerStartsAndServesNoMetrics() throws Exception {
        try (ServerProcess server = setup().start()) {
            assertThat(server.log())
                    .contains("no trust store is set; metricsProvider.httpsPort is not opened")
                    .doesNotContain(SERVING);
        }
    }
}
