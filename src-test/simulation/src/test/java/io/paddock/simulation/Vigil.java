package io.paddock.simulation;

import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Following;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Observing;
import io.paddock.server.zab.Synchronizing;
import java.util.function.LongPredicate;

/**
 * Looks whether one peer makes progress in its role (L3): a leader commits what it has proposed and has followers, a
 * follower has a leader, and its disk writes what it was given. What cannot go on is to be left in time.
 */
final class Vigil {

    private final SimPeer peer;
    private final SimWorld world;
    private final long limitMs;

    private EnsembleRole role;
    private long fineMs;
    private long diskFineMs;
    private long committed;
    private GhostNode durable;

    Vigil(SimPeer peer, SimWorld world) {
        this.peer = peer;
        this.world = world;
        // Silence is noticed after the limit, and so is that of the other end, after this one has left.
        this.limitMs = 3 * world.zabOptions().syncLimitMs();
    }

    /** To be asked now and then. */
    void look() {
        if (peer.isStandalone()) {
            return; // No other server could take over, so it waits for its disk.
        }
        long now = world.agenda().nowMs();
        if (!peer.serves() || peer.pauses() || peer.replicaRole() != role) {
            role = peer.isUp() ? peer.replicaRole() : null;
            fineMs = now;
            diskFineMs = now;
            return;
        }
        if (makesProgress()) {
            fineMs = now;
        }
        if (!isDiskStalled() || !(role instanceof Following)) {
            diskFineMs = now;
        }
        durable = peer.durable();
        committed = peer.tree().lastZxid();
        if (now - Math.min(fineMs, diskFineMs) > limitMs) {
            throw new Broken(
                    "L3",
                    peer + " stays " + role + ", though for " + limitMs + " ms "
                            + (fineMs < diskFineMs ? "nobody could follow it or lead it" : "its disk wrote nothing"));
        }
    }

    private boolean isDiskStalled() {
        return peer.durable() != peer.logged() && peer.durable() == durable;
    }

    private boolean makesProgress() {
        if (role instanceof Leading leading) {
            if (isDiskStalled() && needsOwnDisk(sid -> follows(sid, leading.epoch()) || synchronizes(sid))) {
                return true;
            }
            // A leader waits for its own disk if its followers could not replace it.
            boolean moves = leading.outstanding() == 0
                    || peer.tree().lastZxid() != committed
                    || (isDiskStalled() && !peer.quorums().isQuorum(sid -> follows(sid, leading.epoch())));
            return moves && peer.quorums().isQuorum(sid -> sid == peer.sid() || follows(sid, leading.epoch()));
        }
        if (role instanceof Observing && peer.durable() != peer.logged()) {
            return true; // Nobody waits for its disk, and it is in an epoch when that has it.
        }
        long epoch = ((InSync) role).epoch();
        return world.workload().peers().values().stream()
                .anyMatch(
                        other -> other.leads() && !other.pauses() && ((Leading) other.replicaRole()).epoch() == epoch);
    }

    /** Returns true if these servers are a quorum with the leader, but not without it. */
    private boolean needsOwnDisk(LongPredicate others) {
        return !peer.quorums().isQuorum(others) && peer.quorums().isQuorum(others.or(sid -> sid == peer.sid()));
    }

    /** A voter that joins during a reconfig stays in this phase until the reconfig is committed. */
    private boolean synchronizes(long sid) {
        SimPeer other = world.workload().peers().get(sid);
        return other.isUp()
                && !other.pauses()
                && other.replicaRole() instanceof Synchronizing joining
                && joining.master().leader() == peer.sid();
    }

    private boolean follows(long sid, long epoch) {
        SimPeer other = world.workload().peers().get(sid);
        return other.serves()
                && !other.pauses()
                && other.replicaRole() instanceof Following following
                && following.epoch() == epoch;
    }
}
