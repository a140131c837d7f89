package io.paddock.benchmarks.floor;

import io.paddock.common.OpCode;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.zip.CRC32;

/**
 * The work that ZooKeeper's defaults require for a setData, in addition to logging: stores the value under its path,
 * adds it to a digest, and writes periodic snapshots. Validates nothing.
 *
 * <p>Owned by the event loop.
 */
final class Values implements State {

    private static final int BUFFER_BYTES = 256 << 10;

    // In a frame.
    private static final int TYPE_AT = 4;
    private static final int PATH_AT = 12;

    private final Path folder;
    private final Executor snapshots = Executors.newSingleThreadExecutor();
    private final Map<String, byte[]> values = new HashMap<>();
    private final CRC32 digest = new CRC32();
    private long stored;
    private CompletableFuture<Void> snapshot = CompletableFuture.completedFuture(null);

    Values(Path folder) {
        this.folder = folder;
    }

    @Override
    public void store(byte[] writes) {
        ByteBuffer frames = ByteBuffer.wrap(writes);
        while (frames.hasRemaining()) {
            int length = frames.getInt();
            int from = frames.position();
            if (frames.getInt(from + TYPE_AT) == OpCode.SET_DATA.code()) {
                int pathLength = frames.getInt(from + PATH_AT - Integer.BYTES);
                put(
                        new String(writes, from + PATH_AT, pathLength, StandardCharsets.ISO_8859_1),
                        Arrays.copyOfRange(writes, from, from + length));
            }
            frames.position(from + length);
        }
    }

    private void put(String path, byte[] value) {
        values.put(path, value);
        digest.update(value);
        if (++stored % SNAPSHOT_WRITES == 0 && snapshot.isDone()) {
            snapshot.join(); // Throws if it has failed.
            List<byte[]> image = List.copyOf(values.values());
            Path file = folder.resolve("snapshot." + stored);
            snapshot = CompletableFuture.runAsync(() -> write(image, file), snapshots);
        }
    }

    private static void write(List<byte[]> image, Path path) {
        try (FileOutputStream file = new FileOutputStream(path.toFile())) {
            OutputStream out = new BufferedOutputStream(file, BUFFER_BYTES);
            for (byte[] value : image) {
                out.write(value);
            }
            out.flush();
            file.getChannel().force(false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
