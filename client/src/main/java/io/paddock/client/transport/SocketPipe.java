package io.paddock.client.transport;

import io.paddock.common.DaemonThreads;
import io.paddock.common.wire.WireOutput;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/**
 * A blocking socket with a reader thread and a writer thread. The I/O thread never blocks on the server, so it can
 * detect a timeout.
 *
 * <p>Owned by the I/O thread. The reader and the writer access only final fields.
 */
final class SocketPipe implements Pipe {

    private static final int READ_BYTES = 64 << 10;

    private final Executor ioThread;
    private final FrameChannel frames;
    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final ExecutorService writer;
    private final DaemonThreads threads;

    /** Released when the reader thread may reuse its single buffer. */
    private final Semaphore nextRead = new Semaphore(0);

    private long unsentBytes;
    private boolean writable = true;

    SocketPipe(Executor ioThread, FrameChannel frames, DaemonThreads threads) {
        this.ioThread = ioThread;
        this.frames = frames;
        this.threads = threads;
        this.writer = Executors.newSingleThreadExecutor(threads.named("paddock-client-write"));
    }

    @Override
    public void connect(InetSocketAddress address) {
        threads.named("paddock-client-read").newThread(() -> read(address)).start();
    }

    private void read(InetSocketAddress address) {
        try {
            socket.setTcpNoDelay(true);
            socket.connect(address);
            runOnIoThread(frames::onActive);
            InputStream in = socket.getInputStream();
            byte[] bytes = new byte[READ_BYTES];
            for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                ByteBuffer arrived = ByteBuffer.wrap(bytes, 0, count);
                runOnIoThread(() -> onRead(arrived));
                nextRead.acquireUninterruptibly();
            }
            runOnIoThread(frames::onEnd);
        } catch (IOException e) {
            runOnIoThread(() -> fail(e));
        }
    }

    private void onRead(ByteBuffer arrived) {
        frames.onBytes(arrived);
        frames.onBurstEnd();
        nextRead.release();
    }

    @Override
    public void send(WireOutput output) {
        byte[] bytes = Arrays.copyOf(output.array(), output.size());
        output.clear();
        unsentBytes += bytes.length;
        writable &= unsentBytes <= FrameChannel.UNSENT_BYTES_HIGH;
        if (!writer.isShutdown()) {
            writer.execute(() -> write(bytes));
        }
    }

    private void write(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            runOnIoThread(() -> onWritten(bytes.length));
        } catch (IOException e) {
            runOnIoThread(() -> fail(e));
        }
    }

    private void onWritten(int bytes) {
        unsentBytes -= bytes;
        if (!writable && unsentBytes < FrameChannel.UNSENT_BYTES_LOW) {
            writable = true;
            frames.onWritable();
        }
    }

    @Override
    public boolean isWritable() {
        return writable;
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return (InetSocketAddress) socket.getRemoteSocketAddress();
    }

    private void runOnIoThread(Runnable task) {
        try {
            ioThread.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException | Error e) {
                    fail(e); // Otherwise the executor would swallow it and the connection would hang.
                }
            });
        } catch (RejectedExecutionException ended) {
            close();
        }
    }

    private void fail(Throwable cause) {
        frames.close(cause.getMessage() == null ? cause.toString() : cause.getMessage());
    }

    /** May be called from any thread. */
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is unusable either way.
        }
        writer.shutdown();
        nextRead.release();
    }
}
