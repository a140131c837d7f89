package io.paddock.server.storage.recovery;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.storage.Disk;
import io.paddock.server.zab.wire.RecordedVoters;
import io.paddock.server.zab.wire.RecoveryCutoff;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Keeps the {@link RecordedVoters} beside the snapshots. ZooKeeper and earlier releases ignore the file.
 *
 * <p>Each recovery has its own file. A server writes the new record before the new snapshot, and a crash must not leave the old data without its record.
 */
public final class VotersFile {

    static final String PREFIX = "paddock.voters-";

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
        try {
            return RecordedVoters.read(TextFiles.read(disk, path));
        } catch (MalformedRecord e) {
            throw new IOException(
                    path + " is corrupt: " + e.getMessage()
                            + ". Copy it from the leader, or delete it if all servers have the same voters",
                    e);
        }
    }

    /** Returns null also if the file is unreadable, because the commands that ask for this replace the file. */
    RecoveryCutoff tryReadCutoff() {
        try {
            return read().cutoff();
        } catch (IOException unreadable) {
            return null;
        }
    }

    /** A crash leaves the old or the new file. */
    public void write(RecordedVoters voters) throws IOException {
        TextFiles.replace(disk, path, voters.text());
    }
}
