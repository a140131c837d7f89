package io.paddock.server.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Repair and truncation by the transaction log tool. Other tests compare its output with ZooKeeper's, byte for byte.
 */
class TxnLogToolkitTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"flip-payload", "flip-checksum", "flip-eor"})
    void aRepairedCopyHasEveryTransactionAndNoFlaw(String fixture) throws IOException {
        Path log = ToolResult.copy(fixture + "/data/version-2/log.1", folder);
        byte[] before = Files.readAllBytes(log);
        ToolResult repair = ToolResult.program(TxnLogToolkit::run, "-ry", log);
        assertThat(repair.exitCode()).isZero();
        assertThat(repair.out())
                .contains("\nCRC FIXED - ")
                .endsWith("EOF reached after 14 txns.\nRecovery file " + log
                        + ".fixed has been written with 1 fixed CRC error(s)\n");
        ToolResult look = ToolResult.program(TxnLogToolkit::run, log + ".fixed");
        assertThat(look.exitCode()).isZero();
        assertThat(look.err()).isEmpty();
        assertThat(look.out()).doesNotContain("CRC").endsWith("\nEOF reached after 14 txns.\n");
        assertThat(log).hasBinaryContent(before);
    }

    @Test
    void copiesOfALogArePrivateToItsOwner() throws IOException {
        Path log = ToolResult.copy("flip-payload/data/version-2/log.1", folder);
        if (Files.getAttribute(log, "unix:uid").equals(0)) {
            Files.setAttribute(log, "unix:uid", 4321);
        }
        ToolResult.program(TxnLogToolkit::run, "-ry", log);
        ToolResult.program(TxnLogToolkit::run, "-c", "-z", "6", log);
        for (String suffix : List.of(".fixed", ".chopped6")) {
            assertThat(Files.getPosixFilePermissions(Path.of(log + suffix)))
                    .as(suffix)
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(Files.getOwner(Path.of(log + suffix))).isEqualTo(Files.getOwner(log));
        }
    }

    @Test
    void aCopyOfALogReplacesNoLink() throws IOException {
        Path log = ToolResult.copy("flip-payload/data/version-2/log.1", folder);
        Path fixed = Files.createSymbolicLink(Path.of(log + ".fixed"), folder.resolve("missing"));
        Path chopped = Files.createSymbolicLink(Path.of(log + ".chopped6"), log);
        assertThat(ToolResult.program(TxnLogToolkit::run, "-ry", log).err()).contains("already exists");
        assertThat(ToolResult.program(TxnLogToolkit::run, "-c", "-z", "6", log).err())
                .contains("not a regular file");
        assertThat(fixed).isSymbolicLink();
        assertThat(chopped).isSymbolicLink();
    }

    @Test
    void answeringNoKeepsTheWrongChecksum() throws IOException {
        Path log = ToolResult.copy("flip-payload/data/version-2/log.1", folder);
        ToolResult repair = ToolResult.withAnswers("perhaps\nNo\n", TxnLogToolkit::run, "--recover", log);
        assertThat(repair.out())
                .contains("Would you like to fix it (Yes/No/Abort) ? Would you like to fix it (Yes/No/Abort) ? EOF")
                .endsWith("with 0 fixed CRC error(s)\n");
        byte[] copy = Files.readAllBytes(Path.of(log + ".fixed"));
        assertThat(copy).isEqualTo(Arrays.copyOf(Files.readAllBytes(log), copy.length));
    }

    @ParameterizedTest
    @CsvSource({"abort, 0, Recovery aborted.", "'', 1, No answer on standard input."})
    void anAbortedRepairLeavesNoFile(String answer, int exitCode, String message) throws IOException {
        Path log = ToolResult.copy("flip-payload/data/version-2/log.1", folder);
        ToolResult repair = ToolResult.withAnswers(answer, TxnLogToolkit::run, "-r", log);
        assertThat(repair.exitCode()).isEqualTo(exitCode);
        assertThat(repair.err()).contains(message);
        assertThat(filesBeside(log)).isEmpty();
    }

    @Test
    void aFileThatWasRepairedBeforeIsNotReplaced() throws IOException {
        Path log = ToolResult.copy("flip-payload/data/version-2/log.1", folder);
        Files.createFile(Path.of(log + ".fixed"));
        ToolResult repair = ToolResult.program(TxnLogToolkit::run, "-ry", log);
        assertThat(repair)
                .isEqualTo(new ToolResult(1, "", "Recovery file " + log + ".fixed already exists or not writable\n"));
    }

    /** Two of the files are damaged right behind the transaction. */
    @ParameterizedTest
    @CsvSource({"snapshot-and-log, 0x5, 5", "flip-payload, 6, 6", "flip-length, 0x6, 6"})
    void aCutCopyEndsWithTheTransactionThatWasAskedFor(String fixture, String zxid, long records) throws IOException {
        Path log = ToolResult.copy(fixture + "/data/version-2/log.1", folder);
        ToolResult cut = ToolResult.program(TxnLogToolkit::run, "-c", "-z", zxid, log);
        String header = "ZooKeeper Transactional Log File with dbid 0 txnlog format version 2\n";
        assertThat(cut)
                .isEqualTo(new ToolResult(
                        0, header + "Chopping at " + records + " new log has " + records + " records\n", ""));
        ToolResult look = ToolResult.program(TxnLogToolkit::run, log + ".chopped" + records);
        assertThat(look.err()).isEmpty();
        assertThat(look.out())
                .contains("zxid 0x" + records + " ")
                .endsWith("\nEOF reached after " + records + " txns.\n");
    }

    @Test
    void aCutAtTheLastTransactionIsNoFailure() throws IOException {
        Path log = ToolResult.copy("snapshot-and-log/data/version-2/log.1", folder);
        ToolResult cut = ToolResult.program(TxnLogToolkit::run, "--chop", "--zxid=0x34", log);
        assertThat(cut.exitCode()).isZero();
        assertThat(cut.out()).endsWith("EOF reached after 52 txns.\nChopping at 34 new log has 52 records\n");
        assertThat(Path.of(log + ".chopped52")).exists();
    }

    @Test
    void aCutAtAnotherTransactionFailsAndLeavesNoFile() throws IOException {
        Path log = ToolResult.copy("snapshot-and-log/data/version-2/log.1", folder);
        ToolResult cut = ToolResult.program(TxnLogToolkit::run, "-c", "-z", "0", log);
        assertThat(cut.exitCode()).isEqualTo(2);
        assertThat(cut.out()).endsWith("This log does not contain zxid 0\nGot exception: Failed to chop log.1\n");
        assertThat(filesBeside(log)).isEmpty();
    }

    @Test
    void anInvalidRecordIsReportedAndTheRestIsShown() throws IOException {
        Path log = ToolResult.copy("snapshot-and-log/data/version-2/log.1", folder);
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(16 + 12 + 28); // The type of the first transaction.
            file.writeInt(99);
        }
        ToolResult look = ToolResult.program(TxnLogToolkit::run, log);
        assertThat(look.exitCode()).isEqualTo(1);
        assertThat(look.out())
                .contains(
                        "\nCRC ERROR - 48 bytes at byte 16 are not a valid transaction: the transaction has the unknown type 99\n")
                .endsWith("\nEOF reached after 52 txns.\n");
    }

    private static List<Path> filesBeside(Path log) throws IOException {
        try (Stream<Path> files = Files.list(log.getParent())) {
            return files.filter(file -> !file.equals(log)).toList();
        }
    }
}
