package io.paddock.server.zab.peer;

import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.RecordedVoters;

/**
 * What the role of a peer asks of the disk and of the other peers.
 *
 * <p>{@code append}, {@code truncate}, {@code persistEpochs} and {@code saveSnapshot} are carried out in the order in which
 * they are asked, and answered in that order, each when it is durable. A failure of one of them ends the process: it is
 * never answered (hazard H41).
 *
 * <p>A link is a connection to another peer, named by a number that is never used again. What is sent on one arrives in
 * order, and is lost only together with the link; nothing that was sent on an older link comes after a newer one was made.
 */
public interface EnsembleEffects {

    /** In place of a link that a tree was received on: a tree without anything. */
    long NOTHING = -1;

    /** In place of such a link: the tree that this peer has. */
    long OWN_TREE = -2;

    /**
     * The members of the ensemble are others, or others are proposed. Whatever has to be written about that is written when this
     * returns: it is rare, and what follows counts on it.
     */
    void configured(Configuration configuration);

    /** Write to the log. Answered, in order, by {@code onLogSynced(zxid)}. */
    void append(Proposal proposal);

    /** Connect to that peer's quorum port. Answered by {@code onLinked(link, sid)}, or by {@code onDialFailed}. */
    void dial(long sid);

    /** The same for that peer's port for observers, in a world where that is another one. */
    default void dialObserverMaster(long sid) {
        dial(sid);
    }

    void send(long link, QuorumPacket packet);

    /**
     * Send SNAP with that label, then the tree as it is with everything that is committed by now. Later packets queue behind it.
     */
    void sendSnapshot(long link, long label);

    /**
     * The same; or DIFF, and a PROPOSAL and a COMMIT for each transaction that is lacking, if the log still has them and they are worth
     * it. The learner has the same history behind either, so nobody is told which it was.
     */
    default void sendLackOrSnapshot(long link, MissingTxnRange lack, long label) {
        sendSnapshot(link, label);
    }

    /**
     * Send LOG_PART, and PROPOSALs for as much of the beginning of the lack as takes {@code heapBytes} on the learner. Send nothing if all of it
     * would fit, if the log lacks it, or if a snapshot is cheaper. Later packets queue behind it.
     *
     * @param established whether a quorum has confirmed these transactions
     */
    default void sendLogPart(long link, MissingTxnRange lack, long heapBytes, boolean established) {}

    /** End a link. Nothing of it is delivered any more, and later packets for it are discarded; not answered. */
    void unlink(long link, String why);

    /**
     * Look for what has arrived on that link and is still unread. Answered by {@code onCaughtUp} behind all of it. Not
     * answered if the link has ended.
     */
    void catchUp(long link);

    /**
     * Cut the log behind that zxid, remove snapshots that go beyond it, and if the tree shows more than it, read the tree
     * anew. Answered by {@code onTruncated}; or by {@code onTruncateRefused} if the log has no such transaction, and then
     * nothing was changed. Nothing else is asked of the disk before the answer.
     */
    void truncate(long zxid);

    /**
     * Copy the transactions after that zxid aside, and warn. The next truncation or snapshot removes them. They were never committed, unless an
     * operator has forced a start without this server. Not answered.
     */
    default void saveDiverged(long afterZxid) {}

    /** Write the record of a recovered history's voters, before whatever is asked of the disk next. Not answered. */
    default void persistVoters(RecordedVoters voters) {}

    /** Record that this server waits for the data of that recovery, before whatever is asked of the disk next. Not answered. */
    default void persistJoin(long recoveredEpoch, long stamp) {}

    /** Write both epochs, the accepted one first. Answered by {@code onEpochsPersisted}. */
    void persistEpochs(long acceptedEpoch, long currentEpoch);

    /**
     * Make the tree that was received on this link, an empty one or its own, the state of this peer: as a snapshot on disk with that zxid, then with
     * all of the log removed, then in memory. Answered by {@code onSnapshotSaved}.
     */
    void saveSnapshot(long link, long zxid);

    /** For the log: the leader limits the write rate while that voter synchronizes ({@code CatchUpThrottle}). */
    default void throttlesWrites(long sid, long bytesPerSecond) {}

    /** For the log: that voter has a later history than its leader, which only an operator can cause. */
    default void rejectsVoterAhead(long sid) {}
}
