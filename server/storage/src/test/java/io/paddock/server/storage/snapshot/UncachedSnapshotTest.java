package io.paddock.server.storage.snapshot;

import static io.paddock.server.storage.io.UncachedOutputStream.PIECE_BYTES_MIN;
import static io.paddock.server.storage.log.Records.LOGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.paddock.common.Acl;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.UncachedFile;
import io.paddock.server.storage.io.WritePace;
import io.paddock.server.storage.log.Records;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Snapshots of a busy server, which go past the cache. */
class UncachedSnapshotTest {
    private static final int ZNODE_BYTES = 100_000;

    private final SimDisk disk = Records.disk();
    private final SnapshotWriter writer = new SnapshotWriter(disk, LOGS, SnapshotOptions.DEFAULTS);
    private final Pace pace = new Pace();

    private static final class Pace implements WritePace {
        private int wanted = 1;
        private int pieces;

        @Override
        public int pieceBytes() {
            return wanted;
        }

        @Override
        public void onForced(long tookNanos) {
            pieces++;
        }
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void realFilesAreTheSameAsThroughTheCache(Compression compression, @TempDir Path uncached, @TempDir Path cached)
            throws IOException {
        SnapshotOptions options = new SnapshotOptions(compression, true, true);
        SnapshotWriter again = new SnapshotWriter(new FileDisk(), uncached, options);
        for (int znodes : new int[] {12, 0, 3}) {
            try (TreeCapture capture = tree(znodes).capture()) {
                Path usual = new SnapshotWriter(new FileDisk(), cached, options).write(capture);
                assertThat(Files.mismatch(again.writeUncached(capture, pace), usual))
                        .isEqualTo(-1);
            }
        }
    }

    @Test
    void allButThePartOfTheLastBlockPassesTheCacheAndOutlastsALossOfPower() throws IOException {
        long forces = disk.forces();
        Path file = write(20);

        assertThat(disk.size(file) - disk.directBytes()).isBetween(0L, UncachedFile.BLOCK_BYTES - 1L);
        assertThat(disk.forces() - forces).isLessThan(pace.pieces);
        assertWholeAfterCrash();
    }

    @ParameterizedTest(name = "{0} bytes wanted: {1} pieces")
    @CsvSource({"1, 19", "1000001, 5", "16000000, 2"})
    void piecesAreAsThePaceWantsThemWithinBounds(int wanted, int pieces) throws IOException {
        pace.wanted = wanted;
        write(50);

        assertThat(pace.pieces).isEqualTo(pieces);
        assertWholeAfterCrash();
    }

    @Test
    void whereDirectWritesAreRefusedEachPieceIsForced() throws IOException {
        disk.failDirectWrites("Invalid argument");
        long forces = disk.forces();
        Path file = write(20);

        assertThat(disk.forces() - forces).isGreaterThan(disk.size(file) / PIECE_BYTES_MIN);
        assertWholeAfterCrash();
    }

    @Test
    void aFullDiskLeavesNoFileAndTheNextSnapshotIsWhole() throws IOException {
        disk.capacity(3 * PIECE_BYTES_MIN / 2);
        assertThatIOException().isThrownBy(() -> write(20)).withMessageContaining("No space left");
        assertThat(disk.list(LOGS)).isEmpty();

        disk.capacity(Long.MAX_VALUE);
        write(20);
        assertWholeAfterCrash();
    }

    private Path write(int znodes) throws IOException {
        try (TreeCapture capture = tree(znodes).capture()) {
            return writer.writeUncached(capture, pace);
        }
    }

    private void assertWholeAfterCrash() throws IOException {
        disk.crash(SimDisk.Loss.NOTHING_SURVIVES);
        assertThat(SnapshotFile.list(disk, LOGS)).hasSize(1);
        SnapshotReader.check(disk, SnapshotFile.list(disk, LOGS).get(0));
    }

    private static Tree tree(int znodes) {
        Tree tree = new Tree(1);
        Random random = new Random(znodes);
        for (int zxid = 1; zxid <= znodes; zxid++) {
            byte[] data = new byte[ZNODE_BYTES];
            random.nextBytes(data);
            tree.create(io.paddock.common.Path.of("/n" + zxid), data, Acl.OPEN, 0, -1, zxid, 1);
        }
        tree.lastZxid(znodes);
        return tree;
    }
}
