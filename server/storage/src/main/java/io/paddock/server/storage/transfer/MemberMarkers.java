package io.paddock.server.storage.transfer;

import io.paddock.common.Zxid;
import io.paddock.server.storage.markers.HadDataFile;
import io.paddock.server.storage.markers.StandaloneFile;
import io.paddock.server.storage.markers.StandaloneMark;
import java.io.IOException;

/**
 * Keeps the {@link StandaloneFile} and the {@link HadDataFile} of a running member true, while the member gains or loses other voters, raises its epoch, or gets a
 * snapshot.
 *
 * <p>Owned by the log thread.
 */
final class MemberMarkers {

    private final StandaloneFile file;
    private final HadDataFile hadDataFile;
    private boolean isSoleVoter;

    MemberMarkers(StandaloneFile file, HadDataFile hadDataFile) {
        this.file = file;
        this.hadDataFile = hadDataFile;
    }

    /** @param mark null if a quorum has the whole history */
    void onStart(StandaloneMark mark, boolean asSoleVoter) throws IOException {
        isSoleVoter = asSoleVoter;
        file.write(mark);
    }

    /** Call when the epoch is on disk. Without a learner, a sole voter's data is no ensemble's, and must not keep new voters from starting one. */
    void afterEpoch(long currentEpoch) {
        if (!isSoleVoter) {
            hadDataFile.onCurrentEpoch(currentEpoch);
        }
    }

    /** With a learner, a sole voter is part of an ensemble. No start may then drop its history, whose deletes the learner may lack. */
    void onLearner(long currentEpoch) {
        hadDataFile.onCurrentEpoch(currentEpoch);
    }

    /** The transactions after that zxid reach no other voter. An earlier record stays, because no quorum has its transactions either. */
    void onSoleVoter(long sharedZxid, long currentEpoch) throws IOException {
        isSoleVoter = true;
        StandaloneMark earlier = file.read();
        file.write(StandaloneMark.ofSoleVoter(earlier == null ? sharedZxid : earlier.afterZxid(), currentEpoch));
    }

    /** Call before the epoch is on disk. A later epoch would otherwise look as if another leader had adopted the history. */
    void beforeEpoch(long currentEpoch) throws IOException {
        if (isSoleVoter) {
            onSoleVoter(0, currentEpoch);
        }
    }

    /** A leader's snapshot has the unshared writes too, but that leader may not be established. */
    void beforeSnapshot(long zxid) throws IOException {
        file.write(new StandaloneMark(0, Zxid.epoch(zxid)));
    }

    void onShared(long currentEpoch) throws IOException {
        isSoleVoter = false;
        afterEpoch(currentEpoch);
        file.write(null);
    }
}
