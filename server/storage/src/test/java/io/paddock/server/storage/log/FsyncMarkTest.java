package io.paddock.server.storage.log;

import static io.paddock.server.storage.log.Records.LOGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

class FsyncMarkTest {
    private static final int RECORD_BYTES = 1 << 20;
    private static final int RECORDS = 3;
    private static final long END = LogFormat.HEADER_BYTES
            + (long) RECORDS * (LogFormat.FRAME_BYTES + LogFormat.TXN_HEADER_BYTES + RECORD_BYTES);
    private static final Path FIRST = LogFile.in(LOGS, 1).path();

    private final SimDisk disk = Records.disk();
    private final TxnLog log = new TxnLog(disk, LOGS, 0, Records.small(), TxnLogListener.NONE);

    FsyncMarkTest() {
        for (int zxid = 1; zxid <= RECORDS; zxid++) {
            log.append(zxid, Records.of(zxid, RECORD_BYTES));
            log.force();
        }
    }

    @Test
    void aStartWritesOnlyTheEndOfALongLogAgain() throws IOException {
        log.close();
        assertThat(bytesOfRepair()).isLessThan(RECORD_BYTES / 2);
    }

    @Test
    void aCorruptMarkIsIgnored() throws IOException {
        log.close();
        disk.flip(LOGS.resolve(FsyncMark.NAME), 2 * Long.BYTES - 1, 1);
        assertThat(bytesOfRepair()).isGreaterThan((long) RECORDS * RECORD_BYTES);
    }

    @Test
    void theMarkDoesNotApplyToAnotherLogWithTheSameName() throws IOException {
        log.close();
        disk.flip(FIRST, LogFormat.HEADER_BYTES + Long.BYTES - 1, 1);
        assertThat(FsyncMark.read(disk, FIRST).bytes())
                .as("the time still matches")
                .isEqualTo(END);
        disk.flip(FIRST, LogFormat.HEADER_BYTES + LogFormat.PREFIX_BYTES + LogFormat.TYPE_OFFSET - 1, 1);
        assertThat(FsyncMark.read(disk, FIRST)).isEqualTo(FsyncMark.NONE);
    }

    @Test
    void theMarkNamesANewLogBeforeItsFirstRecord() {
        log.roll();
        log.append(RECORDS + 1, Records.of(RECORDS + 1, 1));
        disk.crash(SimDisk.Loss.NOTHING_SURVIVES);

        assertThat(FsyncMark.read(disk, FIRST)).isEqualTo(FsyncMark.NONE);
        assertThat(FsyncMark.read(disk, LogFile.in(LOGS, RECORDS + 1).path())).isEqualTo(new FsyncMark(0, true));
    }

    @Test
    void theMarkIsWrittenAtOnceAndSyncedWhenTheLogIsIdle() {
        assertThat(log.updateMark(0)).isEqualTo(FsyncMarkWriter.IDLE_MS);
        assertThat(FsyncMark.read(disk, FIRST).bytes()).isEqualTo(END);
        assertThat(durableMark()).isZero();
        assertThat(log.updateMark(FsyncMarkWriter.IDLE_MS)).isEqualTo(Long.MAX_VALUE);
        assertThat(durableMark()).isEqualTo(END);
    }

    @Test
    void aDeletedMarkDoesNotStopTheLog() throws IOException {
        log.updateMark(0);
        disk.delete(LOGS.resolve(FsyncMark.NAME));
        assertThat(log.updateMark(FsyncMarkWriter.IDLE_MS)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aBusyLogSyncsItsMarkOnceInFiveSeconds() {
        long before = disk.forces();
        for (int batch = 1; batch <= 60; batch++) {
            log.append(RECORDS + batch, Records.of(RECORDS + batch, 1));
            log.force();
            log.updateMark(batch * 100L);
        }
        assertThat(disk.forces() - before).isEqualTo(61);
        assertThat(durableMark()).isGreaterThan(END);
    }

    @Test
    void aCleanStopMarksTheWholeLog() {
        log.close();
        assertThat(durableMark()).isEqualTo(END);
    }

    @Test
    void aStartMarksTheWholeLog() throws IOException {
        disk.kill();
        assertThat(bytesOfRepair()).isGreaterThan(END);
        assertThat(durableMark()).isEqualTo(END);
    }

    @Test
    void theMarkOfAnEarlierReleaseIsALowerBound() throws IOException {
        ByteBuffer old = ByteBuffer.allocate(24).putLong(1).putLong(END);
        CRC32 crc = new CRC32();
        crc.update(old.array(), 0, 16);
        crc.update(disk.tryRead(FIRST, 0, 512).flip());
        disk.delete(LOGS.resolve(FsyncMark.NAME));
        disk.create(LOGS.resolve(FsyncMark.NAME))
                .write(0, old.putLong(crc.getValue()).flip());
        assertThat(FsyncMark.read(disk, FIRST)).isEqualTo(new FsyncMark(END, false));
    }

    private long durableMark() {
        return FsyncMark.read(disk.durableCopy(), FIRST).bytes();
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
