package io.paddock.server.replica;

import io.paddock.server.election.Notification;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.function.Consumer;

/**
 * The environment of a standalone server. The server has no peers, so its own log is the quorum.
 *
 * @param log receives the proposals to write; {@link Replica#onLogSynced} reports when they are on disk
 */
record StandaloneWorld(Consumer<Proposal> log) implements PeerWorld {

    @Override
    public void append(Proposal proposal) {
        log.accept(proposal);
    }

    /** It begins with its only role. */
    @Override
    public void transition(EnsembleRole from, EnsembleRole to) {}

    @Override
    public void goesOn(EnsembleRole role) {}

    /** Only before it serves: nobody reads the tree yet. */
    @Override
    public void runExclusive(Runnable change) {
        change.run();
    }

    /** There is no other tree that this one could differ from. */
    @Override
    public void diverged(long zxid, long expectedDigest, long digest, boolean ofOurs) {}

    @Override
    public void dial(long sid) {
        throw nobody();
    }

    @Override
    public void send(long link, QuorumPacket packet) {
        throw nobody();
    }

    @Override
    public void sendSnapshot(long link, long label) {
        throw nobody();
    }

    @Override
    public void unlink(long link, String why) {
        throw nobody();
    }

    @Override
    public void catchUp(long link) {
        throw nobody();
    }

    @Override
    public void notify(long sid, Notification notification) {
        throw nobody();
    }

    @Override
    public void foreignHistory(long leader, long epoch, long ownEpoch) {
        throw nobody();
    }

    @Override
    public void configured(Configuration configuration) {
        throw nobody();
    }

    @Override
    public void truncate(long zxid) {
        throw nobody();
    }

    @Override
    public void persistEpochs(long acceptedEpoch, long currentEpoch) {
        throw nobody();
    }

    @Override
    public void saveSnapshot(long link, long zxid) {
        throw nobody();
    }

    private static IllegalStateException nobody() {
        return new IllegalStateException("a standalone server does not support ensemble operations");
    }
}
