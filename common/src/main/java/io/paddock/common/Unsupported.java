package io.paddock.common;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * Distinguishes an operation that a file system does not support from an operation that failed. Java throws the same
 * exception for both. Only the message differs: it is the operating system's error text, in the language of the
 * process. This class lists the English texts, and learns the local text for "invalid argument" by provoking that
 * error.
 *
 * <p>An unknown message counts as a failure.
 */
final class Unsupported {

    private static final Set<String> MESSAGES = messages();

    private Unsupported() {}

    static boolean is(IOException e) {
        return e.getMessage() != null && MESSAGES.contains(e.getMessage());
    }

    private static Set<String> messages() {
        Set<String> messages = new HashSet<>(Set.of(
                "Invalid argument", // EINVAL
                "Operation not supported", // ENOTSUP, EOPNOTSUPP
                "Not supported", // ENOTSUP of musl
                "Function not implemented", // ENOSYS
                "Inappropriate ioctl for device")); // ENOTTY, from the fsync call on macOS
        try (FileChannel noFile = FileChannel.open(Path.of("/dev/null"), StandardOpenOption.READ)) {
            noFile.force(true); // Fails with EINVAL on Linux, like an unsupported directory fsync.
        } catch (IOException e) {
            if (e.getClass() == IOException.class && e.getMessage() != null) {
                messages.add(e.getMessage());
            }
        }
        return messages;
    }
}
