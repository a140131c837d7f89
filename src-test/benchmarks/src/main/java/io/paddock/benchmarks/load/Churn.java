package io.paddock.benchmarks.load;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.HdrHistogram.Histogram;

/**
 * Short-lived sessions: a client connects, creates an ephemeral znode and closes its session, and then a new client
 * replaces it. Owned by one thread.
 */
public final class Churn {
    private static final long SILENCE_MS_MAX = 30_000;

    private final Target target;
    private final String folder;
    private final Selector selector;
    private final long end;
    private final Histogram lives = new Histogram(3);
    private long begun;

    private Churn(Target target, String folder, Selector selector, long end) {
        this.target = target;
        this.folder = folder;
        this.selector = selector;
        this.end = end;
    }

    /** An operation of the result is a whole life. */
    public static LoadResult run(Target target, String folder, int clients, long nanos) throws IOException {
        long startCpu = LoadResult.threadCpuNanos();
        long start = System.nanoTime();
        try (Selector selector = Selector.open()) {
            Churn churn = new Churn(target, folder, selector, start + nanos);
            churn.run(clients);
            return new LoadResult(
                    churn.begun, System.nanoTime() - start, LoadResult.threadCpuNanos() - startCpu, new Histogram[] {
                        churn.lives
                    });
        }
    }

    private void run(int clients) throws IOException {
        for (int i = 0; i < clients; i++) {
            new ChurnSession().begin();
        }
        while (lives.getTotalCount() < begun) {
            if (selector.select(SILENCE_MS_MAX) == 0) {
                throw new IOException("no reply for " + SILENCE_MS_MAX + " ms");
            }
            for (SelectionKey key : selector.selectedKeys()) {
                ((ChurnSession) key.attachment()).onReadable();
            }
            selector.selectedKeys().clear();
        }
    }

    private final class ChurnSession {
        private final long start = System.nanoTime();
        private final long number = begun++;
        private SocketChannel socket;
        private FrameSocket client;
        private int replies;

        void begin() throws IOException {
            socket = target.connect();
            socket.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
            client = new FrameSocket(socket);
            client.send(Frames.connect(FrameSocket.SESSION_TIMEOUT_MS));
        }

        void onReadable() throws IOException {
            byte[] reply = client.receive();
            if (reply == null) {
                return;
            }
            switch (++replies) {
                case 1 -> client.send(Frames.createEphemeral(folder + "/life-" + number));
                case 2 -> {
                    FrameSocket.requireSuccess(reply);
                    client.send(Frames.closeSession());
                }
                default -> finish();
            }
        }

        private void finish() throws IOException {
            socket.setOption(StandardSocketOptions.SO_LINGER, 0); // Or the ports of this machine run out in TIME_WAIT.
            client.close();
            long now = System.nanoTime();
            lives.recordValue(now - start);
            if (now - end < 0) {
                new ChurnSession().begin();
            }
        }
    }
}
