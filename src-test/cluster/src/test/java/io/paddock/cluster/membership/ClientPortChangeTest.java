package io.paddock.cluster.membership;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.Reconfiguration;
import io.paddock.client.Tls;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestAuthority;
import io.paddock.testsupport.TestEnsemble;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running server changes its client ports when a reconfig changes its {@code server.N} line. */
@Tag("long")
class ClientPortChangeTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String AT = ";127.0.0.1:";

    @TempDir
    private Path directory;

    @Test
    void clientPortsOpenSwapAndCloseAtomicallyAndConnectedClientsStay() throws Exception {
        TestAuthority authority = TestAuthority.in(directory.resolve("stores"));
        Path own = authority.keyStore("own.pem", TestAuthority.localhost("CN=server"));
        Path trusted = authority.trustStore("trusted.pem");
        Tls tls = Tls.trusting(trusted, "").showing(own, "");
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                List.of(Installation.paddock(), Installation.paddock()),
                0,
                setup -> setup.reconfigurable()
                        .config("ssl.keyStore.location", own.toString())
                        .config("ssl.trustStore.location", trusted.toString())
                        .keepConfiguration())) {
            ensemble.start(LIMIT);
            long sid = ensemble.leader();
            String line = ensemble.memberLine(sid, "participant").replaceFirst(";.*", "");
            int one = FreePorts.one();
            int two = FreePorts.one();
            try (Client operator = Client.open(ensemble.server(sid).connectString());
                    ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                change(operator, line + AT + one + AT + two);
                expectServed(one, null);
                expectServed(two, tls);

                change(operator, line + AT + two + AT + one);
                expectServed(two, null);
                expectServed(one, tls);

                change(operator, line + AT + taken.getLocalPort() + AT + two);
                ensemble.server(sid).awaitLog(LIMIT, taken.getLocalPort() + " of the new ensemble configuration");
                expectServed(two, null);
                expectServed(one, tls);

                change(operator, line + ";" + AT + one);
                expectClosed(two);
                expectServed(one, tls);

                change(operator, line + AT + two);
                expectClosed(one);
                expectServed(two, null);
            }
        }
    }

    private static void change(Client operator, String line) throws InterruptedException {
        operator.blocking().reconfig(Reconfiguration.incremental(List.of(line), List.of()));
    }

    private static void expectServed(int port, Tls tls) throws Exception {
        ClientBuilder builder = Client.builder("127.0.0.1:" + port);
        try (Client client = (tls == null ? builder : builder.tls(tls)).open()) {
            assertThat(client.blocking().exists("/")).isPresent();
        }
    }

    private static void expectClosed(int port) {
        eventually(
                LIMIT,
                () -> assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                        .isInstanceOf(ConnectException.class));
    }
}
