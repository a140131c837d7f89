package io.paddock.benchmarks.load;

import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.wire.WireInput;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.HdrHistogram.Histogram;

/** Runs one {@link RecipeClient} per client for a given time. Each client has its own session. Owned by one thread. */
public final class RecipeLoad {
    private static final long SILENCE_MS_MAX = 30_000;

    private final List<Client> clients = new ArrayList<>();
    private final Histogram times = new Histogram(3);
    private long end;
    private long begun;

    private RecipeLoad() {}

    /**
     * An operation of the result is one way through a recipe.
     *
     * @param targets which get the clients in turn
     * @param dialogue of the client with that number
     */
    public static LoadResult run(List<Target> targets, int clients, IntFunction<RecipeClient> dialogue, long nanos)
            throws IOException {
        RecipeLoad all = new RecipeLoad();
        try {
            for (int i = 0; i < clients; i++) {
                all.connect(targets.get(i % targets.size()), dialogue.apply(i));
            }
            LoadResult result = all.talk(nanos);
            for (Client client : all.clients) {
                client.endSession();
            }
            return result;
        } finally {
            for (Client client : all.clients) {
                client.frames.close();
            }
        }
    }

    private void connect(Target target, RecipeClient dialogue) throws IOException {
        Client client = new Client(target.connect(), dialogue);
        clients.add(client);
        client.frames.send(Frames.connect(FrameSocket.SESSION_TIMEOUT_MS));
        client.frames.receive();
    }

    private LoadResult talk(long nanos) throws IOException {
        long startCpu = LoadResult.threadCpuNanos();
        long start = System.nanoTime();
        end = start + nanos;
        try (Selector selector = Selector.open()) {
            for (Client client : clients) {
                client.socket.configureBlocking(false).register(selector, SelectionKey.OP_READ, client);
                client.begin(System.nanoTime());
            }
            while (times.getTotalCount() < begun) {
                if (selector.select(SILENCE_MS_MAX) == 0) {
                    throw new IOException("no reply for " + SILENCE_MS_MAX + " ms");
                }
                for (SelectionKey key : selector.selectedKeys()) {
                    ((Client) key.attachment()).onReadable();
                }
                selector.selectedKeys().clear();
            }
        }
        return new LoadResult(
                begun, System.nanoTime() - start, LoadResult.threadCpuNanos() - startCpu, new Histogram[] {times});
    }

    private final class Client {
        private final SocketChannel socket;
        private final FrameSocket frames;
        private final RecipeClient dialogue;
        private long start;

        Client(SocketChannel socket, RecipeClient dialogue) {
            this.socket = socket;
            this.frames = new FrameSocket(socket);
            this.dialogue = dialogue;
        }

        void begin(long now) throws IOException {
            start = now;
            begun++;
            frames.send(dialogue.begin());
        }

        void onReadable() throws IOException {
            do {
                byte[] frame = frames.receive();
                if (frame != null) {
                    WireInput in = new WireInput(frame);
                    say(dialogue.next(ReplyHeader.read(in), in));
                }
            } while (frames.holdsMore());
        }

        @SuppressWarnings("ReferenceEquality") // It must be the same object.
        private void say(byte[] next) throws IOException {
            if (next == RecipeClient.DONE) {
                long now = System.nanoTime();
                times.recordValue(now - start);
                if (now - end < 0) {
                    begin(now);
                }
            } else if (next != null) {
                frames.send(next);
            }
        }

        void endSession() throws IOException {
            socket.configureBlocking(true);
            frames.ask(Frames.closeSession());
        }
    }
}
