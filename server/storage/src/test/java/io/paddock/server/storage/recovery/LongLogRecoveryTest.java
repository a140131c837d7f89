package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.SharedDisk;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.SimDisk.Loss;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.log.TxnLogListener;
import io.paddock.server.storage.log.TxnLogOptions;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Recovers a log of large batches that has no trailing zeros, and whose records were never successfully fsynced. The
 * log is so long that recovery starts to rewrite it while still reading it.
 */
class LongLogRecoveryTest {
    private static final int RECORDS = 100;
    private static final java.nio.file.Path LOG = Records.LOGS.resolve("log.1");

    private final SimDisk disk = Records.disk();

    @BeforeEach
    void write() throws IOException {
        recover();
        try (TxnLog log = new TxnLog(disk, Records.LOGS, 0, TxnLogOptions.DEFAULTS, TxnLogListener.NONE)) {
            for (int zxid = 1; zxid <= RECORDS; zxid++) {
                byte[] data = new byte[100_000];
                new Random(zxid).nextBytes(data);
                Txn create = new Txn.Create(OpCode.CREATE, Path.of("/" + zxid), data, Acl.OPEN, false, -1, 0);
                log.append(
                        zxid, new LoggedTxn(new TxnHeader(1, zxid, zxid, zxid, OpCode.CREATE), create, null).encode());
            }
            disk.failForceAfter(0);
            assertThatThrownBy(log::force).isInstanceOf(StorageFailure.class);
        }
        disk.kill();
    }

    @ParameterizedTest
    @CsvSource({"0,100", "1,99", "150000,98"})
    void recoveredRecordsSurviveALaterPowerFailure(int tornBytes, long whole) throws IOException {
        try (DiskFile file = disk.edit(LOG)) {
            file.truncate(file.size() - tornBytes);
        }
        RecoveredState seen = recover();
        assertThat(seen.lastZxid()).isEqualTo(whole);
        disk.crash(Loss.NOTHING_SURVIVES);
        assertThat(recover().tree().digest()).isEqualTo(seen.tree().digest());
    }

    @Test
    void aFailedBackgroundFsyncFailsTheStart() {
        disk.failForceAfter(0);
        assertThatThrownBy(this::recover).isInstanceOf(IOException.class).hasMessage("Input/output error");
    }

    @Test
    void corruptionNearTheEndFailsTheStartAndTruncatesNothing() throws IOException {
        recover(); // Now the log is durable.
        long size = disk.size(LOG);
        try (DiskFile file = disk.edit(LOG)) {
            file.write(size - 250_000, ByteBuffer.allocate(64));
        }
        assertThatThrownBy(this::recover)
                .isInstanceOf(DamagedData.class)
                .hasMessageContaining("the valid transaction 0x63 follows");
        assertThat(disk.size(LOG)).isEqualTo(size);
    }

    @Test
    void theFirstOfTwoNearbyFaultsIsReported() throws IOException {
        try (DiskFile file = disk.edit(LOG)) {
            file.write(file.size(), Records.frame(Records.of(RECORDS + 1, 40)));
            file.write(file.size(), Records.frame(Records.of(RECORDS + 9, 40)));
        }
        assertThatThrownBy(this::recover)
                .isInstanceOf(DamagedData.class)
                .hasMessageContaining("0x65")
                .hasMessageNotContaining("0x6d");
    }

    private RecoveredState recover() throws IOException {
        return new Recovery(SharedDisk.of(disk), Records.LOGS, Records.LOGS, RecoveryOptions.defaults(1)).run();
    }
}
