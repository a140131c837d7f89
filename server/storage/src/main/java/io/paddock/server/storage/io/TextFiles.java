package io.paddock.server.storage.io;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Reads and replaces the small text files in the snapshot directory. */
public final class TextFiles {

    private static final int BYTES_MAX = 4 << 20;

    private TextFiles() {}

    public static String read(Disk disk, Path path) throws IOException {
        try (DiskFile file = disk.read(path)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(BYTES_MAX, file.size()));
            while (bytes.hasRemaining() && file.read(bytes.position(), bytes) > 0) {}
            return new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8);
        }
    }

    /** Replaces the file atomically: a crash leaves the old or the new content. */
    public static void replace(Disk disk, Path path, String text) throws IOException {
        Path unfinished = path.resolveSibling(path.getFileName() + ".tmp");
        disk.deleteIfExists(unfinished);
        try (DiskFile file = disk.create(unfinished)) {
            file.write(0, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
            file.force();
        }
        disk.rename(unfinished, path);
        disk.forceDirectory(path.getParent());
    }
}
