package io.paddock.benchmarks.load;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Thousands of sessions that all send the same requests and receive the same responses and events. They count frames
 * without parsing them, so they read events as fast as a server can send them. Owned by the creating thread.
 */
public final class FrameCountingClients implements AutoCloseable {
    /** The longest that a server grants by default: nobody here sends pings. */
    private static final int SESSION_TIMEOUT_MS = 40_000;

    /** New sessions on their way at a time: fewer than the queue of any server's socket holds. */
    private static final int OPENING_MAX = 40;

    private static final long SILENCE_MS_MAX = 30_000;

    /** A full socket holds what its server needs longer for. */
    private static final long FULL_SOCKET_NANOS = 200_000;

    private final List<Listener> listeners = new ArrayList<>();
    private final Selector selector = Selector.open();
    private final ByteBuffer in = ByteBuffer.allocateDirect(256 << 10);

    /** Frames of all listeners that were expected and have not come; below 0 if some came sooner. */
    private long due;

    private FrameCountingClients() throws IOException {}

    public static FrameCountingClients of(int port, int size) throws IOException {
        FrameCountingClients audience = new FrameCountingClients();
        byte[] connect = Frames.connect(SESSION_TIMEOUT_MS);
        try {
            for (int i = 1; i <= size; i++) {
                audience.admit(Target.plain(port).connect()).send(ByteBuffer.wrap(connect));
                audience.due++;
                if (i % OPENING_MAX == 0 || i == size) {
                    audience.awaitFrames(0);
                }
            }
            return audience;
        } catch (IOException failed) {
            audience.close();
            throw failed;
        }
    }

    private Listener admit(SocketChannel socket) throws IOException {
        Listener listener = new Listener(socket);
        listeners.add(listener);
        socket.configureBlocking(false).register(selector, SelectionKey.OP_READ, listener);
        return listener;
    }

    /** Each sends that request, and gets its reply. */
    public void ask(byte[] frame) throws IOException {
        ask(frame, 1);
    }

    /** The same so many times, with no reply taken before all are sent. They have the xid 1, since servers limit no requests with 0. */
    public void ask(byte[] frame, int times) throws IOException {
        ByteBuffer out = ByteBuffer.allocateDirect(frame.length).put(frame).putInt(Frames.XID_AT, 1);
        for (int i = 0; i < times; i++) {
            for (Listener listener : listeners) {
                listener.send(out.clear());
            }
        }
        awaitFrames(times);
    }

    /** Each sends these frames as they are. */
    public void send(byte[] frames) throws IOException {
        for (Listener listener : listeners) {
            listener.send(ByteBuffer.wrap(frames));
        }
    }

    /** Until so many further frames for each have come. */
    public void awaitFrames(int each) throws IOException {
        due += (long) each * listeners.size();
        while (due > 0) {
            if (selector.select(SILENCE_MS_MAX) == 0) {
                throw new IOException(due + " frames have not come in " + SILENCE_MS_MAX + " ms");
            }
            for (SelectionKey key : selector.selectedKeys()) {
                ((Listener) key.attachment()).receive();
            }
            selector.selectedKeys().clear();
        }
    }

    @Override
    public void close() throws IOException {
        leave();
    }

    /** Ends the connections, and leaves the sessions as they are. */
    public void leave() throws IOException {
        try (selector) {
            for (Listener listener : listeners) {
                listener.socket.close();
            }
        }
    }

    private final class Listener {
        private final SocketChannel socket;

        /** Bytes of the length of the next frame that have come. */
        private int lengthBytes;

        /** That length so far; once it is whole, what is missing of the frame. */
        private int missing;

        Listener(SocketChannel socket) {
            this.socket = socket;
        }

        void send(ByteBuffer out) throws IOException {
            while (out.hasRemaining()) {
                if (socket.write(out) == 0) {
                    LockSupport.parkNanos(FULL_SOCKET_NANOS);
                }
            }
        }

        void receive() throws IOException {
            if (socket.read(in.clear()) < 0) {
                throw new EOFException("the server closed a connection of the audience");
            }
            in.flip();
            while (in.hasRemaining()) {
                if (lengthBytes < Integer.BYTES) {
                    missing = missing << Byte.SIZE | Byte.toUnsignedInt(in.get());
                    lengthBytes++;
                } else {
                    skip(Math.min(missing, in.remaining()));
                }
            }
        }

        private void skip(int bytes) {
            in.position(in.position() + bytes);
            missing -= bytes;
            if (missing == 0) {
                lengthBytes = 0;
                due--;
            }
        }
    }
}
