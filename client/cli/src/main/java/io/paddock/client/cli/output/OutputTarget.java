package io.paddock.client.cli.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * What an output path on a command line leads to. A tool renames a finished file only onto a {@link Kind#FILE}, so it never replaces a link,
 * a pipe or a device.
 *
 * @param path for a link to a regular file, that file
 */
public record OutputTarget(Kind kind, Path path) {

    /** How a tool must write. */
    public enum Kind {
        /** The tool writes to its open standard output, which keeps the position of a redirection such as {@code >>}. */
        STANDARD_OUTPUT,
        /** A pipe or a character device, which the tool opens and writes. */
        STREAM,
        /** A regular file, or a name that is still free. */
        FILE
    }

    private static final Path STANDARD_OUTPUT = Path.of("/dev/stdout");

    // The file types of stat(2).
    private static final int TYPE_MASK = 0xf000;
    private static final int UNKNOWN = 0;
    private static final int FIFO = 0x1000;
    private static final int BLOCK_DEVICE = 0x6000;
    private static final int SOCKET = 0xc000;

    /** Thrown for a path that can take no output. The message says why. */
    public static final class Unusable extends IOException {
        private Unusable(Path path, String what) {
            super(path + " is " + what + ". Name a file, or - for standard output.");
        }
    }

    public static OutputTarget of(Path path) throws IOException {
        if (isStandardOutput(path.toString())) {
            return new OutputTarget(Kind.STANDARD_OUTPUT, path);
        }
        BasicFileAttributes found;
        try {
            found = Files.readAttributes(path, BasicFileAttributes.class);
        } catch (NoSuchFileException e) {
            if (Files.isSymbolicLink(path)) {
                throw new Unusable(path, "a link to a missing file");
            }
            return new OutputTarget(Kind.FILE, path);
        }
        if (found.isRegularFile()) {
            return new OutputTarget(Kind.FILE, Files.isSymbolicLink(path) ? path.toRealPath() : path);
        } else if (found.isDirectory() || type(path) == BLOCK_DEVICE) {
            throw new Unusable(path, found.isDirectory() ? "a directory" : "a block device");
        }
        return new OutputTarget(Kind.STREAM, path);
    }

    /** Whether the argument is {@code -}, or any path of this process's standard output. */
    public static boolean isStandardOutput(String argument) {
        try {
            return argument.equals("-") || Files.isSameFile(Path.of(argument), STANDARD_OUTPUT);
        } catch (IOException | IllegalArgumentException noSuchFile) {
            return false;
        }
    }

    /**
     * Whether standard output is known to be a file or a device. A failed write then loses output. On a pipe, it only means that the reader
     * has read enough.
     */
    public static boolean standardOutputIsStored() {
        int type = type(STANDARD_OUTPUT);
        return type != UNKNOWN && type != FIFO && type != SOCKET;
    }

    private static int type(Path path) {
        try {
            return (Integer) Files.getAttribute(path, "unix:mode") & TYPE_MASK;
        } catch (IOException | UnsupportedOperationException notUnix) {
            return UNKNOWN;
        }
    }
}
