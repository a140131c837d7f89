package io.paddock.testsupport;

import java.util.List;

/**
 * JVM options that turn off Java's warnings about native access and {@code Unsafe}. Tests that check
 * a process's complete output must not see these warnings.
 */
public final class NativeAccess {

    private NativeAccess() {}

    /** The options of Java for a program of that installation. For Paddock they are those of {@code zkEnv.sh}. */
    public static List<String> optionsFor(Installation installation) {
        return installation.isPaddock()
                ? List.of("--enable-native-access=ALL-UNNAMED")
                : List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");
    }
}
