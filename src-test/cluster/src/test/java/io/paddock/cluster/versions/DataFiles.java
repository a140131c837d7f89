package io.paddock.cluster.versions;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.Adler32;

/** The snapshots and logs of one server. */
record DataFiles(Path directory) {

    private static final int LOG_HEADER_BYTES = 16;

    /** A record's checksum and length. */
    private static final int RECORD_HEADER_BYTES = 12;

    /** In a transaction, after the session, the cxid and the zxid. */
    private static final int TIME_OFFSET = 20;

    static DataFiles of(TestEnsemble ensemble, long sid) {
        return new DataFiles(ensemble.dataOf(sid));
    }

    List<Path> named(String prefix) throws IOException {
        return FileTree.list(directory, prefix + "*");
    }

    boolean logContains(String text) throws IOException {
        for (Path log : named("log.")) {
            if (Files.readString(log, StandardCharsets.ISO_8859_1).contains(text)) {
                return true;
            }
        }
        return false;
    }

    /** Makes this server's tree differ from the others' in one Stat, as ZooKeeper's replay of a fuzzy snapshot can. */
    void shiftTimeOf(String path) throws IOException {
        int shifted = 0;
        for (Path log : named("log.")) {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(log));
            int at = LOG_HEADER_BYTES;
            while (at + RECORD_HEADER_BYTES < bytes.limit() && bytes.getInt(at + Long.BYTES) > 0) {
                int length = bytes.getInt(at + Long.BYTES);
                int txn = at + RECORD_HEADER_BYTES;
                if (new String(bytes.array(), txn, length, StandardCharsets.ISO_8859_1).contains(path)) {
                    bytes.putLong(txn + TIME_OFFSET, bytes.getLong(txn + TIME_OFFSET) - 1);
                    Adler32 checksum = new Adler32();
                    checksum.update(bytes.array(), txn, length);
                    bytes.putLong(at, checksum.getValue());
                    shifted++;
                }
                at = txn + length + 1;
            }
            Files.write(log, bytes.array());
        }
        assertThat(shifted).as("transactions of %s in %s", path, directory).isEqualTo(1);
    }

    void deleteAll() throws IOException {
        FileTree.delete(directory);
    }
}
