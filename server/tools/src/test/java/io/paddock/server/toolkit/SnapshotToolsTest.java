package io.paddock.server.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the tools for snapshots do where Apache's end in a trace. For the rest they are compared with those. */
class SnapshotToolsTest {

    @TempDir
    private Path folder;

    @Test
    void aSnapshotWithAWrongSealIsShownAndCalledDamaged() throws IOException {
        Path whole = Called.copy("snapshot-and-log/data/version-2/snapshot.34", folder);
        String expected = Called.program(SnapshotToolkit::run, whole).out();
        byte[] bytes = Files.readAllBytes(whole);
        bytes[bytes.length - 60] ^= 1;
        Files.write(whole, bytes);
        Called look = Called.program(SnapshotToolkit::run, whole);
        assertThat(look.exitCode()).isEqualTo(1);
        assertThat(look.out()).isEqualTo(expected);
        assertThat(look.err()).startsWith("Snapshot " + whole + " is corrupt: the checksum at byte ");
    }

    @Test
    void aSnapshotThatIsCutOffIsCalledDamaged() throws IOException {
        Path cut = Called.copy("snapshot-truncated/data/version-2/snapshot.34", folder);
        Called look = Called.program(SnapshotSummary::run, cut, "/", 1);
        assertThat(look.exitCode()).isEqualTo(1);
        assertThat(look.out()).isEmpty();
        assertThat(look.err())
                .startsWith("Snapshot " + cut + " is corrupt: it ends after 2467 bytes, within a record.\n");
    }

    @Test
    void aZnodeThatIsNotThereIsNamed() throws IOException {
        Path snapshot = Called.copy("snapshot-and-log/data/version-2/snapshot.34", folder);
        Called look = Called.program(SnapshotSummary::run, snapshot, "/nix", 1);
        assertThat(look).isEqualTo(new Called(1, "", "There is no znode /nix in " + snapshot + "\n"));
    }

    @Test
    void aComparisonAsksAboutDepthsAndPaths() throws IOException {
        Path snapshot = Called.copy("snapshot-and-log/data/version-2/snapshot.34", folder);
        Called look = Called.withAnswers(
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
