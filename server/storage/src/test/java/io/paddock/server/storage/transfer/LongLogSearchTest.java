package io.paddock.server.storage.transfer;

import static io.paddock.server.storage.log.Records.LOGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.ForwardingDisk;
import io.paddock.server.storage.io.ForwardingFile;
import io.paddock.server.storage.log.LogIndex;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.log.TxnLogListener;
import io.paddock.server.storage.log.TxnLogReader;
import io.paddock.server.storage.recovery.HistoryFiles;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.zab.peer.MissingTxnRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A catch-up and a truncation read only the end of a long log file. */
class LongLogSearchTest {

    private static final int RECORD_BYTES = 4_000;
    private static final long RECORDS = 2_000;
    private static final long LOG_BYTES = RECORDS * RECORD_BYTES;

    private final SimDisk disk = Records.disk();
    private final LogIndex index = new LogIndex(64 << 10);
    private long readBytes;

    private final Disk counting = new ForwardingDisk() {
        @Override
        public Disk disk() {
            return disk;
        }

        @Override
        public DiskFile read(Path path) throws IOException {
            DiskFile file = disk.read(path);
            return new ForwardingFile() {
                @Override
                public DiskFile file() {
                    return file;
                }

                @Override
                public int read(long position, ByteBuffer into) throws IOException {
                    int count = file.read(position, into);
                    readBytes += Math.max(0, count);
                    return count;
                }
            };
        }
    };

    @BeforeEach
    void writeLongLog() throws IOException {
        try (TreeCapture empty = new Tree(0).capture()) {
            new SnapshotWriter(disk, LOGS, SnapshotOptions.DEFAULTS).write(empty);
        }
        write();
    }

    private void write() {
        TxnLogListener indexing = new TxnLogListener() {
            @Override
            public void batchBegins(Path file, long offset, long zxid) {
                index.add(file, offset, zxid);
            }
        };
        try (TxnLog log = new TxnLog(disk, LOGS, 0, Records.small(), indexing)) {
            for (long zxid = 1; zxid <= RECORDS; zxid++) {
                log.append(zxid, Records.of(zxid, RECORD_BYTES));
                if (zxid % 10 == 0) {
                    log.force();
                }
            }
        }
    }

    private List<Long> sentFrom(long first, long last) throws IOException {
        MissingTxnRange lack = new MissingTxnRange(List.of(new MissingTxnRange.Span(first, last)), List.of());
        LogDiff.Limits none = new LogDiff.Limits(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);
        List<Long> zxids = new ArrayList<>();
        new CatchUpLog(counting, LOGS, 0, () -> 0, index)
                .tryFindDiff(1, lack, none, () -> true)
                .sendTo(packet -> {
                    if (packet.data() != null) {
                        zxids.add(packet.zxid());
                    }
                });
        return zxids;
    }

    @Test
    void aCatchUpFindsEachOfTheLastTransactionsWithoutReadingTheFile() throws IOException {
        for (long first = RECORDS - 50; first < RECORDS; first++) {
            readBytes = 0;
            assertThat(sentFrom(first, first + 1)).containsExactly(first, first + 1);
            assertThat(readBytes).isLessThan(LOG_BYTES / 10);
        }
    }

    @Test
    void aTruncationDoesNotReadTheFileAndLeavesNoStaleEntry() throws IOException {
        HistoryFiles files = new HistoryFiles(counting, LOGS, LOGS, false);
        files.useIndex(index);
        long end = RECORDS - 100;

        assertThat(files.truncate(end, false)).isTrue();
        assertThat(readBytes).isLessThan(LOG_BYTES / 10);
        try (TxnLogReader reader = TxnLogReader.following(disk, LOGS, 0)) {
            while (reader.next()) {}
            assertThat(reader.lastZxid()).isEqualTo(end);
        }
        Path log = LOGS.resolve("log.1");
        assertThat(index.offsetUpTo(log, RECORDS)).isLessThan(disk.size(log));
    }
}
