package io.paddock.testsupport.network;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * A relay in front of a server's client port. It measures the bytes of the requests that one connection had in flight together, and of their
 * responses. A request is in flight from its arrival here until its response is passed on, which lies within the time that the client waits for
 * it. So the result never exceeds the client's own count, whatever the timing.
 *
 * <p>Usable by any thread.
 */
public final class InFlightMeter implements AutoCloseable {

    private final int serverPort;
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    /** Guarded by this. */
    private long peakBytes;

    public InFlightMeter(int serverPort) throws IOException {
        this.serverPort = serverPort;
        start(this::accept);
    }

    public String connectString() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** Returns the most bytes that were in flight since the previous call. */
    public synchronized long takePeakBytes() {
        long peak = peakBytes;
        peakBytes = 0;
        return peak;
    }

    private synchronized void record(long bytes) {
        peakBytes = Math.max(peakBytes, bytes);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = keep(listener.accept());
                Socket server = keep(new Socket(InetAddress.getLoopbackAddress(), serverPort));
                Exchanges exchanges = new Exchanges();
                start(() -> relay(client, server, exchanges::onRequest));
                start(() -> relay(server, client, exchanges::onResponse));
            }
        } catch (IOException e) {
            // The meter is closed, or the server is gone.
        }
    }

    private Socket keep(Socket socket) throws IOException {
        sockets.add(socket);
        socket.setTcpNoDelay(true);
        return socket;
    }

    private static void relay(Socket from, Socket to, Consumer<ByteBuffer> counter) {
        try (from;
                to) {
            DataInputStream in = new DataInputStream(new BufferedInputStream(from.getInputStream()));
            for (boolean handshake = true; ; handshake = false) {
                int length = in.readInt();
                ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
                in.readFully(frame.array(), Integer.BYTES, length);
                if (!handshake && frame.getInt(Integer.BYTES) > 0) { // Pings and events have negative xids.
                    counter.accept(frame);
                }
                to.getOutputStream().write(frame.array());
            }
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "in-flight-meter");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    /** @param answeredBefore the bytes of all exchanges that were complete when this request arrived */
    private record Request(int bytes, long answeredBefore) {}

    /** The requests of one connection. A server responds in their order. */
    private final class Exchanges {

        private final Deque<Request> open = new ArrayDeque<>();
        private long answeredBytes;

        synchronized void onRequest(ByteBuffer frame) {
            open.add(new Request(frame.capacity(), answeredBytes));
        }

        synchronized void onResponse(ByteBuffer frame) {
            Request request = open.remove();
            answeredBytes += request.bytes + frame.capacity();
            record(answeredBytes - request.answeredBefore);
        }
    }
}
