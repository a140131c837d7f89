package io.paddock.server.toolkit;

import io.paddock.common.Zxid;
import io.paddock.server.storage.log.InspectedLog;
import java.nio.file.Path;

/** The messages for faults in a log: the position, the fault, what is lost, and what to do. */
final class LogFindings {

    private LogFindings() {}

    /** Describes an incomplete last record, which is normal after a crash and is not corruption. */
    static String torn(Path file, InspectedLog.Finding finding) {
        return file + " ends at byte " + finding.offset() + " in an incomplete record (" + finding.detail()
                + ").\n  This is normal for the newest log after a crash. The server recovers up to the"
                + " previous record"
                + lastGood(finding) + "; no acknowledged write is lost.";
    }

    /** @param repairable whether the transaction itself can be read */
    static String damaged(Path file, InspectedLog.Finding finding, boolean repairable) {
        StringBuilder text =
                new StringBuilder(file + " is corrupt at byte " + finding.offset() + ": " + finding.detail() + ".\n");
        if (finding.lastGoodZxid() < 0) {
            text.append("  No transaction before it can be read");
        } else {
            text.append("  The last good transaction before it is ").append(Zxid.toHex(finding.lastGoodZxid()));
        }
        if (finding.behind() != null) {
            text.append("; the good transaction ")
                    .append(Zxid.toHex(finding.behind().zxid()))
                    .append(" follows at byte ")
                    .append(finding.behind().offset());
        }
        text.append(".\n  If another server of the ensemble has intact data: start this server with an"
                + " empty data directory.\n");
        if (repairable) {
            text.append("  Otherwise: -r writes a repaired copy.");
        } else if (finding.lastGoodZxid() >= 0) {
            text.append("  Otherwise, if losing the later transactions is acceptable: -c -z ")
                    .append(Zxid.toHex(finding.lastGoodZxid()))
                    .append(" writes a copy that is truncated before the corruption.");
        } else {
            text.append("  Otherwise: restore a backup.");
        }
        return text.toString();
    }

    static String wrongChecksums(Path file, int count) {
        return file + " holds " + count + (count == 1 ? " transaction" : " transactions")
                + " with a wrong checksum: a server cannot start from this log.\n"
                + "  If another server of the ensemble has intact data: start this server with an empty"
                + " data directory.\n"
                + "  Otherwise: -r writes a copy with recomputed checksums. It does not repair the data,"
                + " so check those transactions.";
    }

    private static String lastGood(InspectedLog.Finding finding) {
        return finding.lastGoodZxid() < 0 ? "" : ", " + Zxid.toHex(finding.lastGoodZxid());
    }
}
