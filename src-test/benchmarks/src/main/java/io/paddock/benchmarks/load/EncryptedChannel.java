package io.paddock.benchmarks.load;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;

/** A TLS socket that uses the JDK's engine directly. Owned by the thread of its loader. */
final class EncryptedChannel implements ByteChannel {

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** Several records: a read decrypts all that has come, so that nothing waits here while a selector does. */
    private static final int RECORDS = 3;

    private final SocketChannel socket;
    private final SSLEngine engine;
    private final ByteBuffer received;
    private final ByteBuffer sent;

    private EncryptedChannel(SocketChannel socket, SSLEngine engine) {
        this.socket = socket;
        this.engine = engine;
        int record = engine.getSession().getPacketBufferSize();
        received = ByteBuffer.allocate(RECORDS * record);
        sent = ByteBuffer.allocate(record);
    }

    /** After the handshake. The socket is blocking. */
    static EncryptedChannel over(SocketChannel socket, SSLEngine engine) throws IOException {
        EncryptedChannel channel = new EncryptedChannel(socket, engine);
        ByteBuffer early = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
        engine.beginHandshake();
        for (HandshakeStatus status = engine.getHandshakeStatus();
                status != HandshakeStatus.NOT_HANDSHAKING && status != HandshakeStatus.FINISHED;
                status = engine.getHandshakeStatus()) {
            switch (status) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> channel.write(NOTHING);
                default -> channel.unwrapOrRead(early);
            }
        }
        return channel;
    }

    private void unwrapOrRead(ByteBuffer early) throws IOException {
        received.flip();
        SSLEngineResult result = engine.unwrap(received, early);
        received.compact();
        if (result.getStatus() == Status.BUFFER_UNDERFLOW && socket.read(received) < 0) {
            throw new EOFException("the server ended the handshake");
        }
    }

    /** Reads the socket once. May have got nothing but a part of a record: 0. */
    @Override
    public int read(ByteBuffer to) throws IOException {
        if (socket.read(received) < 0) {
            return -1;
        }
        int before = to.position();
        received.flip();
        SSLEngineResult result;
        do {
            result = engine.unwrap(received, to);
        } while (result.getStatus() == Status.OK && received.hasRemaining());
        received.compact();
        if (result.getStatus() == Status.BUFFER_OVERFLOW) {
            throw new IOException("more has come than the buffer of a connection holds");
        }
        return result.getStatus() == Status.CLOSED ? -1 : to.position() - before;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int before = from.position();
        do {
            sent.clear();
            engine.wrap(from, sent);
            sent.flip();
            while (sent.hasRemaining()) {
                socket.write(sent);
            }
        } while (from.hasRemaining());
        return from.position() - before;
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
