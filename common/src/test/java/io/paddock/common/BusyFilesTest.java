package io.paddock.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class BusyFilesTest {
    private final IOException denied = new AccessDeniedException("acceptedEpoch");
    private int attempts;

    @Test
    void aBusyFileIsRetriedUntilItIsFree() throws IOException {
        BusyFiles.retry(10_000, failing(denied, new FileSystemException("log.1", null, "Sharing violation")));
        assertThat(attempts).isEqualTo(3);
    }

    @Test
    void theRetriesEndWithAdvice() {
        assertThatThrownBy(() -> BusyFiles.retry(1, failing(denied, denied)))
                .hasMessageContainingAll("acceptedEpoch", "virus")
                .hasCause(denied);
    }

    @Test
    void otherFailuresAndOtherSystemsGetOneAttempt() {
        IOException missing = new NoSuchFileException("log.1");
        assertThatThrownBy(() -> BusyFiles.retry(10_000, failing(missing))).isSameAs(missing);
        assertThatThrownBy(() -> BusyFiles.retry(0, failing(denied))).isSameAs(denied);
    }

    @Test
    void anInterruptEndsTheRetriesAndStaysSet() {
        assertThatThrownBy(() -> BusyFiles.retry(10_000, () -> {
                    Thread.currentThread().interrupt();
                    throw denied;
                }))
                .isSameAs(denied);
        assertThat(Thread.interrupted()).isTrue();
    }

    private BusyFiles.Operation failing(IOException... failures) {
        attempts = 0;
        return () -> {
            if (attempts++ < failures.length) {
                throw failures[attempts - 1];
            }
        };
    }
}
