package io.paddock.server.storage.files;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** A text file that is mounted on its own, as by {@code docker run -v ./zoo.cfg:/conf/zoo.cfg}. Linux can neither delete it nor rename a file onto it. */
public final class MountedFile {

    private static final Path MOUNTS = Path.of("/proc/self/mountinfo");

    private MountedFile() {}

    /** True if the path is a mount point. Follows symbolic links. */
    public static boolean isMountPoint(Path path) throws IOException {
        if (!Files.exists(path) || !Files.isReadable(MOUNTS)) {
            return false;
        }
        String escaped = path.toRealPath()
                .toString()
                .replace("\\", "\\134")
                .replace(" ", "\\040")
                .replace("\t", "\\011")
                .replace("\n", "\\012");
        // Unlike readString, this accepts other mounts whose names are not UTF-8.
        return new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split(" ", -1))
                .anyMatch(fields -> fields.length > 4 && fields[4].equals(escaped));
    }

    /** Throws unless the disk has space for a file of this length. Tests this by appending empty lines and removing them again. */
    static void tryLength(Path file, int length) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rwd")) {
            long oldLength = out.length();
            try {
                grow(out, length);
            } finally {
                out.setLength(oldLength);
            }
        }
    }

    /** Pads the file with empty lines to at least this length, and returns the new length. */
    private static int grow(RandomAccessFile out, int length) throws IOException {
        int oldLength = Math.toIntExact(out.length());
        out.seek(oldLength);
        out.writeBytes("\n".repeat(Math.max(0, length - oldLength)));
        return Math.max(oldLength, length);
    }

    /**
     * Overwrites the file in place. The file is first padded with empty lines, so a full disk leaves the old text intact. A single write
     * then covers all of the old text, so a killed process never leaves a mix of old and new text. A power failure during that write can
     * leave a mix, which is the reason for {@link FileChanges#copyIfMounted}.
     */
    static void overwrite(Path file, byte[] text) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rwd")) {
            byte[] padded = new byte[grow(out, text.length)];
            Arrays.fill(padded, (byte) '\n');
            System.arraycopy(text, 0, padded, 0, text.length);
            out.seek(0);
            out.write(padded);
            out.setLength(text.length);
            out.getFD().sync();
        }
    }
}
