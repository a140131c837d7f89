package io.paddock.simulation;

import java.util.List;

/** Sends a {@link BypassWorkload} to any server during the faults of a run, and then leaves. */
final class BypassClient {

    private static final int TIMEOUT_MS = 2_000;

    private final SimWorld world;
    private final Luck luck;
    private final BypassWorkload workload;
    private final long limitBytes;
    private ClientSession session;
    private long nextFillMs;

    BypassClient(SimWorld world, Luck luck, long limitBytes) {
        this.world = world;
        this.luck = luck;
        this.workload = new BypassWorkload(luck.fork());
        this.limitBytes = limitBytes;
        this.session = newSession();
    }

    private ClientSession newSession() {
        return new ClientSession("the bypass client", world, luck.fork(), TIMEOUT_MS, ClientSession.ANYBODY);
    }

    void start() {
        world.agenda().after(luck.between(20, 400), this::next);
    }

    private void next() {
        if (!world.workload().isDisturbed()) {
            session.disconnect();
            return;
        }
        if (session.socket() == null) {
            connect();
        } else if (luck.chance(0.01)) {
            session.disconnect();
            session = newSession(); // The abandoned session expires with its ephemerals.
        } else if (session.isIdle() && world.agenda().nowMs() >= nextFillMs) {
            nextFillMs = world.agenda().nowMs() + 20_000; // A fault may have lost the last attempt.
            workload.fill(limitBytes).forEach(session::send);
        } else if (session.isIdle()) {
            workload.nextRound().forEach(session::send);
        }
        start();
    }

    private void connect() {
        List<SimPeer> peers = world.workload().peers().values().stream()
                .filter(SimPeer::serves)
                .toList();
        session = session.isExpired() ? newSession() : session;
        if (!peers.isEmpty()) {
            session.connect(peers.get(luck.below(peers.size())), 0);
        }
    }
}
