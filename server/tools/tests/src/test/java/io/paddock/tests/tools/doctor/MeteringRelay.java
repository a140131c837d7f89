package io.paddock.tests.tools.doctor;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Relays a client port, and measures the requests and responses of sessions. Thread-safe. */
final class MeteringRelay implements AutoCloseable {

    private static final int PING_XID = -2;

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int serverPort;

    /** For each request or response in the order of arrival: the change of the bytes in flight. */
    private final List<Long> changes = new ArrayList<>();

    private long responseBytes;

    MeteringRelay(int serverPort) throws IOException {
        this.serverPort = serverPort;
        inBackground(() -> {
            while (true) {
                Socket client = listener.accept();
                inBackground(() -> relay(client));
            }
        });
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    synchronized long responseBytes() {
        return responseBytes;
    }

    /** A response counts from the moment of its request, because the server may build it at once. */
    synchronized long peakBytesInFlight() {
        long now = 0;
        long peak = 0;
        for (long change : changes) {
            now += change;
            peak = Math.max(peak, now);
        }
        return peak;
    }

    private void relay(Socket client) throws IOException {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            DataInputStream requests = new DataInputStream(client.getInputStream());
            int firstLength = requests.readInt();
            if (firstLength >>> 24 != 0) { // A four-letter command.
                server.getOutputStream()
                        .write(ByteBuffer.allocate(4).putInt(firstLength).array());
                server.getInputStream().transferTo(client.getOutputStream());
                return;
            }
            Deque<Integer> open = new ArrayDeque<>();
            inBackground(() -> {
                for (int length = firstLength; ; length = requests.readInt()) {
                    byte[] frame = frame(requests, length);
                    onRequest(frame, open);
                    server.getOutputStream().write(frame);
                }
            });
            DataInputStream responses = new DataInputStream(server.getInputStream());
            while (true) {
                byte[] frame = frame(responses, responses.readInt());
                onResponse(frame, open);
                client.getOutputStream().write(frame);
            }
        }
    }

    private synchronized void onRequest(byte[] frame, Deque<Integer> open) {
        if (!isPing(frame)) {
            open.add(changes.size());
            changes.add((long) frame.length);
        }
    }

    private synchronized void onResponse(byte[] frame, Deque<Integer> open) {
        if (!isPing(frame)) {
            int request = open.remove();
            changes.set(request, changes.get(request) + frame.length);
            changes.add(-changes.get(request));
            responseBytes += frame.length;
        }
    }

    private static boolean isPing(byte[] frame) {
        return ByteBuffer.wrap(frame).getInt(4) == PING_XID;
    }

    private static byte[] frame(DataInputStream in, int length) throws IOException {
        byte[] frame = ByteBuffer.allocate(4 + length).putInt(length).array();
        in.readFully(frame, 4, length);
        return frame;
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void inBackground(Task task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException closed) {
                        // Each task runs until its socket closes.
                    }
                },
                "metering-relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
