package io.paddock.server.storage.snapshot;

import io.paddock.server.storage.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The snapshot that a start would look at first, for those who only want to know or to copy it. */
public record NewestSnapshot(Path file, long zxid) {

    /** Null if there is none. */
    public static NewestSnapshot in(Disk disk, Path directory) throws IOException {
        List<SnapshotFile> newestFirst = SnapshotFile.list(disk, directory);
        return newestFirst.isEmpty()
                ? null
                : new NewestSnapshot(
                        newestFirst.get(0).path(), newestFirst.get(0).zxid());
    }
}
