package io.paddock.common;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * Tells what a file system does not offer from what it failed to do. For both Java throws the same exception, and only its
 * message differs: the system's own words for the error, in the language of the process. The list below has the English
 * ones; the word for "invalid argument" in any other language is had by asking for something that is one.
 *
 * <p>A message that is not known is a failure.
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
                "Inappropriate ioctl for device")); // ENOTTY, for macOS' way to force
        try (FileChannel noFile = FileChannel.open(Path.of("/dev/null"), StandardOpenOption.READ)) {
            noFile.force(true); // Linux: EINVAL, as for a directory that cannot be forced.
        } catch (IOException e) {
            if (e.getClass() == IOException.class && e.getMessage() != null) {
                messages.add(e.getMessage());
            }
        }
        return messages;
    }
}
