package io.paddock.server.command.servers;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.admin.Version;
import io.paddock.server.command.local.ScriptStatus;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.remote.Member;
import io.paddock.server.runtime.scripts.ConfigQuery;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tools ask a server that is changing its role. A listener plays the server. */
class RoleChangeTest {

    private static final String CLOSE = "";
    private static final String RESET = "reset";
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests\n";
    private static final String SRVR = "Zookeeper version: 3.9.5-" + Version.revision() + "\nMode: leader\n";
    private static final String PEER = "Epoch: 7\nId: 1\nMembership: server.1=127.0.0.1:1:2:participant\n";

    private final Terminal terminal = new Terminal(System.out, System.err, Map.of());
    private final ServerOptions options = new ServerOptions();
    private ServerSocket listener;

    @AfterEach
    void close() throws IOException {
        listener.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {CLOSE, RESET})
    void aSearchRepeatsACommandThatLostItsConnection(String loss) throws Exception {
        respond(loss, SRVR, loss, PEER);
        assertThat(options.members(terminal).ensemble().voters()).containsExactly(1L);
    }

    @Test
    void theScriptRepeatsACommandThatLostItsConnection() throws Exception {
        respond(CLOSE, SRVR, RESET, PEER, "Tree: 0 bytes\n");
        ScriptStatus status =
                ScriptStatus.ask(new ConfigQuery("clientPortAddress=127.0.0.1\nclientPort=" + listener.getLocalPort()));
        assertThat(status.result()).isEqualTo("Mode: leader");
        assertThat(status.details()).containsExactly("Epoch: 7");
    }

    @Test
    void aCommandIsRepeatedOnlyOnce() throws Exception {
        respond(CLOSE, CLOSE, SRVR, PEER);
        assertThat(options.membersAfterElection(terminal).list())
                .singleElement()
                .returns(false, Member::isRunning);
    }

    @Test
    void aCommandThatNeedsAQuorumWaitsForTheElection() throws Exception {
        respond(NOT_SERVING, NOT_SERVING, SRVR, PEER);
        assertThat(options.membersAfterElection(terminal).ensemble().voters()).containsExactly(1L);
    }

    /** Each connection gets the next response. */
    private void respond(String... responses) throws IOException {
        listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        options.server = "127.0.0.1:" + listener.getLocalPort();
        new Thread(() -> serve(responses), "listener").start();
    }

    private void serve(String... responses) {
        for (String response : responses) {
            try (Socket socket = listener.accept()) {
                socket.getInputStream().skipNBytes(4);
                if (response.equals(RESET)) {
                    socket.setSoLinger(true, 0);
                } else {
                    socket.getOutputStream().write(response.getBytes(US_ASCII));
                }
            } catch (IOException closedByTheTest) {
                return;
            }
        }
    }
}
