package io.paddock.testsupport.network;

import java.io.IOException;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/**
 * One direction of a connection over a {@link PeerRelay}. One thread reads the sender's bytes, and another delivers them
 * after the delay.
 */
final class Direction {
    private static final int PIECE_BYTES = 64 << 10;

    /** Blocks until bytes that were sent at that time may arrive. The end of the stream counts as 0 bytes. */
    @FunctionalInterface
    interface Delay {
        void await(long sentNanos, int bytes) throws IOException;
    }

    /** The bytes of one read. An empty array marks the end of the stream. */
    private static final class Piece {
        private final byte[] bytes;
        private final long sentNanos = System.nanoTime();

        Piece(byte[] bytes) {
            this.bytes = bytes;
        }
    }

    private final BlockingQueue<Piece> onTheWay = new LinkedBlockingQueue<>();
    private final Semaphore window;
    private final int pieceBytes;
    private final Delay delay;

    /** Stops reading from the sender while {@code windowBytes} are in flight. */
    Direction(Delay delay, int windowBytes) {
        this.window = new Semaphore(windowBytes);
        this.pieceBytes = Math.min(PIECE_BYTES, windowBytes);
        this.delay = delay;
    }

    /** Call before {@link #takeFrom}, for the side that has opened the connection. */
    void takeGreetingFrom(Socket sender) {
        try {
            send(ElectionGreeting.readWithoutAddress(sender.getInputStream()));
        } catch (IOException ended) {
            // The next read finds the end of the stream too.
        }
    }

    private void send(byte[] bytes) {
        window.acquireUninterruptibly(bytes.length);
        onTheWay.add(new Piece(bytes));
    }

    /** Until that socket ends. */
    void takeFrom(Socket sender) {
        byte[] buffer = new byte[pieceBytes];
        try {
            for (int count = sender.getInputStream().read(buffer);
                    count > 0;
                    count = sender.getInputStream().read(buffer)) {
                send(Arrays.copyOf(buffer, count));
            }
        } catch (IOException reset) {
            // An end like any other.
        }
        onTheWay.add(new Piece(new byte[0]));
    }

    /** Until the end has arrived, which closes that socket. What it does not take any more is dropped. */
    void handTo(Socket receiver) throws InterruptedException, IOException {
        try (receiver) {
            receiver.setTcpNoDelay(true);
            while (true) {
                Piece piece = onTheWay.take();
                delay.await(piece.sentNanos, piece.bytes.length);
                if (piece.bytes.length == 0) {
                    return;
                }
                tryWrite(piece, receiver);
                window.release(piece.bytes.length);
            }
        }
    }

    private static void tryWrite(Piece piece, Socket receiver) {
        try {
            receiver.getOutputStream().write(piece.bytes);
        } catch (IOException gone) {
            // The other direction tells the sender.
        }
    }
}
