package io.paddock.simulation;

import io.paddock.server.replica.TreeLock;

/**
 * Simulates readers that hold one server's tree lock for a while, so that the replica continues without applying
 * committed transactions.
 */
final class ContendedTreeLock implements TreeLock {

    private static final double CHANCE = 0.05;
    private static final long STAY_MS_MAX = 40;

    private final SimPeer peer;
    private final Agenda agenda;

    /** Null unless they come by themselves. */
    private Luck luck;

    private long untilMs;

    ContendedTreeLock(SimPeer peer, Agenda agenda) {
        this.peer = peer;
        this.agenda = agenda;
    }

    void comeBy(Luck ownLuck) {
        luck = ownLuck;
    }

    /** The one that leaves calls the replica. */
    void stay(long ms) {
        untilMs = agenda.nowMs() + ms;
        peer.afterwards(ms, () -> peer.deliver(() -> {}));
    }

    /** The wait takes no simulated time. */
    @Override
    public void lockExclusive() {}

    @Override
    public boolean tryLockExclusive() {
        if (luck != null && agenda.nowMs() > untilMs && luck.chance(CHANCE)) {
            stay(luck.between(1, STAY_MS_MAX));
        }
        return agenda.nowMs() >= untilMs;
    }

    @Override
    public void unlockExclusive() {}
}
