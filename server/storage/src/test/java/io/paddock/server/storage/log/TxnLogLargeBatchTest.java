package io.paddock.server.storage.log;

import static io.paddock.server.storage.log.Records.LOGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.io.StorageFailure;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Large batches extend the log file instead of overwriting preallocated zeros. */
class TxnLogLargeBatchTest {

    private final SimDisk disk = Records.disk();

    /** The power fails before the write of a batch, or before its fsync. Only sectors out of order can leave a hole. */
    @ParameterizedTest
    @EnumSource(SimDisk.Loss.class)
    void aLossOfPowerWithinABatchLosesNothingAcknowledged(SimDisk.Loss loss) throws Exception {
        for (int changes = 0; changes < 2; changes++) {
            SimDisk failing = Records.disk();
            TxnLog log = new TxnLog(failing, LOGS, 0, TxnLogOptions.DEFAULTS, TxnLogListener.NONE);
            Random random = new Random(changes);
            batches(log, random, 10, 400_000);
            log.roll();
            batches(log, random, 2, 400_000);
            failing.losePowerAfter(changes);
            assertThatThrownBy(() -> batches(log, random, 1, 400_000)).isInstanceOf(SimDisk.PowerLoss.class);
            failing.crash(loss);

            try {
                assertThat(Records.recover(failing, 0)).hasSizeBetween((int) log.forcedZxid(), (int) log.lastZxid());
            } catch (DamagedData hole) {
                assertThat(loss).as(hole.getMessage()).isEqualTo(SimDisk.Loss.ANY_SECTORS_SURVIVE);
            }
        }
    }

    @Test
    void allThatWasForcedOutlastsALossOfPower() throws Exception {
        long last = writeRisingAndFalling(disk, LOGS, TxnLogOptions.DEFAULTS);
        disk.crash();

        assertThat(Records.recover(disk, 0))
                .isEqualTo(LongStream.rangeClosed(1, last).boxed().toList());
    }

    /** Batches of any length, in files with and without a limit; a new log continues after the crash. */
    @Test
    void whatALogCallsForcedOutlastsEveryEnd() throws Exception {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            SimDisk failing = Records.disk();
            TxnLog log = busyLog(failing, LOGS, new TxnLogOptions(64L << 20, true, 1000, seed % 4 == 0 ? 700_000 : -1));
            for (int batches = 1 + random.nextInt(8); batches > 0; batches--) {
                append(log, 1 + random.nextInt(random.nextInt(5) == 0 ? 10 : 600), random.nextInt(2000));
                log.force();
            }
            append(log, random.nextInt(600), random.nextInt(20_000));
            failing.crash();

            int found = Records.recover(failing, 0).size();
            assertThat(found).as("seed %d", seed).isBetween((int) log.forcedZxid(), (int) log.lastZxid());
            Records.write(failing, TxnLogOptions.DEFAULTS, found + 1);
            assertThat(Records.recover(failing, 0)).as("seed %d", seed).hasSize(found + 1);
        }
    }

    @Test
    void aDiskThatFillsWithinABatchLosesNothingAcknowledged() throws Exception {
        TxnLog log = new TxnLog(disk, LOGS, 0, TxnLogOptions.DEFAULTS, TxnLogListener.NONE);
        Random random = new Random(2);
        batches(log, random, 10, 400_000);
        log.roll();
        batches(log, random, 10, 400_000);
        disk.capacity(disk.usedBytes() + 50_000);
        log.append(log.lastZxid() + 1, Records.of(log.lastZxid() + 1, 200_000));

        assertThatThrownBy(log::force).isInstanceOf(StorageFailure.class).hasMessageContaining("No space left");
        assertThat(Records.recover(disk, 0)).hasSize((int) log.forcedZxid());
    }

    /** The second file has batches with and without zeros ahead, and some that outgrow the buffer. Answers the last zxid. */
    private static long writeRisingAndFalling(Disk disk, Path directory, TxnLogOptions options) {
        Random random = new Random(1);
        try (TxnLog log = new TxnLog(disk, directory, 0, options, TxnLogListener.NONE)) {
            batches(log, random, 10, 400_000);
            log.roll();
            batches(log, random, 20, 400_000);
            batches(log, random, 60, 10_000);
            batches(log, random, 1, 3 * LogWriter.BUFFER_BYTES_MAX);
            batches(log, random, 10, 400_000);
            return log.forcedZxid();
        }
    }

    /** Its second file is begun with large batches, and has none of its zeros left. */
    private static TxnLog busyLog(Disk disk, Path directory, TxnLogOptions options) {
        TxnLog log = new TxnLog(disk, directory, 0, options, TxnLogListener.NONE);
        Random random = new Random(3);
        batches(log, random, 6, 400_000);
        log.roll();
        batches(log, random, 2, 400_000);
        return log;
    }

    private static void append(TxnLog log, int records, int bytes) {
        for (int record = 0; record < records; record++) {
            log.append(log.lastZxid() + 1, Records.of(log.lastZxid() + 1, bytes));
        }
    }

    /** Each has between half of those bytes and all. */
    private static void batches(TxnLog log, Random random, int count, int bytes) {
        for (int batch = 0; batch < count; batch++) {
            for (int record = 0; record < 10; record++) {
                long zxid = log.lastZxid() + 1;
                log.append(zxid, Records.of(zxid, bytes / 20 + random.nextInt(bytes / 20)));
            }
            log.force();
        }
    }
}
