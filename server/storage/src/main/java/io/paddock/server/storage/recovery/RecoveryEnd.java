package io.paddock.server.storage.recovery;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.replica.context.RecoveryMark;
import io.paddock.server.storage.Disk;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.wire.RecordedVoters;
import java.io.IOException;

/**
 * Implements {@code paddock recover --end} (decision 0043). After a {@link QuorumRecovery}, the servers restrict changes of the voters, so
 * that no second quorum can form. Ending the recovery lifts that restriction. The other servers learn from this server that the recovery
 * has ended.
 *
 * <p>Used once, by one thread that holds the {@link DirectoryLock}.
 */
public final class RecoveryEnd {

    private final DataDirs directories;
    private final RecoveryId recovery;
    private final RecordedVoters recorded;

    /**
     * Loads the data in the same way as a starting server. Throws unless the data comes from a recovery and this server has had a
     * leader since. Pass a disk that discards changes.
     */
    public RecoveryEnd(Disk disk, DataDirs directories, RecoveryOptions options) throws IOException {
        Quarantine quarantine = new Quarantine(disk, directories.snapshots(), directories.logs());
        if (quarantine.reason() != null) {
            throw new IOException("This server's data is quarantined (" + quarantine.marker()
                    + "). End the recovery on another server.");
        }
        RecoveredState state = new Recovery(disk, directories.snapshots(), directories.logs(), options).run();
        this.directories = directories;
        this.recovery = RecoveryMark.recovery(state.tree());
        if (!recovery.exists()) {
            throw new IOException(
                    directories.snapshots()
                            + " has no recovered data. If paddock status shows a recovery, end it on a server that is in sync.");
        }
        EpochFiles.Epochs epochs =
                new EpochFiles(disk, directories.snapshots()).load(state.lastZxid(), recovery.epoch());
        if (!recovery.hasServed(epochs.current())) {
            throw new IOException("This server has had no leader since the recovery in epoch " + recovery.epoch()
                    + ". Start it, and repeat the command after it has served.");
        }
        this.recorded = file(disk).read();
    }

    private VotersFile file(Disk disk) {
        return new VotersFile(disk, directories.snapshots(), recovery.fingerprint());
    }

    public long epoch() {
        return recovery.epoch();
    }

    public boolean hasEnded() {
        return recorded.hasEnded();
    }

    /**
     * Returns a member list from the {@link VotersFile} whose voters differ from the configured voters, or null. The latest writes may have
     * been committed under that list, so a leader with the configured list could lose them.
     */
    public Ensemble otherVoters(Ensemble configured) {
        return recorded.lists().stream()
                .filter(list -> !list.sameVoters(configured))
                .findFirst()
                .orElse(null);
    }

    public void apply(Disk disk) throws IOException {
        file(disk).write(RecordedVoters.ended(recovery.fingerprint()));
    }
}
