package io.paddock.server.storage.log;

import static io.paddock.server.storage.log.Records.LOGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.StorageFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Large batches extend the log file, with direct I/O, instead of overwriting preallocated zeros. */
class TxnLogLargeBatchTest {

    private static final TxnLogOptions CACHED = new TxnLogOptions(64L << 20, true, 1000, -1, false);

    private final SimDisk disk = directDisk(0);

    /** The power fails before each of the three writes of a batch, or before its fsync. */
    @ParameterizedTest
    @EnumSource(SimDisk.Loss.class)
    void aPowerFailureWithinABatchLosesNothingAcknowledged(SimDisk.Loss loss) throws Exception {
        for (int changes = 0; changes < 12; changes++) {
            SimDisk failing = directDisk(changes);
            TxnLog log = fastLog(failing, LOGS, TxnLogOptions.DEFAULTS);
            Random random = new Random(changes);
            batches(log, random, 10, 400_000);
            log.roll();
            batches(log, random, 2, 400_000);
            assertThat(failing.directBytes()).isPositive();
            failing.losePowerAfter(changes % 4);
            assertThatThrownBy(() -> batches(log, random, 1, 400_000)).isInstanceOf(SimDisk.PowerLoss.class);
            failing.crash(loss);

            assertThat(Records.recover(failing, 0)).hasSizeBetween((int) log.forcedZxid(), (int) log.lastZxid());
        }
    }

    @Test
    void allFsyncedRecordsSurviveAPowerFailure() throws Exception {
        long last = writeRisingAndFalling(disk, LOGS, TxnLogOptions.DEFAULTS);
        disk.crash();

        assertThat(Records.recover(disk, 0))
                .isEqualTo(LongStream.rangeClosed(1, last).boxed().toList());
    }

    /** Batches of any length, in files with and without a limit; a new log continues after the crash. */
    @Test
    @Tag("long")
    void recordsReportedAsFsyncedSurviveRandomCrashes() throws Exception {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            SimDisk failing = seed % 3 == 0 ? Records.disk() : directDisk(seed);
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
        TxnLog log = fastLog(disk, LOGS, TxnLogOptions.DEFAULTS);
        Random random = new Random(2);
        batches(log, random, 10, 400_000);
        log.roll();
        batches(log, random, 10, 400_000);
        disk.capacity(disk.usedBytes() + 50_000);
        log.append(log.lastZxid() + 1, Records.of(log.lastZxid() + 1, 200_000));

        assertThatThrownBy(log::force).isInstanceOf(StorageFailure.class).hasMessageContaining("No space left");
        assertThat(Records.recover(disk, 0)).hasSize((int) log.forcedZxid());
    }

    @Test
    void realFilesAreTheSameWithAndWithoutDirectIo(@TempDir Path direct, @TempDir Path cached) throws Exception {
        Disk real = new FileDisk();
        writeRisingAndFalling(real, direct, TxnLogOptions.DEFAULTS);
        writeRisingAndFalling(real, cached, CACHED);

        assertThat(real.list(direct)).contains("log.1").isEqualTo(real.list(cached));
        for (String name : real.list(cached)) {
            assertThat(Files.mismatch(direct.resolve(name), cached.resolve(name)))
                    .as(name)
                    .isEqualTo(-1);
        }
    }

    @Test
    void aCopyThatHasTakenTheNameOfTheLogGetsNoDirectWrite(@TempDir Path directory) throws Exception {
        Path name = directory.resolve("log.1");
        try (TxnLog log = fastLog(new FileDisk(), directory, TxnLogOptions.DEFAULTS)) {
            batches(log, new Random(1), 1, 1000);
            long size = Files.size(Files.copy(Files.move(name, directory.resolve("moved")), name));
            batches(log, new Random(1), 10, 400_000);

            assertThat(name).hasSize(size);
        }
    }

    @Test
    void aFileSystemThatRefusesDirectWritesGetsCachedOnes() throws Exception {
        disk.supportDirectIo("Invalid argument");
        long last = writeRisingAndFalling(disk, LOGS, TxnLogOptions.DEFAULTS);
        disk.crash();

        assertThat(Records.recover(disk, 0)).hasSize((int) last);
    }

    @Test
    void aFailedDirectWriteIsNotRepeated() {
        disk.supportDirectIo("Input/output error");

        assertThatThrownBy(() -> writeRisingAndFalling(disk, LOGS, TxnLogOptions.DEFAULTS))
                .isInstanceOf(StorageFailure.class)
                .hasMessageContaining("Input/output error");
    }

    @Test
    void theOptionTurnsDirectIoOff() {
        writeRisingAndFalling(disk, LOGS, CACHED);

        assertThat(disk.directBytes()).isZero();
    }

    @Test
    void aDiskThatBecomesSlowGetsCachedWritesFromTheNextFileOn() {
        long[] nanos = {0};
        long[] stepNanos = {0};
        TxnLog log =
                new TxnLog(disk, LOGS, 0, TxnLogOptions.DEFAULTS, TxnLogListener.NONE, () -> nanos[0] += stepNanos[0]);
        batches(log, new Random(1), 10, 400_000);
        long whileFast = disk.directBytes();
        stepNanos[0] = GroupCommit.SLOW_FSYNC_NANOS;
        log.roll();
        batches(log, new Random(1), 10, 400_000);

        assertThat(disk.directBytes()).isPositive().isEqualTo(whileFast);
    }

    private static SimDisk directDisk(long seed) {
        SimDisk disk = new SimDisk(seed);
        disk.createDirectories(LOGS);
        disk.supportDirectIo(null);
        return disk;
    }

    /** Its fsyncs take no time. */
    private static TxnLog fastLog(Disk disk, Path directory, TxnLogOptions options) {
        return new TxnLog(disk, directory, 0, options, TxnLogListener.NONE, () -> 0);
    }

    /** The second file has batches with and without zeros ahead, and some that outgrow the buffer. Answers the last zxid. */
    private static long writeRisingAndFalling(Disk disk, Path directory, TxnLogOptions options) {
        Random random = new Random(1);
        try (TxnLog log = fastLog(disk, directory, options)) {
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
        TxnLog log = fastLog(disk, directory, options);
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
