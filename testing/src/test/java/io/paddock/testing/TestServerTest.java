package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.NewNode;
import io.paddock.client.SessionState;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestServerTest {

    private static final int STARTS = 50;

    private final Clients clients = new Clients();

    @AfterEach
    void closeClients() {
        clients.close();
    }

    @Test
    void aServerServesWhenStartReturnsAndKeepsNoDataAfterClose() throws Exception {
        try (TestServer server = TestServer.start()) {
            Clients.One client = clients.connect(server.connectString());
            client.now().create(NewNode.persistent("/a").data("b"));
            assertThat(client.now().getData("/a").text()).isEqualTo("b");
        }
        try (TestServer next = TestServer.start()) {
            assertThat(clients.connect(next.connectString()).now().exists("/a")).isEmpty();
        }
    }

    @Test
    void dataAreKeptInTheFolderThatATestNames(@TempDir Path folder) throws Exception {
        TestSetup setup = new TestSetup().directory(folder);
        try (TestServer server = TestServer.start(setup)) {
            clients.connect(server.connectString()).now().create(NewNode.persistent("/a"));
        }
        assertThat(folder.resolve("version-2")).isDirectoryContaining("glob:**/log.*");
        try (TestServer next = TestServer.start(setup)) {
            assertThat(clients.connect(next.connectString()).now().exists("/a")).isPresent();
        }
    }

    @Test
    void manyStartsLeaveNoThreadPortOrFile() throws Exception {
        TestServer.start().close(); // Whatever the process needs once.
        Set<String> before = threads();
        Set<Path> files = temporaryFolders();
        for (int i = 0; i < STARTS; i++) {
            TestServer server = TestServer.start();
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
                assertThat(client.isConnected()).isTrue();
            }
            server.close();
            assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), server.port()).close())
                    .isInstanceOf(ConnectException.class);
        }
        Set<String> left = threads();
        for (int tries = 0; tries < 10_000 && !before.containsAll(left); tries++) {
            LockSupport.parkNanos(1_000_000); // A thread that has done its last work is still there for a moment.
            left = threads();
        }
        left.removeAll(before);
        assertThat(left).isEmpty();
        TestEnsemble.of(3).close(); // Only the members of an ensemble need temporary folders.
        // Other JVMs share the temporary directory, and have such folders for a moment.
        Set<Path> added = new TreeSet<>(temporaryFolders());
        added.removeAll(files);
        for (int tries = 0; tries < 10_000 && !added.isEmpty(); tries++) {
            LockSupport.parkNanos(1_000_000);
            added.removeIf(Files::notExists);
        }
        assertThat(added).isEmpty();
    }

    private static Set<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("paddock-") && !name.startsWith("paddock-client-callback"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<Path> temporaryFolders() throws IOException {
        try (var entries = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            return entries.filter(path -> path.getFileName().toString().startsWith("paddock-member"))
                    .collect(Collectors.toSet());
        }
    }

    @Test
    void allSetupErrorsAreReportedTogether() {
        TestSetup wrong = new TestSetup().set("tickTime", "soon").set("initLimit", "never");
        assertThatThrownBy(() -> TestServer.start(wrong))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("tickTime=soon; expected a whole number")
                .hasMessageContaining("initLimit=never");
    }

    @Test
    void aKilledServerRestartsOnItsPortWithAllAcknowledgedWrites() throws Exception {
        try (TestServer server = TestServer.start()) {
            Clients.One client = clients.connect(server.connectString());
            client.now().create(NewNode.persistent("/a"));
            client.now().create(NewNode.ephemeral("/mine"));
            server.kill();
            client.await(SessionState.CONNECTING);
            server.startAgain();
            client.await(SessionState.CONNECTED);
            assertThat(client.now().exists("/a")).isPresent();
            assertThat(client.now().exists("/mine")).isPresent();
        }
    }

    @Test
    void concurrentServersShareNoData() throws Exception {
        try (TestServer one = TestServer.start();
                TestServer other = TestServer.start()) {
            clients.connect(one.connectString()).now().create(NewNode.persistent("/a"));
            assertThat(clients.connect(other.connectString()).now().exists("/a"))
                    .isEmpty();
        }
    }
}
