package io.paddock.server.storage;

import io.paddock.common.Zxid;
import java.nio.file.Path;
import java.util.List;

/** The words for each way in which the files can be damaged: what, where, what is lost, and what to do. */
final class Damage {

    private Damage() {}

    /**
     * A place in a log that cannot be read.
     *
     * @param after what was found behind it, or null
     */
    static DamagedData inLog(LogFile log, LogFileEnd end, long lastGoodZxid, String after) {
        String finding = "Transaction log " + log.path() + " is corrupt at byte " + end.offset() + ": " + end.detail()
                + ".\n"
                + "  The last good transaction before it is " + Zxid.toHex(lastGoodZxid)
                + "; the first lost transaction is "
                + Zxid.toHex(lastGoodZxid + 1) + (after == null ? "" : "; " + after);
        return DamagedData.lost(finding, advice(log.path().getParent()));
    }

    /** A transaction that is whole but cannot be what it says. */
    static DamagedData inTransaction(Path log, long offset, long zxid, String detail) {
        String finding = "Transaction log " + log + " is corrupt at byte " + offset
                + ": the checksum of transaction "
                + Zxid.toHex(zxid) + " is correct, but " + detail + ".\n"
                + "  The last good transaction before it is " + Zxid.toHex(zxid - 1)
                + "; the first lost transaction is "
                + Zxid.toHex(zxid);
        return DamagedData.lost(finding, advice(log.getParent()));
    }

    static DamagedData gap(LogFile log, long offset, long lastZxid, long foundZxid) {
        String finding = "Transactions are missing: zxid " + Zxid.toHex(lastZxid) + " is followed by "
                + Zxid.toHex(foundZxid) + ", in " + log.path() + " at byte " + offset + ".\n"
                + "  The last good transaction is " + Zxid.toHex(lastZxid) + "; the first lost transaction is "
                + Zxid.toHex(lastZxid + 1) + ". A log file may have been deleted, or a newer snapshot is corrupt";
        return DamagedData.lost(finding, advice(log.path().getParent()));
    }

    static DamagedData backwards(LogFile log, long offset, long lastZxid, long foundZxid) {
        String finding = "Transaction log " + log.path() + " is out of order at byte " + offset + ": zxid "
                + Zxid.toHex(lastZxid) + " is followed by " + Zxid.toHex(foundZxid)
                + ", which is not a duplicate of an earlier transaction.\n"
                + "  This directory mixes log files of two different histories";
        return DamagedData.lost(finding, advice(log.path().getParent()));
    }

    static DamagedData noSnapshot(Path snapDirectory, Path logDirectory) {
        return new DamagedData("No snapshot found, but there are log entries. Something is broken!\n"
                + "  " + snapDirectory + " holds no usable snapshot, " + logDirectory + " holds transaction logs.\n"
                + "  If this is the first start after release 3.4 or early 3.5: set snapshot.trust.empty=true for one"
                + " start.\n"
                + "  Otherwise the snapshots were lost: check dataDir and dataLogDir.\n"
                + advice(logDirectory));
    }

    /** Nothing but copies, which nobody should take for an empty database. */
    static DamagedData onlyCopies(Path snapDirectory, List<String> copies, String formerName) {
        String finding = copies(snapDirectory, copies, formerName)
                + ".\n  To start with an empty database: move the copies to another directory";
        return DamagedData.lost(finding, "  This server stopped rather than serve an empty database.");
    }

    /** The logs may go on behind a copy: for the operator to say, whatever snapshot.trust.empty is. */
    static DamagedData copiesBesideLogs(Path snapDirectory, List<String> copies, String formerName) {
        return new DamagedData(copies(snapDirectory, copies, formerName)
                + ".\n  If the transaction logs do not need that snapshot: move the copies to another"
                + " directory.\n"
                + "  This server stopped rather than serve data with missing transactions.");
    }

    private static String copies(Path snapDirectory, List<String> copies, String formerName) {
        return "There is no snapshot in " + snapDirectory + ", only " + String.join(", ", copies)
                + " (not a valid snapshot file name).\n"
                + "  The server never reads such copies. To start from a copy, give it its original"
                + " name, such as "
                + formerName;
    }

    static DamagedData noValidSnapshot(Path snapDirectory, String problems) {
        return DamagedData.lost(
                "Not able to find valid snapshots in " + snapDirectory + ":\n" + problems.stripTrailing(),
                advice(snapDirectory));
    }

    static DamagedData snapshotNotReached(SnapshotFile damaged, long lastZxid) {
        String finding = "Transactions are missing: snapshot " + damaged.path()
                + " cannot be read, and the other snapshots and logs end at " + Zxid.toHex(lastZxid) + ".\n"
                + "  The snapshot's name shows that " + Zxid.toHex(damaged.zxid())
                + " was applied; the first lost transaction is "
                + Zxid.toHex(lastZxid + 1);
        return DamagedData.lost(
                finding,
                advice(damaged.path().getParent()) + "\n"
                        + "  To accept the data loss: move " + damaged.path()
                        + " to another directory and start again.");
    }

    /** Data that was found wrong before, and nobody can bring it back. */
    static DamagedData quarantined(Path marker, String reason) {
        return new DamagedData("The data is quarantined by " + marker + ": " + reason.strip() + ".\n"
                + "  This server stopped rather than serve that data. Compare it with the data of the"
                + " other servers. If it is correct, remove " + marker
                + " and restart; otherwise restore the newest intact copy or backup.");
    }

    private static String advice(Path directory) {
        return "  This server stopped rather than serve data with missing transactions.\n"
                + "  If the other servers of the ensemble have a quorum: move " + directory
                + " aside and restart this server; it syncs from the leader.\n"
                + "  Otherwise: back up every server's data directory. Start a standalone server on a"
                + " second copy of each; its log shows the last intact zxid. Continue with the copy that"
                + " has the highest zxid, or restore a backup.\n"
                + "  bin/zkTxnLogToolkit.sh dumps a transaction log, and can write a copy that is"
                + " repaired or truncated before the corruption.";
    }
}
