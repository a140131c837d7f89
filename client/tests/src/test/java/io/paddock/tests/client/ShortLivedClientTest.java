package io.paddock.tests.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.ClientException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.NewNode;
import io.paddock.client.transport.ClientLoop;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import io.paddock.testsupport.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the socket handling of a client without Netty. */
@PaddockTest
@Timeout(120)
class ShortLivedClientTest {

    private static ClientBuilder builder(String servers) {
        return Client.builder(servers).shortLived();
    }

    @Test
    void dataLargerThanTheBuffersIsSentAndReceivedInOrder(TestServer server) {
        byte[] data = new byte[600_000];
        new Random(1).nextBytes(data);
        try (Client client = builder(server.connectString()).open()) {
            client.connected().join();
            server.fallSilent();
            var writes = IntStream.range(0, 30)
                    .mapToObj(i -> client.setData("/", data, -1))
                    .toList();
            var read = client.getData("/");
            server.speakAgain();

            assertThat(read.join().data()).isEqualTo(data);
            assertThat(writes.stream().map(write -> write.join().version()))
                    .isSorted()
                    .endsWith(30);
        }
    }

    @Test
    void theClientResumesItsSessionAndLeaksNoConnectionThread(TestServer server) {
        try (Client client = builder(server.connectString()).open()) {
            server.breakBeforeNextAnswer();
            assertThatThrownBy(() -> client.create(NewNode.ephemeral("/mine")).join())
                    .hasCauseInstanceOf(MayHaveHappenedException.class);

            assertThat(client.exists("/mine").join()).isPresent();
            assertThat(threads()).contains("paddock-client-read-1");
        }
        assertThat(server.sessions()).isEmpty();
        Eventually.eventually(
                ClientSuite.SOON,
                () -> assertThat(threads()).doesNotContain("paddock-client-read-1", "paddock-client-write-1"));
    }

    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream().map(Thread::getName).toList();
    }

    @Test
    void aRequestToAnUnresponsiveServerFails(TestServer server) {
        server.fallSilent();
        try (Client client = builder(server.connectString())
                .sessionTimeout(Duration.ofMillis(300))
                .open()) {
            assertThatThrownBy(() -> client.exists("/").join()).hasCauseInstanceOf(ClientException.class);
        }
    }

    @Test
    void anOptionThatNeedsNettyUsesNettyAndRejectsALightLoop(TestServer server) {
        ClientBuilder readOnly = builder(server.connectString()).allowReadOnly();
        try (Client client = readOnly.open();
                ClientLoop light = ClientLoop.openLight()) {
            assertThat(client.exists("/").join()).isPresent();
            assertThatThrownBy(() -> readOnly.loop(light).open()).hasMessageContaining("ClientLoop.open()");
        }
    }
}
