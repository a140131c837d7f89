package io.paddock.server.storage.io;

import java.nio.file.Path;

/** The files do not hold a history without holes. Nothing was changed on disk. */
public final class DamagedData extends StorageProblem {

    private static final long serialVersionUID = 1L;

    private final String finding;
    private final boolean restorable;
    private final String advice;
    private final boolean needsOperator;

    public DamagedData(String message) {
        this(message, "", false, false);
    }

    private DamagedData(String finding, String advice, boolean restorable, boolean needsOperator) {
        super(advice.isEmpty() ? finding : finding + ".\n" + advice, null);
        this.finding = finding;
        this.restorable = restorable;
        this.advice = advice;
        this.needsOperator = needsOperator;
    }

    /**
     * Acknowledged transactions may be missing.
     *
     * @param finding without a full stop
     * @param advice for a server that stays away
     */
    public static DamagedData lost(String finding, String advice) {
        return new DamagedData(finding, advice, true, false);
    }

    /**
     * Only an operator can decide how to continue, so a supervisor should not restart the server.
     *
     * @param finding without a full stop
     */
    public static DamagedData needsOperator(String finding, String advice) {
        return new DamagedData(finding, advice, false, true);
    }

    /** Returns what the operator must do before another start can succeed, or null for any other kind of damage. */
    public String operatorSteps() {
        return needsOperator ? advice : null;
    }

    /** Returns what an operator can do about lost transactions in the directory. */
    public static String advice(Path directory) {
        return "  This server stopped rather than serve data with missing transactions.\n"
                + "  If the other servers of the ensemble have a quorum: move " + directory
                + " aside and restart this server; it syncs from the leader.\n"
                + "  Otherwise: back up every server's data directory. Start a standalone server on a"
                + " second copy of each; its log shows the last intact zxid. Continue with the copy that"
                + " has the highest zxid, or restore a backup.\n"
                + "  bin/zkTxnLogToolkit.sh dumps a transaction log, and can write a copy that is"
                + " repaired or truncated before the corruption.";
    }

    /** What is wrong, without the advice. */
    public String finding() {
        return finding;
    }

    /** Whether a leader can bring back what is missing. Otherwise it is for the operator to say what the files are. */
    public boolean restorable() {
        return restorable;
    }
}
