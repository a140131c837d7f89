package io.paddock.cluster.versions;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * Stands between a learner and a leader's quorum port, and changes the byte after each {@link #MARK} that the leader sends. The learner's tree
 * then differs from the leader's, as after a bug. Its threads end with their sockets.
 */
final class AlteringRelay implements AutoCloseable {

    /** Its first letter occurs in it only once. */
    static final String MARK = "#planted:";

    private final ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final int leaderPort;

    AlteringRelay(int leaderPort) throws IOException {
        this.leaderPort = leaderPort;
        new Thread(this::accept, "altering-relay").start();
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket learner = listener.accept();
                Socket leader = new Socket(InetAddress.getLoopbackAddress(), leaderPort);
                leader.setTcpNoDelay(true);
                learner.setTcpNoDelay(true);
                new Thread(() -> relay(learner, leader, false), "relay-to-leader").start();
                new Thread(() -> relay(leader, learner, true), "relay-to-learner").start();
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private static void relay(Socket from, Socket to, boolean alters) {
        byte[] mark = MARK.getBytes(StandardCharsets.US_ASCII);
        byte[] bytes = new byte[8192];
        int matched = 0;
        try (InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream()) {
            for (int count = in.read(bytes); count > 0; count = in.read(bytes)) {
                for (int i = 0; alters && i < count; i++) {
                    if (matched == mark.length) {
                        bytes[i] ^= 1;
                        matched = 0;
                    } else {
                        matched = bytes[i] == mark[matched] ? matched + 1 : bytes[i] == mark[0] ? 1 : 0;
                    }
                }
                out.write(bytes, 0, count);
            }
        } catch (IOException closed) {
            // The other direction has closed both sockets.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
