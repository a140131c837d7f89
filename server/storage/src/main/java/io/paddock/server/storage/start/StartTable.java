package io.paddock.server.storage.start;

import io.paddock.common.Zxid;
import io.paddock.server.storage.log.ReachedZxid;
import io.paddock.server.storage.markers.StandaloneMark;
import io.paddock.server.storage.recovery.QuarantineReason;
import io.paddock.server.zab.history.DataTrust;

/** The start decision as pure functions. The page {@code docs/internals/start-table.md} has the same rows with their reasons. */
final class StartTable {

    private StartTable() {}

    /** False if {@link #decide} needs no snapshot and no log, and takes {@link LoadResult.Skipped}. */
    static boolean needsLoad(Markers markers, StartSettings settings) {
        QuarantineReason quarantine = markers.activeQuarantine();
        if (quarantine != null) {
            return quarantine instanceof QuarantineReason.Diverged && markers.hasSnapshot();
        }
        // A load would create an empty database, with which the server could vote (hazard H19).
        boolean mayHaveLostDisk = markers.isEmpty() && !markers.isInitialized() && settings.role() == StartRole.VOTER;
        return !(mayHaveLostDisk && settings.createsEmpty()) || markers.hasLoggedUnshared();
    }

    /** Whether no other voter has the transactions of the newest log, so that its loss yields {@link LoadResult.OnlyLogLost}. */
    static boolean hasOnlyLog(Markers markers, StartSettings settings) {
        return settings.role().hasOnlyCopy() || markers.hasLoggedUnshared();
    }

    static StartDecision decide(Markers markers, LoadResult load, StartSettings settings) {
        QuarantineReason quarantine = markers.activeQuarantine();
        if (quarantine != null) {
            return inQuarantine(quarantine, markers, load, settings);
        }
        StartRole role = settings.role();
        return switch (load) {
            case LoadResult.Skipped _ ->
                new StartDecision.AskVoters(new DataTrust.Empty(markers.hadData(), !markers.hasEpoch()));
            case LoadResult.Nothing _ ->
                role == StartRole.STANDALONE ? new StartDecision.RefuseNoData() : new StartDecision.AwaitLeader();
            // No leader can bring back what only a standalone server has acknowledged.
            case LoadResult.Corrupt(var damage) ->
                role.canBeRestored() && damage.restorable() && !markers.mayHaveStandaloneWrites()
                        ? new StartDecision.SetAside(new QuarantineReason.Other(damage.finding()))
                        : new StartDecision.RefuseCorrupt(damage);
            case LoadResult.OnlyLogLost loss ->
                loss.reached().lossId().equals(settings.acceptedLoss())
                        ? new StartDecision.AcceptLoss(loss)
                        : new StartDecision.RefuseLostLog(loss);
            case LoadResult.Loaded loaded -> withData(markers, loaded, settings);
        };
    }

    private static StartDecision inQuarantine(
            QuarantineReason reason, Markers markers, LoadResult load, StartSettings settings) {
        StartDecision distrust = settings.role().canBeRestored()
                ? new StartDecision.SetAside(reason)
                : new StartDecision.RefuseQuarantined(reason);
        return switch (reason) {
            // Even a voter that every quorum needs can wait: the survivor offers its snapshot without an election.
            case QuarantineReason.Joining _ -> new StartDecision.AwaitRecovery();
            case QuarantineReason.Disputed _ -> new StartDecision.RefuseQuarantined(reason);
            // The log has the leader's digest behind each transaction, so it shows if only the memory was corrupt.
            case QuarantineReason.Diverged(long zxid, var _) ->
                load instanceof LoadResult.Loaded loaded && loaded.digestsMatch() && loaded.lastZxid() >= zxid
                        ? withData(markers, loaded, settings)
                        : distrust;
            case QuarantineReason.BeganEmpty _, QuarantineReason.Other _ -> distrust;
        };
    }

    private static StartDecision withData(Markers markers, LoadResult.Loaded loaded, StartSettings settings) {
        StartRole role = settings.role();
        StandaloneMark unshared = markers.unshared(loaded.lastZxid());
        // A short log may have lost writes, so it does not show what the standalone run has left.
        if (unshared != null && !role.hasOnlyCopy() && !loaded.isShort()) {
            // The history may have deleted znodes that other servers still have: a sole voter's learners, or the
            // ensemble of a member whose fork release 2.0.0 has marked from zxid 0.
            // A history without any transaction must go. Its epoch would let an emptied voter count toward a quorum.
            boolean mayBeFork = markers.hadData() && Zxid.epoch(loaded.lastZxid()) > 0;
            if (unshared.afterZxid() == 0 && loaded.isEmptyTree() && !mayBeFork) {
                return new StartDecision.DropEmptyHistory();
            } else if (unshared.isForkInOneEpoch() && loaded.log().lastWrite().zxid() <= unshared.afterZxid()) {
                // Without epoch files, this is no member's history, and perhaps no other server has it.
                return markers.hasEpoch()
                        ? new StartDecision.DropFork(unshared.afterZxid())
                        : use(markers, loaded, settings, new StandaloneMark(0, unshared.epoch()));
            }
        }
        return use(markers, loaded, settings, unshared);
    }

    private static StartDecision use(
            Markers markers, LoadResult.Loaded loaded, StartSettings settings, StandaloneMark unshared) {
        StandaloneMark mark = markers.epochs() == null
                ? markers.standalone()
                : switch (settings.role()) {
                    case STANDALONE -> standaloneMark(markers, loaded, unshared);
                    // Recovered data needs no mark, because no other history replaces it.
                    case SOLE_VOTER ->
                        loaded.isRecovered()
                                ? null
                                : StandaloneMark.ofSoleVoter(
                                        unshared == null ? loaded.lastZxid() : unshared.afterZxid(),
                                        markers.epochs().current() + 1);
                    case NEEDED_VOTER, VOTER, OBSERVER -> unshared;
                };
        return new StartDecision.Use(trust(markers, loaded, settings, unshared), mark);
    }

    private static StandaloneMark standaloneMark(Markers markers, LoadResult.Loaded loaded, StandaloneMark unshared) {
        long epoch = Zxid.epoch(loaded.lastZxid());
        if (markers.epochs().accepted() < 0 && epoch == 0) {
            return null; // The zxids show that this is a standalone server's history.
        } else if (unshared != null) {
            return unshared;
        } else if (loaded.isShort()) {
            return new StandaloneMark(
                    0, epoch); // New transactions hide the loss, so no cut makes this a member's history again.
        }
        // Without epoch files, ZooKeeper may have written the whole epoch as a standalone server.
        return new StandaloneMark(markers.epochs().current() < 0 ? Zxid.of(epoch, 0) : loaded.lastZxid(), epoch);
    }

    private static DataTrust trust(
            Markers markers, LoadResult.Loaded loaded, StartSettings settings, StandaloneMark mark) {
        boolean hadData = markers.hadData() && !(markers.isInitialized() && markers.isEmpty());
        DataTrust.Unshared unshared = mark == null
                ? null
                : new DataTrust.Unshared(
                        mark.afterZxid(),
                        loaded.log().digests(),
                        loaded.log().lastWrite().escapesDigest());
        ReachedZxid lost = loaded.lostLog();
        // No quorum has counted the acknowledgements of a server without a vote.
        if (!loaded.isShort()
                || !settings.role().votes()
                || (lost != null && settings.role().hasOnlyCopy())) {
            return new DataTrust.Complete(hadData, unshared);
        }
        return new DataTrust.Shortened(
                hadData,
                unshared,
                lost == null
                        ? null
                        : new DataTrust.LostLog(
                                lost.zxid(), lost.lossId(), lost.lossId().equals(settings.acceptedLoss())));
    }
}
