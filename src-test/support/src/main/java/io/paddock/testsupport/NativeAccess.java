package io.paddock.testsupport;

import java.util.List;

/** From release 24 on Java warns of libraries that go past it, unless it is told of them. Tests that read all output must not see that. */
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
