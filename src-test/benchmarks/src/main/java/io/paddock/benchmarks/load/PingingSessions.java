package io.paddock.benchmarks.load;

import com.sun.management.UnixOperatingSystemMXBean;
import io.paddock.common.protocol.ConnectResponse;
import io.paddock.common.wire.WireInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Thousands of sessions that only ping. A session that loses its server tries the next server, as client libraries do.
 * A separate thread runs the sessions. Only the creating thread calls the public methods.
 */
public final class PingingSessions implements AutoCloseable {
    /** New sessions on their way at a time, usually. Those that come back do not wait for each other. */
    private static final int OPENING_MAX = 40;

    private static final long LOOK_MS = 5;
    private static final long RETRY_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final long WAIT_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);
    private static final byte[] PING = Frames.ping();

    private final List<Target> targets;
    private final int size;
    private final int openingMax;
    private final long pingNanos;
    private final List<Member> members = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private final Selector selector = Selector.open();
    private final AtomicInteger answers = new AtomicInteger();
    private final AtomicInteger expired = new AtomicInteger();
    private final CompletableFuture<Void> running;
    private volatile boolean closed;

    public PingingSessions(List<Target> targets, int size, int pingMs) throws IOException {
        this(targets, size, pingMs, OPENING_MAX);
    }

    public PingingSessions(List<Target> targets, int size, int pingMs, int openingMax) throws IOException {
        this.openingMax = openingMax;
        this.targets = targets;
        this.size = size;
        this.pingNanos = TimeUnit.MILLISECONDS.toNanos(pingMs);
        this.running = CompletableFuture.runAsync(this::run, task -> new Thread(task, "benchmark-swarm").start());
    }

    /** Until so many connect requests have been answered since the start, with a session or with its expiry. */
    public void awaitAnswers(int count) throws IOException {
        long start = System.nanoTime();
        while (answers.get() < count) {
            if (running.isDone() || System.nanoTime() - start > WAIT_NANOS_MAX) {
                throw new IOException("only " + answers + " of " + count + " connect requests were answered");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
        }
    }

    /** Sessions that were gone when their client came back. */
    public int expired() {
        return expired.get();
    }

    private void run() {
        try (selector) {
            long nextLook = System.nanoTime();
            while (!closed) {
                while (members.size() < Math.min(size, answers.get() + openingMax)) {
                    Member member = new Member();
                    members.add(member);
                    member.onDue();
                }
                select();
                long now = System.nanoTime();
                if (now - nextLook >= 0) {
                    nextLook = now + TimeUnit.MILLISECONDS.toNanos(LOOK_MS);
                    for (Member member : members) {
                        if (!member.waits && now - member.dueNanos >= 0) {
                            member.onDue();
                        }
                    }
                }
            }
            for (Member member : members) {
                member.leave();
            }
            long start = System.nanoTime();
            while (!selector.keys().isEmpty() && System.nanoTime() - start < WAIT_NANOS_MAX) {
                select();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void select() throws IOException {
        selector.select(LOOK_MS);
        for (SelectionKey key : selector.selectedKeys()) {
            ((Member) key.attachment()).onReady(key);
        }
        selector.selectedKeys().clear();
    }

    /** Ends the sessions. */
    @Override
    public void close() {
        closed = true;
        running.join();
    }

    private final class Member {
        private int attempts = members.size();
        private long session;
        private byte[] password = new byte[16];

        /** Null between two connections. */
        private FrameSocket client;

        private boolean served;

        /** For the server, not for its time. */
        private boolean waits;

        private long dueNanos;

        void onDue() throws IOException {
            waits = true;
            try {
                if (served) {
                    client.send(PING);
                } else {
                    connect();
                }
            } catch (IOException broken) {
                disconnect();
            }
        }

        private void connect() throws IOException {
            SocketChannel socket = SocketChannel.open();
            client = new FrameSocket(socket);
            SelectionKey key = socket.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT, this);
            int port = targets.get(attempts++ % targets.size()).port();
            if (socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
                knock(key);
            }
        }

        private void knock(SelectionKey key) throws IOException {
            key.interestOps(SelectionKey.OP_READ);
            client.send(Frames.resume(FrameSocket.SESSION_TIMEOUT_MS, session, password));
        }

        void onReady(SelectionKey key) throws IOException {
            try {
                if (!key.isConnectable()) {
                    onFrame(client.receive());
                } else if (((SocketChannel) key.channel()).finishConnect()) {
                    knock(key);
                }
            } catch (IOException broken) {
                disconnect();
            }
        }

        private void onFrame(byte[] frame) throws IOException {
            if (frame == null) {
                return;
            }
            waits = false;
            dueNanos = System.nanoTime() + (served ? pingNanos : random.nextLong(pingNanos));
            if (!served) {
                ConnectResponse response = ConnectResponse.read(new WireInput(frame));
                served = true;
                session = response.sessionId();
                password = response.password();
                if (response.isRefusal()) {
                    expired.incrementAndGet();
                    disconnect();
                    waits = true; // For ever.
                }
                answers.incrementAndGet();
            }
        }

        private void disconnect() throws IOException {
            if (client != null) {
                client.close();
            }
            client = null;
            served = false;
            waits = false;
            dueNanos = System.nanoTime() + random.nextLong(RETRY_NANOS_MAX);
        }

        void leave() throws IOException {
            if (served) {
                try {
                    client.send(Frames.closeSession());
                } catch (IOException broken) {
                    disconnect();
                }
            } else {
                disconnect();
            }
        }
    }

    /** Returns 20,000, or fewer if the limit on open files leaves less than 200 for other uses. */
    public static int countMax() {
        long openFilesMax = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
        return (int) Math.min(20_000, openFilesMax - 200);
    }
}
