package io.paddock.server.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/** Opens files for {@code O_DIRECT}, where that is known to do what decision 0026 needs. */
final class UncachedWrites {
    /** They drop what a direct write has outdated from the cache, so that those who read the file as usual see it. */
    private static final Set<String> FILE_SYSTEMS = Set.of("ext4", "xfs");

    private UncachedWrites() {}

    /** A channel that writes an existing file in blocks of {@link DiskFile#BLOCK_BYTES_MAX}; null if there is none to be had. */
    static FileChannel tryOpen(Path file) {
        try {
            FileStore store = Files.getFileStore(file);
            if (!FILE_SYSTEMS.contains(store.type()) || store.getBlockSize() != DiskFile.BLOCK_BYTES_MAX) {
                return null;
            }
            // By name: a Java that was put together without the module jdk.unsupported lacks it.
            Object direct = Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
            return FileChannel.open(file, StandardOpenOption.WRITE, (OpenOption) direct);
        } catch (IOException | ReflectiveOperationException | UnsupportedOperationException e) {
            return null; // The usual way is as safe, and tells if something is wrong with the disk.
        }
    }
}
