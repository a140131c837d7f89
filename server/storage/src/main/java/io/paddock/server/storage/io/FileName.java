package io.paddock.server.storage.io;

import java.util.List;

/**
 * A file name as the original reads it, taken apart at its dots: kind, zxid in hexadecimal, anything else (storage, section
 * 2). {@code zxid} is -1 if the second part is missing or is no signed 64-bit hexadecimal number, as in {@code
 * snapshot.ffffffffffffffff}.
 *
 * <p>It reads more names than any server writes: {@code log.5.bak} is a log to it. Only names that a server gives, which
 * {@link #isWritten} knows, are read, moved or removed here. All else in the directory belongs to people.
 */
public record FileName(String kind, long zxid, int parts, String last) {

    /** Begins the names of files that are being written, or were when the process ended. */
    public static final String UNFINISHED = "unfinished-";

    public static FileName of(String name) {
        String[] parts = name.split("\\.", -1);
        return new FileName(parts[0], parts.length > 1 ? zxid(parts[1]) : -1, parts.length, parts[parts.length - 1]);
    }

    /** Whether a server writes such a name: this kind, the zxid in lower-case hexadecimal, and one of these endings. */
    public static boolean isWritten(String name, String prefix, String... endings) {
        int end = prefix.length();
        while (end < name.length() && "0123456789abcdef".indexOf(name.charAt(end)) >= 0) {
            end++;
        }
        boolean zerosInFront = end > prefix.length() + 1 && name.charAt(prefix.length()) == '0';
        return name.startsWith(prefix)
                && !zerosInFront
                && of(name).zxid >= 0
                && List.of(endings).contains(name.substring(end));
    }

    /** Whether the original takes it for a file of this kind. */
    public boolean names(String wantedKind) {
        return kind.equals(wantedKind) && zxid >= 0;
    }

    private static long zxid(String hex) {
        try {
            return Long.parseLong(hex, 16);
        } catch (NumberFormatException notHex) {
            return -1;
        }
    }
}
