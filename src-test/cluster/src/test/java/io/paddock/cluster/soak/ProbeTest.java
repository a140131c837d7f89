package io.paddock.cluster.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProbeTest {

    @Test
    void divergedCopiesCountAsFilesOnlyBeyondTheirLimit(@TempDir Path directory) throws IOException {
        long before = Probe.disk(directory).get(Resource.FILES);
        Files.writeString(directory.resolve("paddock.diverged-1-snapshot.5"), "x");
        for (int copy = 1; copy <= 100; copy++) {
            Files.writeString(directory.resolve("paddock.diverged-" + copy + "-log"), "x");
        }
        assertThat(Probe.disk(directory))
                .containsEntry(Resource.FILES, before)
                .containsEntry(Resource.DISK_BYTES, 101L);

        Files.createFile(directory.resolve("paddock.diverged-101-log"));
        Files.createFile(directory.resolve("log.1"));
        assertThat(Probe.disk(directory)).containsEntry(Resource.FILES, before + 2);
    }
}
