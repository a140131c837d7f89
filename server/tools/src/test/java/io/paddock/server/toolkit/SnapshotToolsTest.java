package io.paddock.server.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The snapshot tools, on input that makes ZooKeeper's tools fail with a stack trace. Other tests compare the output of
 * both products.
 */
class SnapshotToolsTest {

    @TempDir
    private Path folder;

    @Test
    void aSnapshotWithAWrongChecksumIsShownAndReportedAsCorrupt() throws IOException {
        Path whole = ToolResult.copy("snapshot-and-log/data/version-2/snapshot.34", folder);
        String expected = ToolResult.program(SnapshotToolkit::run, whole).out();
        byte[] bytes = Files.readAllBytes(whole);
        bytes[bytes.length - 60] ^= 1;
        Files.write(whole, bytes);
        ToolResult look = ToolResult.program(SnapshotToolkit::run, whole);
        assertThat(look.exitCode()).isEqualTo(1);
        assertThat(look.out()).isEqualTo(expected);
        assertThat(look.err()).startsWith("Snapshot " + whole + " is corrupt: the checksum at byte ");
    }

    @Test
    void aTruncatedSnapshotIsReportedAsCorrupt() throws IOException {
        Path cut = ToolResult.copy("snapshot-truncated/data/version-2/snapshot.34", folder);
        ToolResult look = ToolResult.program(SnapshotSummary::run, cut, "/", 1);
        assertThat(look.exitCode()).isEqualTo(1);
        assertThat(look.out()).isEmpty();
        assertThat(look.err())
                .startsWith("Snapshot " + cut + " is corrupt: it ends after 2467 bytes, within a record.\n");
    }

    @Test
    void aMissingZnodeIsNamed() throws IOException {
        Path snapshot = ToolResult.copy("snapshot-and-log/data/version-2/snapshot.34", folder);
        ToolResult look = ToolResult.program(SnapshotSummary::run, snapshot, "/nix", 1);
        assertThat(look).isEqualTo(new ToolResult(1, "", "There is no znode /nix in " + snapshot + "\n"));
    }

    @Test
    void aThresholdMayExceedFourGigabytes() throws IOException {
        Path snapshot = ToolResult.copy("snapshot-and-log/data/version-2/snapshot.34", folder);
        ToolResult look =
                ToolResult.program(SnapshotComparison::run, "-l", snapshot, "-r", snapshot, "-b5000000000", "-n0");
        assertThat(look.out()).contains("larger than 5000000000 bytes").endsWith("All layers compared.\n");
    }

    /** "Aa" and "BB" have the same hash, so the table of ZooKeeper's tools turns their buckets into trees. */
    @Test
    void manySiblingsAreVisitedInTheOrderOfAHashSetOfTheirNames() throws IOException {
        Tree tree = Tree.empty(1);
        Set<String> names = new HashSet<>(8);
        for (int i = 0; i < 5_000; i++) {
            String name = i % 2 == 0
                    ? "kn\u00f6del-" + i
                    : Integer.toBinaryString(i).replace("0", "Aa").replace("1", "BB");
            names.add(name);
            tree.create(io.paddock.common.Path.of("/" + name), new byte[i % 3], Acl.OPEN, 0, -1, 1 + i, 1);
        }
        try (TreeCapture capture = tree.capture()) {
            new SnapshotWriter(new FileDisk(), folder, SnapshotOptions.DEFAULTS).write(capture);
        }
        Outline outline;
        try (InputStream in = Files.newInputStream(folder.resolve("snapshot.0"))) {
            outline = Outline.read(in, "snapshot.0");
        }
        assertThat(outline.bytes(0)).isEqualTo(4_999);
        for (Hierarchy hierarchy : List.of(Hierarchy.of(tree), outline)) {
            List<String> visited = new ArrayList<>();
            new TreeWalk(hierarchy).from(0, "/", (node, path, level) -> level == 0 || visited.add(path.substring(1)));
            assertThat(visited).isEqualTo(List.copyOf(names));
        }
    }

    @Test
    void aComparisonAsksAboutDepthsAndPaths() throws IOException {
        Path snapshot = ToolResult.copy("snapshot-and-log/data/version-2/snapshot.34", folder);
        ToolResult look = ToolResult.withAnswers(
                "1\n9\nfar\n/app\n/nix\n",
                SnapshotComparison::run,
                "-l",
                snapshot,
                "-r",
                snapshot,
                "-b0",
                "-n",
                "0",
                "-i");
        assertThat(look.exitCode()).isZero();
        assertThat(look.out())
                .contains("\nAnalysis for depth 1\nFiltered node /app of left size 31, right size 31\n")
                .contains("\nDepth must be in range [0, 4]\n")
                .contains("\nInput far is not valid. Depth must be in range [0, 4]. Path must be an absolute")
                .contains("\nAnalysis for node /app\nFiltered node /app/")
                .contains("\nPath /nix is neither found in left tree nor right tree.\n");
    }
}
