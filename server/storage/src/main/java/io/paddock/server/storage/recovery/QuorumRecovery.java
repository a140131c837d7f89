package io.paddock.server.storage.recovery;

import io.paddock.common.Zxid;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.replica.context.RecoveryMark;
import io.paddock.server.storage.Disk;
import io.paddock.server.tree.Tree;
import io.paddock.server.zab.history.EpochMargin;
import io.paddock.server.zab.history.HistoryReport;
import io.paddock.server.zab.wire.HistoryEnd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * The decisions and the file steps of {@code paddock recover}, which makes a stopped server's data the start of a new history (decision 0043).
 *
 * <p>The snapshot comes before the member list, so a crash never leaves the old sessions under the new voters. A repeated recovery takes a new epoch,
 * because other servers may have fetched the first snapshot.
 *
 * <p>Used once, by one thread that holds the {@link DirectoryLock}.
 */
public final class QuorumRecovery {

    /** Writes the member list durably. */
    public interface MemberWriter {
        void write(Ensemble members) throws IOException;
    }

    private final DataDirs directories;
    private final RecoveredState state;
    private final HistoryEnd end;
    private long highestEpoch;

    /** Loads the data as a start would. For a preview, pass a disk that discards changes. */
    public QuorumRecovery(Disk disk, DataDirs directories, RecoveryOptions options) throws IOException {
        Quarantine quarantine = new Quarantine(disk, directories.snapshots(), directories.logs());
        if (quarantine.reason() != null) {
            throw new IOException("This server's data is quarantined (" + quarantine.marker()
                    + "). Recover on another server, or see docs/runbooks/corrupt-data.md.");
        }
        this.directories = directories;
        this.state = new Recovery(disk, directories.snapshots(), directories.logs(), options).run();
        if (state.lastZxid() <= 0) {
            throw new IOException(
                    directories.snapshots() + " has no data. Recover on another server, or restore a backup.");
        }
        EpochFiles.Epochs epochs = new EpochFiles(disk, directories.snapshots())
                .load(state.lastZxid(), RecoveryMark.recoveredEpoch(state.tree()));
        this.end = new HistoryEnd(epochs.current(), state.lastZxid());
        this.highestEpoch = epochs.accepted();
    }

    public RecoveredState state() {
        return state;
    }

    /**
     * Takes note of another running server, and throws if that server forbids the recovery.
     *
     * @param report null if the server does not tell
     */
    public void compareWith(String name, boolean hasLeader, HistoryReport report) throws IOException {
        if (hasLeader) {
            throw new IOException("The ensemble still has a leader: " + name
                    + " is serving. Start this server instead, or stop that ensemble first.");
        } else if (report == null) {
            throw new IOException(
                    "Cannot compare the data with " + name
                            + ", which is busy or runs ZooKeeper or an earlier release. Stop it, and compare with paddock inspect.");
        } else if (report.end().zxid() != -1 && report.end().isAheadOf(end)) {
            throw new IOException("There is newer data on " + name + ": " + report.end() + ", against " + end
                    + " here. Stop it, and recover there.");
        }
        highestEpoch = Math.max(highestEpoch, report.highestEpoch());
    }

    /** Chooses the new epoch, which is no lower than {@code least}. */
    public long chooseEpoch(Ensemble members, long least, long nowMs) throws IOException {
        long known = Math.max(highestEpoch, Zxid.epoch(members.version()));
        long epoch =
                Math.max(least, EpochMargin.above(known, state.newestTimeMs() == 0 ? 0 : nowMs - state.newestTimeMs()));
        if (epoch > EpochMargin.EPOCH_MAX) {
            throw new IOException("The new epoch would be " + epoch + ", but the limit is " + EpochMargin.EPOCH_MAX
                    + ". Check --epoch and the acceptedEpoch files.");
        }
        return epoch;
    }

    /**
     * Returns these servers with a majority of those voters, and all others as observers.
     *
     * @param versioned the list is dynamic, and must be newer than any that the lost servers have
     */
    public static Ensemble members(Collection<Peer> peers, Collection<Long> voters, boolean versioned, long epoch) {
        return Ensemble.majority(
                versioned ? Zxid.of(epoch, 0) : 0,
                peers.stream()
                        .map(peer -> new Peer(
                                peer.sid(),
                                peer.addresses(),
                                voters.contains(peer.sid()),
                                peer.client(),
                                peer.secureClient()))
                        .toList());
    }

    /** Returns the folders with the previous files. */
    public List<Path> apply(Disk disk, long epoch, Ensemble members, MemberWriter writer) throws IOException {
        Tree tree = state.tree();
        HistoryReplacement.endSessions(tree);
        tree.lastZxid(Zxid.of(epoch, 0));
        RecoveryMark.markRecovered(tree);
        List<Path> folders = new HistoryReplacement(disk, directories).replaceBy(tree, epoch, state.newestTimeMs());
        writer.write(members);
        // This tells the survivor from the servers that copy its snapshot, and lets it win their election.
        new EpochFiles(disk, directories.snapshots()).write(epoch + 1, epoch + 1);
        return folders;
    }
}
