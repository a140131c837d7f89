package io.paddock.server.storage.transfer;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.snapshot.Compression;
import io.paddock.server.storage.snapshot.SnapshotDraft;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** Reads the snapshot that follows a SNAP packet. Thread-safe. */
@FunctionalInterface
public interface SnapshotIntake {

    /** Builds the tree and writes no file. */
    SnapshotIntake IN_MEMORY = (stream, hashSeed, zxid, recordBytesMax) -> {
        SnapshotReader.FromLeader received = SnapshotReader.readFromLeader(stream, hashSeed, zxid, recordBytesMax);
        return new ReceivedSnapshot(received.tree(), received.unread());
    };

    /** Reads the snapshot like {@link SnapshotReader#readFromLeader}. */
    ReceivedSnapshot read(InputStream stream, long hashSeed, long zxid, long recordBytesMax) throws IOException;

    /**
     * Returns an intake that also writes the snapshot to a temporary file, the {@linkplain ReceivedSnapshot#draft draft}, during the
     * transfer. If snapshots are compressed, it writes no draft, because the leader would have to wait for the compression.
     */
    static SnapshotIntake drafting(Disk disk, Path directory, SnapshotOptions options) throws IOException {
        SnapshotDraft.removeAll(disk, directory);
        if (options.compression() != Compression.NONE) {
            return IN_MEMORY;
        }
        return (stream, hashSeed, zxid, recordBytesMax) -> {
            try (SnapshotDraft draft = SnapshotDraft.begin(disk, directory)) {
                SnapshotReader.FromLeader received =
                        SnapshotReader.readFromLeader(stream, hashSeed, zxid, recordBytesMax, draft);
                return new ReceivedSnapshot(
                        received.tree(),
                        received.unread(),
                        draft.finish(zxid, received.tree().digest(), options));
            }
        };
    }
}
