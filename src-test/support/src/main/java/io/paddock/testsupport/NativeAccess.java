package io.paddock.testsupport;

import java.util.List;

/**
 * JVM options that turn off the warnings of Java 24 and later about native access and {@code Unsafe}. Tests that check
 * a process's complete output must not see these warnings.
 */
public final class NativeAccess {

    private static final boolean WARNS = Runtime.version().feature() >= 24;

    private NativeAccess() {}

    /** The options of Java for a program of that installation. For Paddock they are those of {@code zkEnv.sh}. */
    public static List<String> optionsFor(Installation installation) {
        if (!WARNS) {
            return List.of();
        }
        return installation.isPaddock()
                ? List.of("--enable-native-access=ALL-UNNAMED")
                : List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");
    }
}
