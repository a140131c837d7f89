package io.paddock.server.clientport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.paddock.server.auth.ClientSaslService;
import io.paddock.server.auth.CustomProviders;
import io.paddock.server.session.SilentMeter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses real sockets, because the transport decides how many connections one event-loop iteration accepts. */
@Timeout(30)
class AcceptBurstTest {

    private static final int CLIENTS = 100;

    private final List<Socket> clients = new ArrayList<>();
    private final CompletableFuture<Void> loopIsBusy = new CompletableFuture<>();
    private final CompletableFuture<Void> allHaveDialled = new CompletableFuture<>();
    private final CompletableFuture<Integer> acceptedInATurn = new CompletableFuture<>();
    private final ClientPort port = new ClientPort(
            PortOptions.unlimited(1_000, 60_000, CLIENTS + 1, 1, false),
            SilentMeter::new,
            new ClientPortBench.Words(),
            ClientSaslService.NONE,
            CustomProviders.NONE,
            1_000,
            this::onAccepted,
            acceptedInATurn::completeExceptionally);

    /** Owned by the loop. */
    private int accepted;

    @Test
    void oneEventLoopIterationAcceptsManyQueuedConnections() throws Exception {
        InetSocketAddress address = bindAndKeepBusy();
        while (clients.size() < CLIENTS) {
            clients.add(new Socket(address.getAddress(), address.getPort()));
        }
        allHaveDialled.complete(null);

        // The system may still be at the handshakes of the last ones.
        assertThat(acceptedInATurn.get()).isGreaterThan(CLIENTS / 2);
    }

    @Test
    void queuedConnectionsThatAreAlreadyClosedDoNotBlockANewClient() throws Exception {
        port.tune(60, 1_000, shard -> {});
        InetSocketAddress address = bindAndKeepBusy();
        for (int i = 0; i < CLIENTS; i++) {
            new Socket(address.getAddress(), address.getPort()).close();
        }
        try (Socket last = new Socket(address.getAddress(), address.getPort())) {
            last.getOutputStream().write("ruok".getBytes(StandardCharsets.US_ASCII));
            allHaveDialled.complete(null);
            assertThat(last.getInputStream()).hasContent("imok");
        }
    }

    private InetSocketAddress bindAndKeepBusy() throws IOException {
        InetSocketAddress address = port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null);
        port.serve(meter -> {
            loopIsBusy.complete(null);
            allHaveDialled.join();
            return null;
        });
        loopIsBusy.join();
        return address;
    }

    private void onAccepted(Channel channel) {
        accepted++;
        channel.eventLoop().execute(() -> acceptedInATurn.complete(accepted));
    }

    @AfterEach
    void close() throws IOException, InterruptedException {
        allHaveDialled.complete(null);
        port.close();
        for (Socket client : clients) {
            client.close();
        }
    }
}
