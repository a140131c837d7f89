package io.paddock.server.storage;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server tolerates an operation that the file system does not support, but not an operation that fails. */
class FileSystemLimitsTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"Invalid argument", "Operation not supported", "Function not implemented"})
    void anUnsupportedDirectoryFsyncIsTolerated(String message) {
        assertThatCode(() -> failing(message).forceDirectory(folder)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Input/output error", "No space left on device", "Disk quota exceeded", "Stale file handle", "?"
            })
    void aFailedDirectoryFsyncIsAnError(String message) {
        assertThatThrownBy(() -> failing(message).forceDirectory(folder)).hasMessage(message);
    }

    @Test
    void aFailureWithoutAMessageIsNotTolerated() {
        assertThatThrownBy(() -> failing(null).forceDirectory(folder)).isInstanceOf(IOException.class);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void anUnsupportedDirectoryFsyncOfARealFileSystemIsRecognizedInTheCurrentLocale() {
        assertThatCode(() -> new FileDisk().forceDirectory(Path.of("/proc"))).doesNotThrowAnyException();
    }

    private static FileDisk failing(String message) {
        return new FileDisk(directory -> {
            throw new IOException(message);
        });
    }
}
