package io.paddock.simulation;

import io.paddock.common.AuthId;
import io.paddock.common.protocol.Reconfig;
import java.util.List;

/**
 * An administrator who sends random reconfig requests, regardless of other faults. Servers join, leave, and change
 * between voter and observer.
 */
final class RandomReconfigs {

    private static final List<AuthId> SUPER = List.of(new AuthId("super", ""));
    private static final int SESSION_MS = 4_000;
    private static final long TRY_AGAIN_MS = 50;

    private final SimWorld world;
    private final Luck luck;
    private final long meanMs;
    private boolean over;

    RandomReconfigs(SimWorld world, Luck luck, long meanMs) {
        this.world = world;
        this.luck = luck;
        this.meanMs = meanMs;
    }

    void start() {
        world.agenda().after(luck.between(1, 2 * meanMs), this::next);
    }

    void stop() {
        over = true;
    }

    private void next() {
        if (over) {
            return;
        }
        List<SimPeer> serving = world.workload().peers().values().stream()
                .filter(SimPeer::serves)
                .toList();
        if (serving.isEmpty()) {
            world.agenda().after(TRY_AGAIN_MS, this::next);
            return;
        }
        ClientSession session = new ClientSession("the administrator", world, luck.fork(), SESSION_MS, SUPER);
        session.connect(serving.get(luck.below(serving.size())), 0);
        world.agenda().after(luck.between(20, 200), () -> {
            if (session.isEstablished()) {
                session.send(draft(), response -> session.disconnect());
            } else {
                session.disconnect();
            }
        });
        start();
    }

    /** What nobody could agree to is asked for too, and refused. */
    private Reconfig draft() {
        long sid = luck.between(1, world.workload().peers().size());
        return switch (luck.below(5)) {
            case 0 -> new Reconfig(null, Long.toString(sid), null, -1);
            case 1 -> new Reconfig(Members.line(sid, false), null, null, -1);
            case 2 -> {
                long other = luck.between(1, world.workload().peers().size());
                yield new Reconfig(Members.line(sid, true), Long.toString(other), null, -1);
            }
            default -> new Reconfig(Members.line(sid, true), null, null, -1);
        };
    }
}
