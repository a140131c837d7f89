package io.paddock.server.storage.recovery;

import io.paddock.common.Zxid;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.io.FileName;
import io.paddock.server.storage.log.FsyncMark;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.log.ReachedZxid;
import io.paddock.server.storage.markers.StandaloneFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovery of a member of an ensemble. Data that cannot be trusted is no reason to stay away while the others can bring
 * everything back: it goes into {@link Quarantine}, and the member begins as one that may have lost its data.
 *
 * <p>Used once, by one thread, before the log is written.
 */
public final class MemberRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(MemberRecovery.class);

    private static final String WITHOUT_DATA = "it began without data";

    private final Disk disk;
    private final Path snapDirectory;
    private final Path logDirectory;
    private final RecoveryOptions options;
    private final Quarantine quarantine;
    private final boolean othersRestore;
    private final boolean votes;
    private boolean foundCorruptData;
    private String quarantinedFor;

    /** Null unless this server has the only copy of its log. */
    private String acceptedLoss;

    /**
     * @param othersRestore whether the other members are a quorum without this one
     * @param votes whether this member is a voter, which an observer has not to be asked for
     */
    public MemberRecovery(
            Disk disk,
            Path snapDirectory,
            Path logDirectory,
            RecoveryOptions options,
            boolean othersRestore,
            boolean votes) {
        this.disk = disk;
        this.snapDirectory = snapDirectory;
        this.logDirectory = logDirectory;
        this.options = options;
        this.quarantine = new Quarantine(disk, snapDirectory, logDirectory);
        this.othersRestore = othersRestore;
        this.votes = votes;
    }

    /**
     * Declares that no other voter has this server's transactions, so that {@link #run} throws if the newest log is missing.
     *
     * @param lossId the {@link ReachedZxid#lossId} that the operator has accepted, or an empty string
     */
    public void hasOnlyCopy(String lossId) {
        acceptedLoss = lossId;
    }

    /** As {@link Recovery#run}, but what nobody should believe is answered with the end -1. */
    public RecoveredState run() throws IOException {
        RecoveredState state = recover();
        if (state.shortened() && (votes || acceptedLoss != null)) {
            warnOfShortLog(state.lastZxid());
        }
        return votes ? state : state.asComplete();
    }

    private void warnOfShortLog(long lastZxid) throws IOException {
        boolean isUnreached = ReachedZxid.beyond(disk, snapDirectory, lastZxid) != null;
        Path mark = logDirectory.resolve(FsyncMark.NAME);
        String withholding = "\n  This server does not vote until it has synced from a leader, or until all voters are"
                + " running and have no quorum without it. It may lead a quorum that has older data.\n"
                + "  To accept the loss and vote at once, remove that file"
                + (isUnreached && disk.exists(mark) ? " and " + mark + "," : "")
                + " and restart this server.";
        LOG.warn(
                "The transaction log ends at {}, but {} records that more was fsynced. Either these files were"
                        + " copied from a running server, or the disk has lost acknowledged writes.{}",
                Zxid.toHex(lastZxid),
                isUnreached ? snapDirectory.resolve(ReachedZxid.NAME) : mark,
                acceptedLoss == null ? withholding : "");
    }

    private RecoveredState recover() throws IOException {
        String reason = quarantine.reason();
        if (reason == null && disk.exists(quarantine.marker())) {
            LOG.info("Removing {}: this server has synced from a leader since it was written", quarantine.marker());
            quarantine.lift();
        }
        if (WITHOUT_DATA.equals(reason) && recovery().markerExists()) { // The operator has said since that it is new.
            quarantine.lift();
            reason = null;
        }
        if (RecoveryJoin.REASON.equals(reason)) {
            // Even a voter that every quorum needs can wait: the survivor offers its snapshot without an election.
            quarantine.setAside();
            recovery().removeMarker();
            LOG.info("This server waits for the data of the ensemble that paddock recover --join has named");
            return recovery().lost();
        }
        RecoveredState proven = reason == null ? null : proven(Quarantine.divergedAt(reason));
        if (proven != null) {
            LOG.warn(
                    "This server's data had diverged from the leader's: {}.\n"
                            + "  All digests in the transaction log match, so only the data in memory was corrupt."
                            + " Continuing with the data on disk. If this happens again, test the machine's RAM.",
                    reason.strip());
            quarantine.lift();
            foundCorruptData = true;
            return proven;
        }
        if (reason == null) {
            try {
                return begin();
            } catch (DamagedData e) {
                // No leader can bring back what only a standalone server has acknowledged.
                if (!othersRestore
                        || !e.restorable()
                        || new StandaloneFile(disk, snapDirectory).mayHaveWrites(logDirectory)) {
                    throw e;
                }
                reason = e.finding();
                quarantine.declare(reason);
            }
        } else if (!othersRestore || Quarantine.isDisputed(reason)) {
            throw Damage.quarantined(quarantine.marker(), reason);
        } else {
            quarantine.declareUnproven(reason); // What is restored from now on would prove nothing of the time before.
        }
        List<Path> folders = quarantine.setAside();
        foundCorruptData = !folders.isEmpty();
        quarantinedFor = foundCorruptData ? reason : null;
        LOG.error(
                "This server's data is corrupt or incomplete and has been quarantined: {}.\n"
                        + "  {}. This server rejoins without voting, syncs a full snapshot from the leader, and"
                        + " then votes again.\n"
                        + "  No action is needed if the other servers have the correct data. If several servers"
                        + " log this error, or the others were given older data: keep all copies, find the"
                        + " intact copy, move it back from its quarantine directory, and remove {} on that"
                        + " server.",
                reason.strip(),
                folders.isEmpty() ? "Its files were moved aside earlier" : "Its files are now in " + folders,
                quarantine.marker());
        return recovery().lost();
    }

    /** After {@link #run}: whether it has quarantined files, or found that the previous process had diverged from the leader. */
    public boolean foundCorruptData() {
        return foundCorruptData;
    }

    /** After {@link #run}: why it has quarantined files, or null if it has not. */
    public String quarantinedFor() {
        return quarantinedFor;
    }

    /** A server that begins as one that may have lost its data is marked, until it has got everything. */
    private RecoveredState begin() throws IOException {
        if (votes && othersRestore && options.createEmpty() && recovery().findsNothing()) {
            LOG.info(
                    "No data in {}. If the reachable voters have no data either, this server votes and"
                            + " they form a new ensemble. Otherwise it first syncs from their leader",
                    snapDirectory);
            return recovery().lost().asFresh(); // The others know which it is (hazard H19).
        }
        RecoveredState state = recovery().run();
        if (state.lastZxid() == -1 && othersRestore) {
            quarantine.declare(WITHOUT_DATA);
        } else if (othersRestore || votes) {
            requireFirstLog(state.statistics());
        }
        return state;
    }

    /**
     * Numbers do not tell whether an epoch went on behind a snapshot, so a log that was removed there leaves no gap. But no digest behind it fits. A member
     * that led with such a tree would have the others take theirs for the wrong ones.
     */
    private void requireFirstLog(RecoveryStatistics found) throws IOException {
        boolean noneFits = found.digestMismatches() > 0 && found.digestMismatches() >= found.digestChecks() - 1;
        if (!noneFits || found.snapshot() == null || found.newerNodes() > 0 || found.earlyMismatches() > 0) {
            return;
        }
        long snapshotZxid = FileName.of(found.snapshot()).zxid();
        List<LogFile> logs = LogFile.list(disk, logDirectory);
        if (!logs.isEmpty() && Zxid.epoch(logs.get(0).zxid()) > Zxid.epoch(snapshotZxid)) {
            throw DamagedData.lost(
                    "Transactions are missing between " + found.snapshot() + " and "
                            + logs.get(0).path()
                            + ": no digest in the log matches the data tree. A log file may have been deleted"
                            + (othersRestore
                                    ? ""
                                    : ". If none was, start with -Dzookeeper.digest.enabled=false until the next snapshot"),
                    "");
        }
    }

    /**
     * What the disk holds, if it says itself that it is right: the log has the digest of the leader behind each transaction.
     *
     * @param divergedAt what must be reached; -1 if nothing can be proven
     * @return null if it is not proven
     */
    private RecoveredState proven(long divergedAt) throws IOException {
        if (divergedAt < 0 || !quarantine.holdsSnapshot()) {
            return null;
        }
        try {
            RecoveredState state = recovery().run();
            RecoveryStatistics statistics = state.statistics();
            // What is behind the divergence may be cut off, and then only what fits all the way is right.
            long mismatches = statistics.digestMismatches() + statistics.earlyMismatches();
            boolean right = statistics.digestChecks() > 0 && mismatches == 0;
            return right && state.lastZxid() >= divergedAt ? state : null;
        } catch (DamagedData e) {
            return null;
        }
    }

    private Recovery recovery() {
        Recovery recovery = new Recovery(disk, snapDirectory, logDirectory, options);
        if (acceptedLoss != null) {
            recovery.refuseLostLog(acceptedLoss);
        }
        return recovery;
    }
}
