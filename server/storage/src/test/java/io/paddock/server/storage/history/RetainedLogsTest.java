package io.paddock.server.storage.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The server changes its logs while a search reads them. */
class RetainedLogsTest {

    private final LoggedChange change = new LoggedChange();
    private LogBuilder files;

    @BeforeEach
    void writeTwoLogs() throws IOException {
        files = new LogBuilder();
        files.add(LogBuilder.persistent("/a", "")).roll();
        files.add(LogBuilder.delete("/a")).roll();
    }

    @Test
    void removedPaddingIsNeitherAnErrorNorAGap() throws IOException {
        try (DiskFile log = files.disk.edit(LogBuilder.logOf(2));
                RetainedLogs logs = new RetainedLogs(files.stopped())) {
            long recordsEnd = log.size();
            log.write(recordsEnd, ByteBuffer.allocate(4 << 20));

            logs.scan(1, Long.MAX_VALUE, seen -> {
                try {
                    log.truncate(recordsEnd);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });

            assertThat(logs.transactions()).isEqualTo(1);
            assertThat(logs.gaps()).isEmpty();
        }
    }

    @Test
    void aPurgedChangeIsSkipped() throws IOException {
        try (RetainedLogs logs = new RetainedLogs(files.stopped())) {
            logs.scan(0, 1, change::copyFrom);
            files.purge("log.1", "log.2");

            assertThat(logs.holds(2)).isFalse();
            assertThat(logs.read(change)).isNull();
        }
    }

    @Test
    void aTruncatedChangeIsAnError() throws IOException {
        try (DiskFile log = files.disk.edit(LogBuilder.logOf(1));
                RetainedLogs logs = new RetainedLogs(files.stopped())) {
            logs.scan(0, 1, change::copyFrom);
            log.truncate(0);

            assertThatThrownBy(() -> logs.read(change)).hasMessageEndingWith("log.1 was truncated during the search");
        }
    }
}
