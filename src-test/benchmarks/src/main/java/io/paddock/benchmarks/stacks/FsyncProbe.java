package io.paddock.benchmarks.stacks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;

/** Measures the least time for a durable write: a round trip to a thread that only overwrites one block and calls fdatasync. */
final class FsyncProbe {

    private static final int WRITES = 200;
    private static final int BLOCK_BYTES = 4096;

    private FsyncProbe() {}

    static double medianSeconds(Path directory) throws Exception {
        long[] nanos = new long[WRITES];
        Path file = Files.createTempFile(directory, "fsync", null);
        try (FileChannel log = FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
                ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(listener.getInetAddress(), listener.getLocalPort());
                Socket server = listener.accept()) {
            Fixture.inParallel(List.of(() -> serve(server, log), () -> {
                for (int i = 0; i < WRITES; i++) {
                    long start = System.nanoTime();
                    client.getOutputStream().write(1);
                    client.getInputStream().skipNBytes(1);
                    nanos[i] = System.nanoTime() - start;
                }
                client.shutdownOutput();
            }));
        }
        Arrays.sort(nanos);
        return nanos[WRITES / 2] / 1e9;
    }

    private static void serve(Socket socket, FileChannel log) throws IOException {
        ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES);
        while (socket.getInputStream().read() >= 0) {
            log.write(block.clear(), 0);
            log.force(false);
            socket.getOutputStream().write(1);
        }
    }
}
