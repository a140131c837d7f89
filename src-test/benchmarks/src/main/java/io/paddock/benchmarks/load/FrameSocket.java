package io.paddock.benchmarks.load;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/**
 * A plaintext connection for frames of any length. It needs little memory, so a benchmark can open tens of thousands.
 * Owned by one thread at a time.
 */
public final class FrameSocket implements AutoCloseable {
    static final int SESSION_TIMEOUT_MS = 30_000;
    private static final int ERR_AT = 12;

    private final SocketChannel socket;
    private ByteBuffer in = ByteBuffer.allocate(256);

    FrameSocket(SocketChannel socket) {
        this.socket = socket;
    }

    /** A blocking one, with a new session. */
    public static FrameSocket withSession(int port) throws IOException {
        FrameSocket client = new FrameSocket(Target.plain(port).connect());
        client.send(Frames.connect(SESSION_TIMEOUT_MS));
        client.receive();
        return client;
    }

    /** Sends a request and waits for its reply, which must be no error. */
    public void ask(byte[] frame) throws IOException {
        send(frame);
        requireSuccess(receive());
    }

    /** Sends a request so many times at once, with the xids from 1 on, and waits for no reply. */
    public void sendRepeatedly(byte[] frame, int times) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(frame.length * times);
        for (int i = 0; i < times; i++) {
            all.put(frame).putInt(i * frame.length + Frames.XID_AT, i + 1);
        }
        send(all.array());
    }

    static void requireSuccess(byte[] reply) throws IOException {
        int err = ByteBuffer.wrap(reply).getInt(ERR_AT);
        if (err != 0) {
            throw new IOException("a reply has the error " + err);
        }
    }

    void send(byte[] frame) throws IOException {
        ByteBuffer out = ByteBuffer.wrap(frame);
        while (out.hasRemaining()) {
            socket.write(out);
        }
    }

    /** The next frame without its length; null if the socket does not block and has not all of it yet. */
    byte[] receive() throws IOException {
        while (in.position() < wanted()) {
            if (in.capacity() < wanted()) {
                in = ByteBuffer.allocate(wanted()).put(in.flip());
            }
            int read = socket.read(in);
            if (read < 0) {
                throw new EOFException("the server closed the connection");
            } else if (read == 0) {
                return null;
            }
        }
        byte[] frame = new byte[in.flip().getInt()];
        in.get(frame).compact();
        return frame;
    }

    /** Whether another whole frame has been read from the socket, which then does not tell of it. */
    boolean holdsMore() {
        return in.position() >= wanted();
    }

    private int wanted() {
        return Integer.BYTES + (in.position() < Integer.BYTES ? 0 : in.getInt(0));
    }

    /** Leaves the session as it is. */
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
