package io.paddock.server.storage.log;

import io.paddock.common.Zxid;
import io.paddock.server.storage.io.DamagedData;
import java.nio.file.Path;

/** The error messages for a corrupt transaction log: what is wrong, where, what is lost, and what to do. */
public final class LogCorruptionErrors {

    private LogCorruptionErrors() {}

    /**
     * Returns the error for an unreadable position in a log.
     *
     * @param after a description of what follows that position, or null
     */
    static DamagedData inLog(LogFile log, LogFileEnd end, long lastGoodZxid, String after) {
        String finding = "Transaction log " + log.path() + " is corrupt at byte " + end.offset() + ": " + end.detail()
                + ".\n"
                + "  The last good transaction before it is " + Zxid.toHex(lastGoodZxid)
                + "; the first lost transaction is "
                + Zxid.toHex(lastGoodZxid + 1) + (after == null ? "" : "; " + after);
        return DamagedData.lost(finding, DamagedData.advice(log.path().getParent()));
    }

    /** Returns the error for a transaction with a correct checksum and invalid content. */
    public static DamagedData inTransaction(Path log, long offset, long zxid, String detail) {
        String finding = "Transaction log " + log + " is corrupt at byte " + offset
                + ": the checksum of transaction "
                + Zxid.toHex(zxid) + " is correct, but " + detail + ".\n"
                + "  The last good transaction before it is " + Zxid.toHex(zxid - 1)
                + "; the first lost transaction is "
                + Zxid.toHex(zxid);
        return DamagedData.lost(finding, DamagedData.advice(log.getParent()));
    }

    static DamagedData gap(LogFile log, long offset, long lastZxid, long foundZxid) {
        String finding = "Transactions are missing: zxid " + Zxid.toHex(lastZxid) + " is followed by "
                + Zxid.toHex(foundZxid) + ", in " + log.path() + " at byte " + offset + ".\n"
                + "  The last good transaction is " + Zxid.toHex(lastZxid) + "; the first lost transaction is "
                + Zxid.toHex(lastZxid + 1) + ". A log file may have been deleted, or a newer snapshot is corrupt";
        return DamagedData.lost(finding, DamagedData.advice(log.path().getParent()));
    }

    static DamagedData backwards(LogFile log, long offset, long lastZxid, long foundZxid) {
        String finding = "Transaction log " + log.path() + " is out of order at byte " + offset + ": zxid "
                + Zxid.toHex(lastZxid) + " is followed by " + Zxid.toHex(foundZxid)
                + ", which is not a duplicate of an earlier transaction.\n"
                + "  This directory mixes log files of two different histories";
        return DamagedData.lost(finding, DamagedData.advice(log.path().getParent()));
    }
}
