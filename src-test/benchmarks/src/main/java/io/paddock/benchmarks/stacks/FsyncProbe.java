package io.paddock.benchmarks.stacks;

import io.paddock.benchmarks.Options;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Measures the least time for a durable write: a round trip to another process, whose only thread appends a record to a preallocated file
 * and calls fdatasync. Owned by the main thread.
 */
final class FsyncProbe implements AutoCloseable {

    private static final int WRITES = 200;
    private static final int WARM_UP_ROUNDS = 25;
    private static final int CONNECT_MS_MAX = 60_000;

    /** About the size of a logged setData with 100 bytes. */
    private static final int RECORD_BYTES = 200;

    /** As in Paddock's log. */
    private static final int PREALLOCATION_STEP_BYTES = 256 << 10;

    private final Process writer;
    private final Socket socket;

    /** The file is in the servers' directory, and so on their disk. */
    FsyncProbe(Options options) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listener.setSoTimeout(CONNECT_MS_MAX);
            writer = new ProcessBuilder(
                            options.javaHomes().get(0).resolve("bin/java").toString(),
                            "-cp",
                            System.getProperty("java.class.path"),
                            FsyncProbe.class.getName(),
                            options.directory().toString(),
                            Integer.toString(listener.getLocalPort()))
                    .inheritIO()
                    .start();
            socket = listener.accept();
        }
        socket.setTcpNoDelay(true);
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            runRound();
        }
    }

    /** Returns the writes per second. Like the rate of a row, the result includes the slow fsyncs. */
    double runRound() throws IOException {
        byte[] record = new byte[RECORD_BYTES];
        long start = System.nanoTime();
        for (int i = 0; i < WRITES; i++) {
            socket.getOutputStream().write(record);
            socket.getInputStream().skipNBytes(1);
        }
        return WRITES * 1e9 / (System.nanoTime() - start);
    }

    @Override
    public void close() throws IOException {
        socket.close();
        writer.onExit().join();
    }

    /** The writing process. It exits when its connection closes. The arguments are the directory and the port. */
    public static void main(String[] args) throws IOException {
        Path file = Files.createTempFile(Path.of(args[0]), "fsync", null);
        try (FileChannel log = FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
                Socket client = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(args[1]))) {
            client.setTcpNoDelay(true);
            InputStream in = client.getInputStream();
            ByteBuffer zeros = ByteBuffer.allocateDirect(PREALLOCATION_STEP_BYTES);
            byte[] record = new byte[RECORD_BYTES];
            long preallocated = 0;
            for (long written = 0; in.readNBytes(record, 0, RECORD_BYTES) > 0; written += RECORD_BYTES) {
                if (written + RECORD_BYTES > preallocated) {
                    preallocated += log.write(zeros.clear(), preallocated);
                }
                log.write(ByteBuffer.wrap(record), written);
                log.force(false);
                client.getOutputStream().write(1);
            }
        }
    }
}
