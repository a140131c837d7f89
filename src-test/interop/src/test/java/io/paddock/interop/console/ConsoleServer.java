package io.paddock.interop.console;

import io.paddock.testing.TestServer;
import io.paddock.testing.TestSetup;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.RawClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;

/** A server in this process, with its console. Owned by the test that closes it. */
final class ConsoleServer implements AutoCloseable {

    private final TestServer server;
    private final int port = FreePorts.one();

    /** @param lines more of them for {@code zoo.cfg} */
    ConsoleServer(String... lines) {
        TestSetup setup = new TestSetup()
                .realTime()
                .set("admin.enableServer", "true")
                .set("admin.serverPort", Integer.toString(port));
        String.join("\n", lines).lines().map(line -> line.split("=", 2)).forEach(pair -> setup.set(pair[0], pair[1]));
        server = TestServer.start(setup);
        Eventually.eventually(Duration.ofSeconds(20), () -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    }

    int port() {
        return port;
    }

    String url() {
        return "http://127.0.0.1:" + port + "/console/";
    }

    String connectString() {
        return server.connectString();
    }

    RawClient client() throws IOException {
        return RawClient.session(server.port());
    }

    @Override
    public void close() {
        server.close();
    }
}
