package io.paddock.server.storage.log;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Saves the bytes that a starting server truncates from the end of a log, in a file named {@code paddock.cut-NUMBER-LOG-at-OFFSET}. No
 * server reads these files.
 */
final class TruncatedTailBackup {

    static final String PREFIX = "paddock.cut-";
    static final int FILES_MAX = 3;

    /** Twice the size at which {@link GroupCommit} considers a batch full. */
    private static final long BYTES_MAX = 64 << 20;

    private static final int FREE_SPACE_DIVISOR = 16;
    private static final int CHUNK_BYTES = 64 << 10;
    private static final Pattern NAME =
            Pattern.compile(Pattern.quote(PREFIX) + "([0-9]{1,18})-log\\.[0-9a-f]+-at-[0-9]+");

    private TruncatedTailBackup() {}

    /** Saves the bytes from the offset on, and returns a message that describes the result. A failure to write the copy is not an error. */
    static String save(Disk disk, Path log, long offset) throws IOException {
        Path directory = log.getParent();
        Path copy = null;
        try (DiskFile source = disk.read(log)) {
            long wanted = contentEnd(source, offset) - offset;
            long bytes = Math.min(wanted, Math.min(BYTES_MAX, disk.freeBytes(directory) / FREE_SPACE_DIVISOR));
            if (bytes == 0) {
                return "The removed bytes were not saved: the disk is full";
            }
            copy = directory.resolve(PREFIX + rotate(disk, directory) + "-" + log.getFileName() + "-at-" + offset);
            try (DiskFile target = disk.create(copy)) {
                for (long at = 0; at < bytes; at += CHUNK_BYTES) {
                    target.write(at, readChunk(source, offset + at, offset + bytes));
                }
                target.force();
            }
            disk.forceDirectory(directory);
            return (bytes < wanted ? "The first " + bytes + " of " : "The ") + wanted + " removed bytes are in " + copy;
        } catch (IOException e) {
            if (copy != null) {
                disk.deleteIfExists(copy);
            }
            return "The removed bytes were not saved: " + e.getMessage();
        }
    }

    /** Deletes the oldest copies to stay within {@link #FILES_MAX}, and returns the number for the new copy. */
    private static long rotate(Disk disk, Path directory) throws IOException {
        TreeMap<Long, String> copies = new TreeMap<>();
        for (String name : disk.list(directory)) {
            Matcher matcher = NAME.matcher(name);
            if (matcher.matches()) {
                copies.put(Long.parseLong(matcher.group(1)), name);
            }
        }
        while (copies.size() >= FILES_MAX) {
            disk.delete(directory.resolve(copies.pollFirstEntry().getValue()));
        }
        return copies.isEmpty() ? 1 : copies.lastKey() + 1;
    }

    /** Returns where the preallocated zeros start. */
    private static long contentEnd(DiskFile file, long offset) throws IOException {
        for (long to = file.size(); to > offset; to -= CHUNK_BYTES) {
            long from = Math.max(offset, to - CHUNK_BYTES);
            ByteBuffer chunk = readChunk(file, from, to);
            for (int i = chunk.limit(); i > 0; i--) {
                if (chunk.get(i - 1) != 0) {
                    return from + i;
                }
            }
        }
        return offset;
    }

    private static ByteBuffer readChunk(DiskFile file, long from, long limit) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, limit - from));
        while (chunk.hasRemaining() && file.read(from + chunk.position(), chunk) > 0) {}
        return chunk.flip();
    }
}
