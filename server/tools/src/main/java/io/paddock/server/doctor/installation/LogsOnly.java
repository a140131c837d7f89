package io.paddock.server.doctor.installation;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.log.TxnLogReader;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.snapshot.SnapshotFile;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.LoggedTxn;
import java.io.IOException;

/**
 * Recognizes valid data that has logs but no snapshot yet. With the default {@code snapCount}, ZooKeeper 3.4 can run for 50,000 writes or
 * more without a snapshot.
 */
public final class LogsOnly {

    public static final String FINDING =
            "There are logs but no snapshot. They appear to begin with the first write, which is normal for ZooKeeper 3.4.";
    public static final String REMEDY =
            "Unless a snapshot was lost, set snapshot.trust.empty=true until the server has written one.";

    private LogsOnly() {}

    public static boolean beginWithEmptyTree(Disk disk, DataDirs directories) throws IOException {
        for (SnapshotFile snapshot : SnapshotFile.list(disk, directories.snapshots())) {
            if (snapshot.looksComplete(disk)) {
                return false;
            }
        }
        try (TxnLogReader reader =
                TxnLogReader.recovering(disk, directories.logs(), 0, RecoveryOptions.RECORD_BYTES_MAX)) {
            if (!reader.next()
                    || !SnapshotFile.strays(disk, directories.snapshots()).isEmpty()) {
                return false;
            }
            // The reader accepts the start of any epoch. Only a digest can show that there was data before it.
            LoggedTxn first = LoggedTxn.decode(reader.payload());
            Tree tree = new Tree(0);
            Apply.replay(tree, first);
            return first.zxid() == 1 || first.digest() == null || first.digest().treeDigest() == tree.digest();
        } catch (DamagedData | MalformedRecord gapOrCorruption) {
            return false;
        }
    }
}
