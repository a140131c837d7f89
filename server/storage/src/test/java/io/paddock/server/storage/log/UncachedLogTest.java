package io.paddock.server.storage.log;

import static io.paddock.server.storage.log.Records.LOGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.UncachedFile;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.io.StorageFailure;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A log of large batches, which go past the cache. */
class UncachedLogTest {
    private static final TxnLogOptions CACHED = new TxnLogOptions(64L << 20, true, 1000, -1, false, Long.MAX_VALUE);

    private final SimDisk disk = Records.disk();

    @Test
    void realFilesAreTheSameAsThroughTheCache(@TempDir Path uncached, @TempDir Path cached) throws IOException {
        Disk real = new FileDisk();
        writeRisingAndFalling(real, uncached, TxnLogOptions.DEFAULTS);
        writeRisingAndFalling(real, cached, CACHED);

        assertThat(real.list(uncached)).hasSize(2).isEqualTo(real.list(cached));
        for (String name : real.list(cached)) {
            assertThat(Files.mismatch(uncached.resolve(name), cached.resolve(name)))
                    .as(name)
                    .isEqualTo(-1);
        }
    }

    @Test
    void realFilesAreUncachedWhereTheFileSystemIsKnown(@TempDir Path directory) throws IOException {
        FileStore store = Files.getFileStore(directory);
        boolean known = Set.of("ext4", "xfs").contains(store.type()) && store.getBlockSize() == 4096;
        try (DiskFile file = new FileDisk().createUncached(directory.resolve("log.1"))) {
            assertThat(file instanceof UncachedFile).as("on %s", store.type()).isEqualTo(known);
        }
    }

    @Test
    void aLogThatBecomesBusyPassesTheCacheWithinItsFile() throws Exception {
        TxnLog log = new TxnLog(disk, LOGS, 0, TxnLogOptions.DEFAULTS, TxnLogListener.NONE);
        Random random = new Random(1);
        batches(log, random, 20, 1000);
        assertThat(disk.directBytes()).isZero();

        batches(log, random, 10, 400_000);
        disk.crash();

        assertThat(disk.directBytes()).isGreaterThan(2_000_000);
        assertThat(disk.list(LOGS)).hasSize(1);
        assertThat(Records.recover(disk, 0)).hasSize((int) log.lastZxid());
    }

    @Test
    void aSlowDiskGetsAllThroughTheCacheUntilItHasBeenQuick() {
        long[] nanos = new long[1];
        long[] forceNanos = {1_001};
        TxnLogOptions options = new TxnLogOptions(64L << 20, true, 1000, -1, true, 1_000);
        TxnLog log = new TxnLog(disk, LOGS, 0, options, TxnLogListener.NONE, () -> nanos[0] += forceNanos[0]);
        Random random = new Random(1);
        batches(log, random, 20, 400_000);
        assertThat(disk.directBytes()).isZero();

        forceNanos[0] = 1_000;
        batches(log, random, 2, 400_000);
        assertThat(disk.directBytes()).isPositive();
    }

    @Test
    void aCopyThatHasTakenTheNameOfItsFileGetsNothing(@TempDir Path directory) throws IOException {
        Path name = directory.resolve("log.1");
        Path aside = directory.resolve("aside");
        Random random = new Random(1);
        try (TxnLog log = new TxnLog(new FileDisk(), directory, 0, TxnLogOptions.DEFAULTS, TxnLogListener.NONE)) {
            batches(log, random, 1, 1000);
            Files.copy(Files.move(name, aside), name);
            long size = Files.size(name);
            batches(log, random, 10, 400_000);

            assertThat(Files.size(name)).isEqualTo(size);
            assertThat(Files.size(aside)).isGreaterThan(2_000_000);
        }
    }

    @Test
    void aFileSystemThatRefusesDirectWritesGetsThemThroughTheCache() throws Exception {
        disk.failDirectWrites("Invalid argument");
        long last = writeRisingAndFalling(disk, LOGS, TxnLogOptions.DEFAULTS);
        disk.crash();

        assertThat(Records.recover(disk, 0)).hasSize((int) last);
    }

    @Test
    void aDirectWriteThatFailsIsNotTriedAnotherWay() {
        disk.failDirectWrites("Input/output error");

        assertThatThrownBy(() -> writeRisingAndFalling(disk, LOGS, TxnLogOptions.DEFAULTS))
                .isInstanceOf(StorageFailure.class)
                .hasMessageContaining("Input/output error");
    }

    /** Before each of the three writes of a batch, and before its force. Only sectors out of order can leave a hole. */
    @ParameterizedTest
    @EnumSource(SimDisk.Loss.class)
    void aLossOfPowerWithinABatchLosesNothingAcknowledged(SimDisk.Loss loss) throws Exception {
        for (int changes = 0; changes < 4; changes++) {
            SimDisk failing = Records.disk();
            TxnLog log = new TxnLog(failing, LOGS, 0, TxnLogOptions.DEFAULTS, TxnLogListener.NONE);
            Random random = new Random(changes);
            batches(log, random, 10, 400_000);
            log.roll();
            batches(log, random, 2, 400_000);
            assertThat(failing.directBytes()).isPositive();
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

        assertThat(disk.directBytes()).isGreaterThan(1 << 20);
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
    void itCanBeSwitchedOff() {
        writeRisingAndFalling(disk, LOGS, CACHED);
        assertThat(disk.directBytes()).isZero();
    }

    @Test
    void withoutForcesNobodyWaitsForTheDisk() {
        writeRisingAndFalling(disk, LOGS, new TxnLogOptions(64L << 20, false, 1000, -1));
        assertThat(disk.directBytes()).isZero();
        assertThat(disk.forces()).isZero();
    }

    @Test
    void aDiskThatFillsWithinADirectWriteLosesNothingAcknowledged() throws Exception {
        TxnLog log = new TxnLog(disk, LOGS, 0, TxnLogOptions.DEFAULTS, TxnLogListener.NONE);
        Random random = new Random(2);
        batches(log, random, 10, 400_000);
        log.roll();
        batches(log, random, 10, 400_000);
        long directBefore = disk.directBytes();
        disk.capacity(disk.usedBytes() + 50_000);
        log.append(log.lastZxid() + 1, Records.of(log.lastZxid() + 1, 200_000));

        assertThatThrownBy(log::force).isInstanceOf(StorageFailure.class).hasMessageContaining("No space left");
        assertThat(disk.directBytes()).isGreaterThan(directBefore);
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
