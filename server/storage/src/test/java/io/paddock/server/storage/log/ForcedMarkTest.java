package io.paddock.server.storage.log;

import static io.paddock.server.storage.log.Records.LOGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ForcedMarkTest {
    private static final int RECORD_BYTES = 1 << 20;
    private static final int RECORDS = (int) (ForcedMark.STRIDE_BYTES / RECORD_BYTES) + 3;
    private static final Path FIRST = LogFile.in(LOGS, 1).path();

    private final SimDisk disk = Records.disk();
    private final TxnLog log = new TxnLog(disk, LOGS, 0, Records.small(), TxnLogListener.NONE);

    ForcedMarkTest() {
        for (int zxid = 1; zxid <= RECORDS; zxid++) {
            log.append(zxid, Records.of(zxid, RECORD_BYTES));
            log.force();
        }
    }

    @Test
    void aStartWritesOnlyTheEndOfALongLogAgain() throws IOException {
        log.close();
        assertThat(bytesOfRepair()).isBetween(3L * RECORD_BYTES, 4L * RECORD_BYTES);
    }

    @Test
    void aDamagedMarkVouchesForNothing() throws IOException {
        log.close();
        disk.flip(LOGS.resolve(ForcedMark.NAME), 2 * Long.BYTES - 1, 1);
        assertThat(bytesOfRepair()).isGreaterThan((long) RECORDS * RECORD_BYTES);
    }

    @Test
    void itDoesNotVouchForAnotherLogOfThatName() throws IOException {
        log.close();
        disk.flip(FIRST, LogFormat.HEADER_BYTES + Long.BYTES - 1, 1);
        assertThat(ForcedMark.forcedBytes(disk, FIRST)).isZero();
    }

    @Test
    void itIsOfOneLogAndGoesWithTheNext() throws IOException {
        assertThat(ForcedMark.forcedBytes(disk, FIRST)).isGreaterThan(ForcedMark.STRIDE_BYTES);
        assertThat(ForcedMark.forcedBytes(disk, LogFile.in(LOGS, 2).path())).isZero();

        log.roll();
        log.append(RECORDS + 1, Records.of(RECORDS + 1, 1));
        disk.crash(SimDisk.Loss.NOTHING_SURVIVES);

        assertThat(disk.list(LOGS)).doesNotContain(ForcedMark.NAME);
    }

    private long bytesOfRepair() throws IOException {
        long before = disk.bytesWritten();
        try (TxnLogReader reader = TxnLogReader.recovering(disk, LOGS, 0, Records.ANY_LENGTH)) {
            while (reader.next()) {}
            LogRepair.apply(disk, LOGS, reader, 0);
        }
        return disk.bytesWritten() - before;
    }
}
