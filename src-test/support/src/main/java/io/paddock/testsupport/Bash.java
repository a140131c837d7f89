package io.paddock.testsupport;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The bash that runs the scripts under test: the file that {@code -Dpaddock.bash} names, or else the one in {@code PATH}. Usable by any thread. */
public final class Bash {

    /** Holds only a link named {@code bash}. The chosen file may have another name, or other programs beside it. Guarded by the class. */
    private static Path linkDirectory;

    private Bash() {}

    public static Path executable() {
        String chosen = System.getProperty("paddock.bash", "");
        if (chosen.isEmpty()) {
            return Machine.assumeProgram("bash");
        }
        Path file = Installation.repository().resolve(chosen);
        if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
            throw new IllegalArgumentException(
                    "paddock.bash is " + file + ", which is not an executable file. Set it to the path of a bash.");
        }
        return file;
    }

    /** Returns a value for {@code PATH} in which {@code #!/usr/bin/env bash} finds this bash, also in scripts that other scripts start. */
    public static synchronized String searchPath() {
        if (linkDirectory == null) {
            linkDirectory = link(executable());
        }
        return linkDirectory + File.pathSeparator + System.getenv("PATH");
    }

    private static Path link(Path bash) {
        try {
            Path directory = Files.createTempDirectory("paddock-bash");
            directory.toFile().deleteOnExit();
            directory.toFile().setExecutable(true, false); // Some tests run scripts as another user.
            Files.createSymbolicLink(directory.resolve("bash"), bash).toFile().deleteOnExit();
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
