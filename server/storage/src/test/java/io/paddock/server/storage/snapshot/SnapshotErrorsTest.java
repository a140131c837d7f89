package io.paddock.server.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.FaultyDisk;
import io.paddock.server.storage.LogLines;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.recovery.Recovery;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.recovery.SuppliedSnapshot;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.tree.UnknownAcl;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SnapshotErrorsTest {

    private final SimDisk disk = Records.disk();
    private final Tree tree = new Tree(1);

    @ParameterizedTest
    @EnumSource(Compression.class)
    void toolsReportATruncationAtAnyByte(Compression compression) throws IOException {
        // Without the optional sections, no prefix of the file is a valid snapshot.
        Path file = write(new SnapshotOptions(compression, false, false));
        String name = file.getFileName().toString();

        for (int length = 0; length < disk.size(file); length++) {
            byte[] bytes = disk.tryRead(file, 0, length).array();
            assertThat(problemOf(() -> SnapshotReader.inspect(new ByteArrayInputStream(bytes), name)
                            .damage()))
                    .as("inspect %d bytes", length)
                    .isNotBlank();
            assertThat(problemOf(() -> list(bytes, name)))
                    .as("list %d bytes", length)
                    .isNotBlank();
        }
    }

    @Test
    void toolsReportATruncatedChecksumOfGzip() throws IOException {
        Path file = write(new SnapshotOptions(Compression.GZ, true, true));

        assertThat(list(disk.tryRead(file, 0, (int) disk.size(file) - 1).array(), "snapshot.0.gz"))
                .isEqualTo("the compressed file is truncated");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 1, not a Snappy stream",
        "15, 2, needs a reader of version 3",
        "16, 128, a Snappy chunk has the length -",
        "17, 8, is truncated"
    })
    void corruptSnappyFramingIsRefused(int position, int bits, String message) throws IOException {
        Path file = write(new SnapshotOptions(Compression.SNAPPY, true, true));
        disk.flip(file, position, bits);

        assertThatThrownBy(() -> SnapshotReader.check(disk, new SnapshotFile(file, 0, Compression.SNAPPY)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aSnapshotWithoutZnodesIsRefused() {
        WireOutput file = new WireOutput();
        SnapshotFormat.header(file);
        byte[] bytes = file.int32(0).int32(0).string(SnapshotFormat.END).toByteArray();

        assertThatThrownBy(() -> list(bytes, "snapshot.0"))
                .isInstanceOf(DamagedSnapshot.class)
                .hasMessageEndingWith("the root is missing");
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void aSuppliedSnapshotNeedsItsLastZxid(Compression compression) throws IOException {
        Path upload = Records.LOGS.resolve("upload");
        disk.rename(write(new SnapshotOptions(compression, true, false)), upload);

        assertThatThrownBy(() -> SuppliedSnapshot.read(disk, upload, RecoveryOptions.defaults(1)))
                .hasMessageStartingWith("it does not record its last zxid");
    }

    @Test
    void aStartNamesAZnodeWhoseAclIsMissing() throws IOException {
        tree.create(io.paddock.common.Path.of("/a"), null, UnknownAcl.LIST, 0, -1, 1, 1);
        tree.lastZxid(1);
        write(SnapshotOptions.DEFAULTS);

        try (LogLines log = new LogLines(Recovery.class)) {
            new Recovery(disk, Records.LOGS, Records.LOGS, RecoveryOptions.defaults(1)).run();
            assertThat(log.lines()).anyMatch(line -> line.startsWith("WARN The ACL of /a,"));
        }
    }

    @Test
    void aClosedConnectionToALearnerIsAnIoException() throws IOException {
        tree.create(io.paddock.common.Path.of("/a"), new byte[1 << 20], null, 0, -1, 1, 1);
        OutputStream connection = OutputStream.nullOutputStream();
        connection.close();

        try (TreeCapture capture = tree.capture()) {
            assertThatThrownBy(() -> SnapshotWriter.streamToLearner(capture, connection))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void aDraftThatCannotBeCreatedDoesNotFailTheTransfer() {
        try (SnapshotDraft draft = SnapshotDraft.begin(disk, Path.of("/missing"))) {
            assertThat(draft.finish(1, 0, SnapshotOptions.DEFAULTS).get()).isNull();
        }
    }

    @Test
    void aFailedCleanupDoesNotHideWhyTheSnapshotFailed() {
        IOException cleanup = new IOException("Read-only file system");
        Disk faulty =
                FaultyDisk.failing(disk, "deleteIfExists", Records.LOGS.resolve("unfinished-snapshot.0"), cleanup);
        disk.failForceAfter(0);

        try (TreeCapture capture = tree.capture()) {
            assertThatThrownBy(() -> new SnapshotWriter(faulty, Records.LOGS, SnapshotOptions.DEFAULTS).write(capture))
                    .hasMessageContaining("Input/output error")
                    .hasSuppressedException(cleanup);
        }
    }

    private Path write(SnapshotOptions options) throws IOException {
        try (TreeCapture capture = tree.capture()) {
            return new SnapshotWriter(disk, Records.LOGS, options).write(capture);
        }
    }

    private static String list(byte[] file, String name) throws IOException {
        return SnapshotPaths.list(new ByteArrayInputStream(file), name, (bytes, path, pathLength, dataBytes) -> {});
    }

    private interface Tool {
        String findProblem() throws IOException;
    }

    private static String problemOf(Tool tool) {
        try {
            return tool.findProblem();
        } catch (IOException e) {
            return e.getMessage();
        }
    }
}
