package io.paddock.benchmarks.load;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Many sessions with a persistent watch on one znode. A writer changes the znode, and makes the next change when every session has its
 * notification. Owned by one thread.
 */
public final class Watchers {
    private static final long SILENCE_MS_MAX = 30_000;

    /** The leader needs one fsync to open or close this many sessions. The listen queue of a server also has space for them. */
    private static final int BATCH = 40;

    private final List<FrameSocket> sessions = new ArrayList<>();
    private final List<SocketChannel> sockets = new ArrayList<>();

    private Watchers() {}

    /** An operation of the result is one change with all its notifications. */
    public static LoadResult run(Target target, String path, int count, long nanos) throws IOException {
        Watchers watchers = new Watchers();
        try (FrameSocket writer = FrameSocket.withSession(target.port())) {
            while (watchers.sessions.size() < count) {
                watchers.open(target, path, Math.min(BATCH, count - watchers.sessions.size()));
            }
            LoadResult result = watchers.change(writer, Frames.setData(path, new byte[100]), nanos);
            for (SocketChannel socket : watchers.sockets) {
                socket.configureBlocking(true);
            }
            askAll(watchers.sessions, Frames.closeSession());
            writer.ask(Frames.closeSession());
            return result;
        } finally {
            for (SocketChannel socket : watchers.sockets) {
                socket.close();
            }
        }
    }

    private void open(Target target, String path, int count) throws IOException {
        List<FrameSocket> batch = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sockets.add(target.connect());
            batch.add(new FrameSocket(sockets.getLast()));
        }
        sessions.addAll(batch);
        askAll(batch, Frames.connect(FrameSocket.SESSION_TIMEOUT_MS));
        for (byte[] reply : askAll(batch, Frames.addPersistentWatch(path))) {
            FrameSocket.requireSuccess(reply);
        }
    }

    private static List<byte[]> askAll(List<FrameSocket> batch, byte[] frame) throws IOException {
        for (FrameSocket session : batch) {
            session.send(frame);
        }
        List<byte[]> replies = new ArrayList<>();
        for (FrameSocket session : batch) {
            replies.add(session.receive());
        }
        return replies;
    }

    private LoadResult change(FrameSocket writer, byte[] write, long nanos) throws IOException {
        Histogram times = new Histogram(3);
        try (Selector selector = Selector.open()) {
            for (int i = 0; i < sockets.size(); i++) {
                sockets.get(i).configureBlocking(false).register(selector, SelectionKey.OP_READ, sessions.get(i));
            }
            long startCpu = LoadResult.threadCpuNanos();
            long start = System.nanoTime();
            long now = start;
            while (now - start < nanos) {
                long sent = now;
                writer.send(write);
                awaitNotifications(selector);
                FrameSocket.requireSuccess(writer.receive());
                now = System.nanoTime();
                times.recordValue(now - sent);
            }
            return new LoadResult(
                    times.getTotalCount(), now - start, LoadResult.threadCpuNanos() - startCpu, new Histogram[] {times
                    });
        }
    }

    private void awaitNotifications(Selector selector) throws IOException {
        int missing = sessions.size();
        while (missing > 0) {
            if (selector.select(SILENCE_MS_MAX) == 0) {
                throw new IOException(missing + " sessions got no notification for " + SILENCE_MS_MAX + " ms");
            }
            for (SelectionKey key : selector.selectedKeys()) {
                missing -= ((FrameSocket) key.attachment()).receive() == null ? 0 : 1;
            }
            selector.selectedKeys().clear();
        }
    }
}
