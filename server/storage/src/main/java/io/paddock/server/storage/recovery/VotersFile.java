package io.paddock.server.storage.recovery;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.zab.wire.RecordedVoters;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Keeps the {@link RecordedVoters} beside the snapshots. ZooKeeper and earlier releases ignore the file.
 *
 * <p>Each recovery has its own file. A server writes the new record before the new snapshot, and a crash must not leave the old data without its record.
 */
public final class VotersFile {

    static final String PREFIX = "paddock.voters-";

    private static final int BYTES_MAX = 4 << 20;

    private final Disk disk;
    private final Path path;

    public VotersFile(Disk disk, Path snapDirectory, int recovery) {
        this.disk = disk;
        this.path = snapDirectory.resolve(PREFIX + recovery);
    }

    public RecordedVoters read() throws IOException {
        if (!disk.exists(path)) {
            return RecordedVoters.NONE;
        }
        try (DiskFile file = disk.read(path)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(BYTES_MAX, file.size()));
            while (bytes.hasRemaining() && file.read(bytes.position(), bytes) > 0) {}
            return RecordedVoters.read(new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8));
        } catch (MalformedRecord e) {
            throw new IOException(
                    path + " is corrupt: " + e.getMessage()
                            + ". Copy it from the leader, or delete it if all servers have the same voters",
                    e);
        }
    }

    /** A crash leaves the old or the new file. */
    public void write(RecordedVoters voters) throws IOException {
        Path unfinished = path.resolveSibling(path.getFileName() + EpochFiles.UNFINISHED);
        disk.deleteIfExists(unfinished);
        try (DiskFile file = disk.create(unfinished)) {
            file.write(0, ByteBuffer.wrap(voters.text().getBytes(StandardCharsets.UTF_8)));
            file.force();
        }
        disk.rename(unfinished, path);
        disk.forceDirectory(path.getParent());
    }
}
