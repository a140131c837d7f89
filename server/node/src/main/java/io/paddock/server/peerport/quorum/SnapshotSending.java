package io.paddock.server.peerport.quorum;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.peerport.transport.Sockets;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A SNAP packet and the stream behind it, or what their source sends instead, on their way out. A helper writes it and waits while the learner does not take more; the event
 * loop only passes on what has been written.
 */
final class SnapshotSending {

    private static final int CHUNK_BYTES = 64 << 10;
    /** Chunks that may be on their way. */
    private static final int CHUNKS_MAX = 16;

    static final int BYTES_UNDER_WAY_MAX = CHUNKS_MAX * CHUNK_BYTES;

    private static final long LOOK_MS = 50;

    private final Sockets sockets;
    private final Channel channel;
    private final long label;
    private final SnapshotSource source;
    /** Called on the loop when the socket has taken some. */
    private final Runnable moved;

    private final Semaphore room = new Semaphore(CHUNKS_MAX);
    /** Set by the loop, read by the helper. */
    private volatile boolean aborted;

    /** Who sets it has the source: a helper, or the end of a link that has waited for one in vain, which closes it. */
    private final AtomicBoolean taken = new AtomicBoolean();

    SnapshotSending(Sockets sockets, Channel channel, long label, SnapshotSource source, Runnable moved) {
        this.label = label;
        this.sockets = sockets;
        this.channel = channel;
        this.source = source;
        this.moved = moved;
    }

    /** @param done told on the loop, with null or with what went wrong; perhaps never if it is aborted */
    void start(CatchUpHelpers.Lane helpers, Consumer<String> done) {
        hand(helpers.logs(), () -> sendLog(helpers, done));
    }

    /** The step is carried out with the source taken, unless the link ends before. */
    private void hand(Executor helper, Runnable step) {
        try {
            helper.execute(() -> {
                if (!taken.getAndSet(true)) {
                    step.run();
                }
            });
        } catch (RejectedExecutionException closed) {
            abort();
        }
    }

    /** The link has ended. */
    void abort() {
        aborted = true;
        room.release(CHUNKS_MAX);
        if (!taken.getAndSet(true)) {
            source.close();
        }
    }

    private void sendLog(CatchUpHelpers.Lane helpers, Consumer<String> done) {
        Chunks out = new Chunks();
        String problem = null;
        boolean needsTree = false;
        try {
            out.holdUntilWritten(helpers.searches());
            needsTree = !aborted && !source.tryWriteInstead(out);
            out.flush();
        } catch (IOException | RuntimeException e) {
            problem = "the log cannot be sent: " + e.getMessage();
        } finally {
            out.discard();
            if (!needsTree) {
                source.close();
            }
        }
        if (!needsTree) {
            tell(done, problem);
            return;
        }
        taken.set(false);
        if (aborted) { // Perhaps while it was taken.
            abort();
        } else {
            hand(helpers.trees(), () -> sendTree(done));
        }
    }

    private void sendTree(Consumer<String> done) {
        Chunks out = new Chunks();
        String problem = null;
        try {
            WireOutput snap = new WireOutput();
            QuorumPacket.of(PacketType.SNAP, label).write(snap);
            out.write(snap.array(), 0, snap.size());
            out.flush();
            source.writeTo(out);
            out.flush();
        } catch (IOException | RuntimeException e) {
            problem = "the snapshot cannot be sent: " + e.getMessage();
        } finally {
            out.discard();
            source.close();
        }
        tell(done, problem);
    }

    private void tell(Consumer<String> done, String problem) {
        sockets.execute(() -> done.accept(problem));
    }

    /** Owned by the helper. */
    private final class Chunks extends OutputStream {
        private final byte[] one = new byte[1];
        private ByteBuf chunk;

        /** Null unless one of its permits is held. */
        private Semaphore held;

        void holdUntilWritten(Semaphore permits) throws IOException {
            acquire(permits);
            held = permits;
        }

        private void letGo() {
            if (held != null) {
                held.release();
                held = null;
            }
        }

        @Override
        public void write(int b) throws IOException {
            one[0] = (byte) b;
            write(one, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            int position = from;
            int left = length;
            while (left > 0) {
                if (chunk == null) {
                    begin();
                }
                int count = Math.min(left, chunk.writableBytes());
                chunk.writeBytes(bytes, position, count);
                position += count;
                left -= count;
                if (!chunk.isWritable()) {
                    flush();
                }
            }
        }

        private void begin() throws IOException {
            letGo();
            acquire(room);
            needLink();
            chunk = channel.alloc().ioBuffer(CHUNK_BYTES, CHUNK_BYTES);
        }

        private void acquire(Semaphore permits) throws IOException {
            try {
                while (!permits.tryAcquire(LOOK_MS, TimeUnit.MILLISECONDS)) {
                    needLink();
                    source.onWaiting();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("this server is shutting down", e);
            }
        }

        private void needLink() throws IOException {
            if (aborted) {
                throw new IOException("the connection is closed");
            }
        }

        @Override
        public void flush() throws IOException {
            ByteBuf full = chunk;
            chunk = null;
            if (full == null) {
                return;
            }
            if (!sockets.execute(() -> send(full))) {
                full.release();
                throw new IOException("this server is shutting down");
            }
            needLink();
        }

        /** What was written and not flushed. */
        void discard() {
            letGo();
            if (chunk != null) {
                chunk.release();
                chunk = null;
            }
        }

        private void send(ByteBuf full) {
            channel.writeAndFlush(full).addListener(written -> {
                room.release();
                if (written.isSuccess()) {
                    moved.run();
                }
            });
        }
    }
}
