package io.paddock.cluster.mixed;

import io.paddock.testsupport.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipFile;

/** Selects the release of {@code -Dpaddock.release} for tests that need a server without some feature. */
final class EarlierRelease {

    private EarlierRelease() {}

    /** Returns the release, unless the property is not set or one of the release's jars contains this class file. */
    static Optional<Installation> without(String classFile) throws IOException {
        if (System.getProperty("paddock.release") == null) {
            return Optional.empty();
        }
        Installation release = Installation.release();
        for (Path entry : release.classPath()) {
            if (entry.toString().endsWith(".jar")) {
                try (ZipFile jar = new ZipFile(entry.toFile())) {
                    if (jar.getEntry(classFile) != null) {
                        return Optional.empty();
                    }
                }
            }
        }
        return Optional.of(release);
    }
}
