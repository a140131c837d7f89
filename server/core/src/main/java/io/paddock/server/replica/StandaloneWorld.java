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

    /** Does nothing, because a standalone server never changes its role after startup. */
    @Override
    public void transition(EnsembleRole from, EnsembleRole to) {}

    @Override
    public void goesOn(EnsembleRole role) {}

    /** Needs no lock: it is called only before the server serves, so the tree has no readers yet. */
    @Override
    public void runExclusive(Runnable change) {
        change.run();
    }

    /** Does nothing, because there is no other replica that this tree could diverge from. */
    @Override
    public void diverged(long zxid, long expectedDigest, long digest, boolean fromPaddock) {}

    @Override
    public void dial(long sid) {
        throw unsupported();
    }

    @Override
    public void send(long connectionId, QuorumPacket packet) {
        throw unsupported();
    }

    @Override
    public void sendSnapshot(long connectionId, long label) {
        throw unsupported();
    }

    @Override
    public void unlink(long connectionId, String reason) {
        throw unsupported();
    }

    @Override
    public void catchUp(long connectionId) {
        throw unsupported();
    }

    @Override
    public void notify(long sid, Notification notification) {
        throw unsupported();
    }

    @Override
    public void foreignHistory(long leader, long epoch, long ownEpoch) {
        throw unsupported();
    }

    @Override
    public void configured(Configuration configuration) {
        throw unsupported();
    }

    @Override
    public void truncate(long zxid) {
        throw unsupported();
    }

    @Override
    public void persistEpochs(long acceptedEpoch, long currentEpoch) {
        throw unsupported();
    }

    @Override
    public void saveSnapshot(long connectionId, long zxid) {
        throw unsupported();
    }

    private static IllegalStateException unsupported() {
        return new IllegalStateException("a standalone server does not support ensemble operations");
    }
}
