package io.paddock.tests.server.network;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server is told to listen on an address that this machine does not have. The address is bound, never dialed. */
@Tag("long")
class ForeignAddressTest {

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "clientPortAddress,        192.0.2.7,           clientPortAddress",
        "admin.serverAddress,      192.0.2.7,           admin.serverAddress",
        "metricsProvider.httpHost, 192.0.2.7,           metricsProvider.httpHost",
        "server.1,                 192.0.2.7:2888:3888, quorumListenOnAllIPs"
    })
    void theLogNamesTheAddressAndTheKeyAndBlamesNoOtherProcess(String key, String value, String remedy)
            throws IOException {
        ServerSetup setup = ServerSetup.of(Installation.underTest(), directory)
                .adminServer(0)
                .config(
                        "metricsProvider.className",
                        "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider")
                .config("metricsProvider.httpHost", "127.0.0.1")
                .config("metricsProvider.httpPort", "0")
                .config("standaloneEnabled", Boolean.toString(!key.equals("server.1")))
                .config("server.1", "127.0.0.1:" + FreePorts.one() + ":" + FreePorts.one())
                .config(key, value)
                .myid(1);
        try (ServerProcess server = setup.prepared()) {
            server.begin();
            eventually(
                    Duration.ofSeconds(60),
                    () -> assertThat(server.log())
                            .containsPattern("(WARN|ERROR) .*192.0.2.7 is not an address of this machine.*" + remedy));
            assertThat(server.log()).doesNotContain("in use", "uses the port");
        }
    }
}
