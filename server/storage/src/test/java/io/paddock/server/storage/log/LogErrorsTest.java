package io.paddock.server.storage.log;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Zxid;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.io.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LogErrorsTest {

    private static final Path LOG = Records.LOGS.resolve("log.1");

    private final SimDisk disk = Records.disk();

    @Test
    void aRecordThatIsTooShortIsCorruptionDespiteItsChecksum() throws IOException {
        Records.write(disk, Records.small(), 1, 2);
        try (DiskFile file = disk.edit(LOG)) {
            file.write(LogFormat.HEADER_BYTES, Records.frame(new byte[] {1, 2, 3}));
        }

        assertThatThrownBy(() -> Records.recover(disk, 0))
                .isInstanceOf(DamagedData.class)
                .hasMessageContaining("too short to be a transaction");
    }

    @Test
    void aLogThatShrinksDuringAReadDoesNotLookComplete() throws IOException {
        Records.write(disk, Records.small(), LongStream.range(1, 20_000).toArray());

        try (LogFileReader reader = new LogFileReader(disk, new LogFile(LOG, 1), Records.ANY_LENGTH);
                DiskFile file = disk.edit(LOG)) {
            file.truncate(100);
            assertThatThrownBy(() -> {
                        while (reader.next()) {}
                    })
                    .hasMessageEndingWith("the file shrank");
        }
    }

    @Test
    void anOlderTransactionThatNoEarlierLogHasIsCorruption() {
        Records.write(disk, Records.small(), 1, 2, Zxid.of(1, 1));
        Records.write(disk, Records.small(), 3);

        assertThatThrownBy(() -> Records.recover(disk, 0))
                .isInstanceOf(DamagedData.class)
                .hasMessageContaining("log.3");
    }

    @Test
    void aLogRefusesTransactionsAfterItsMarkCouldNotBeWritten() {
        TxnLog log = new TxnLog(disk, Records.LOGS, 0, Records.small(), TxnLogListener.NONE);
        log.append(1, Records.of(1, 40));
        log.force();
        disk.kill();

        assertThatThrownBy(() -> {
                    log.updateMark(0);
                    log.updateMark(60_000);
                })
                .isInstanceOf(StorageFailure.class)
                .hasMessageContaining(FsyncMark.NAME);
        assertThatThrownBy(() -> log.append(2, Records.of(2, 40))).isInstanceOf(StorageFailure.class);
    }
}
