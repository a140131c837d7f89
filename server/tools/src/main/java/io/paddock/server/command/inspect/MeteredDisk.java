package io.paddock.server.command.inspect;

import io.paddock.client.cli.output.Progress;
import io.paddock.server.doctor.installation.ReadOnlyDisk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.toolkit.ProgressReportingFile;
import java.io.IOException;
import java.nio.file.Path;

/** A read-only disk that shows how much of the current file has been read. Used by one thread. */
final class MeteredDisk extends ReadOnlyDisk {

    private final Progress progress;

    MeteredDisk(Progress progress) {
        this.progress = progress;
    }

    @Override
    public DiskFile read(Path file) throws IOException {
        progress.begin("Reading " + file.getFileName(), size(file));
        return new ProgressReportingFile(file, progress);
    }
}
