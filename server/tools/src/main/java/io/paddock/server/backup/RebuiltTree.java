package io.paddock.server.backup;

import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.common.wire.WireInput;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.log.TxnLogReader;
import io.paddock.server.storage.snapshot.SnapshotReader;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.UnknownAcl;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import java.io.IOException;

/**
 * The tree at a given moment, rebuilt from a backup's snapshot and the transactions up to that moment.
 *
 * @param timeMs the time of the last applied transaction
 * @param digestMatches whether the tree matches the digest that the server logged at that point; null if unknown
 */
record RebuiltTree(Tree tree, long timeMs, Boolean digestMatches) {

    /** The largest difference between the clocks of two leaders that counts as normal skew. */
    private static final long CLOCK_SKEW_MS_MAX = 10_000;

    /** Rebuilds the tree. The caller should have {@linkplain Backup#check verified the checksums}. */
    static RebuiltTree of(Disk disk, Backup backup, Moment moment) throws BackupProblem, IOException {
        Manifest manifest = backup.manifest();
        SnapshotReader.Facts facts = SnapshotReader.facts(disk, backup.snapshot());
        Tree tree = SnapshotReader.read(disk, backup.snapshot()).tree();
        tree.lastZxid(manifest.first().zxid());
        long timeMs = manifest.first().timeMs();
        Boolean matches = null;
        boolean startsEpoch = false;
        try (TxnLogReader reader =
                TxnLogReader.following(disk, backup.files(), manifest.first().zxid())) {
            while (tree.lastZxid() < manifest.last().zxid() && reader.next()) {
                LoggedTxn logged = LoggedTxn.decode(reader.payload());
                if (!moment.includes(logged.zxid(), logged.header().timeMs())) {
                    startsEpoch = logged.zxid() == moment.zxid() + 1;
                    if (moment.isTime()) {
                        requireNoEarlierTime(reader, backup, moment, tree.lastZxid(), logged.header());
                    }
                    break;
                }
                Apply.replay(tree, logged);
                timeMs = logged.header().timeMs();
                if (!(logged.txn() instanceof Txn.Failure)) {
                    matches = logged.digest() == null ? null : logged.digest().treeDigest() == tree.digest();
                }
            }
        }
        // A new leader reports a zxid with counter 0. No transaction has that zxid; it denotes the state before the
        // epoch.
        if (moment.zxid() != Long.MAX_VALUE && moment.zxid() != tree.lastZxid() && !startsEpoch) {
            throw new BackupProblem("The backup " + backup.folder() + " has no transaction " + moment
                    + ". The last transaction before it is " + Zxid.toHex(tree.lastZxid()) + ".");
        }
        // ZooKeeper's snapshots are fuzzy: they may contain parts of transactions that were applied during the write.
        if (tree.lastZxid() < facts.newestZxid()) {
            throw new BackupProblem("The snapshot of " + backup.folder()
                    + " is fuzzy: it contains parts of later transactions. The earliest"
                    + " state that it can restore is zxid " + Zxid.toHex(facts.newestZxid()) + ".");
        }
        Path withoutAcl = UnknownAcl.findUser(tree);
        if (withoutAcl != null && !Boolean.getBoolean("paddock.trustMissingAcls")) {
            throw new BackupProblem(
                    "The snapshot of " + backup.folder() + " lacks the ACL of " + withoutAcl
                            + ". If the ACL was set while the snapshot was written, choose a later time or zxid. JVMFLAGS=-Dpaddock.trustMissingAcls=true restores such znodes with an ACL that denies all access.");
        }
        tree.restored();
        return new RebuiltTree(tree, timeMs, matches);
    }

    /**
     * Throws if the requested time is ambiguous. After a clock was set back, the log contains the same times twice, and it does not show
     * whether the clock was wrong before or after it was set back.
     */
    private static void requireNoEarlierTime(
            TxnLogReader rest, Backup backup, Moment moment, long earliestCandidateZxid, TxnHeader firstOmitted)
            throws BackupProblem, IOException {
        long latestCandidateZxid = earliestCandidateZxid;
        long lastZxidBeforeClockStep = firstOmitted.zxid();
        boolean steppedBack = false;
        while (rest.next() && rest.zxid() <= backup.manifest().last().zxid()) {
            long timeMs = TxnHeader.read(new WireInput(rest.payload())).timeMs();
            if (timeMs <= moment.timeMs()) {
                latestCandidateZxid = rest.zxid();
            }
            steppedBack |= timeMs < firstOmitted.timeMs() - CLOCK_SKEW_MS_MAX;
            if (!steppedBack) {
                lastZxidBeforeClockStep = rest.zxid();
            }
        }
        if (latestCandidateZxid != earliestCandidateZxid) {
            throw new BackupProblem("The time " + moment + " is ambiguous: the times of the transactions in "
                    + backup.folder() + " go back. Use --zxid " + Zxid.toHex(latestCandidateZxid)
                    + " if a clock was ahead and has been corrected, or --zxid " + Zxid.toHex(earliestCandidateZxid)
                    + " if a clock fell behind later.");
        }
        if (steppedBack) {
            throw new BackupProblem("The time " + moment + " is ambiguous: the next transactions in "
                    + backup.folder() + " may be older than their times, because a clock was set back after them."
                    + " Use --zxid " + Zxid.toHex(earliestCandidateZxid) + " to omit them, or --zxid "
                    + Zxid.toHex(lastZxidBeforeClockStep)
                    + " to include them.");
        }
    }
}
