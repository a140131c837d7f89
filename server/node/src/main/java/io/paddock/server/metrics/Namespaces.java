package io.paddock.server.metrics;

import io.paddock.common.Path;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Converts the first component of a path to a string, for the metrics that are kept per top-level znode. A small direct-mapped cache avoids
 * creating a new string for each request. Owned by one thread.
 */
public final class Namespaces {

    private static final int SLOTS = 256;

    /** The cached components in UTF-8, without the surrounding slashes. */
    private final byte[][] names = new byte[SLOTS][];

    private final String[] texts = new String[SLOTS];

    /** Returns the first component, or null for the root and for a path that does not start with a slash. */
    public String of(Path path) {
        byte[] utf8 = path.utf8();
        if (utf8.length < 2 || utf8[0] != '/') {
            return null;
        }
        int end = 1;
        int hash = 0;
        while (end < utf8.length && utf8[end] != '/') {
            hash = 31 * hash + utf8[end++];
        }
        int slot = (hash ^ hash >>> 8 ^ hash >>> 16) & SLOTS - 1;
        byte[] name = names[slot];
        if (name == null || !Arrays.equals(name, 0, name.length, utf8, 1, end)) {
            names[slot] = Arrays.copyOfRange(utf8, 1, end);
            texts[slot] = new String(utf8, 1, end - 1, StandardCharsets.UTF_8);
        }
        return texts[slot];
    }
}
