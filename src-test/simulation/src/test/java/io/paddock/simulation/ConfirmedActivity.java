package io.paddock.simulation;

import io.paddock.server.zab.Leading;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks S12 for a session that a new leader has not heard. It records the activity that leaders have confirmed, without reading any server's
 * session ages. Times are those of the simulation, unless they are called local.
 */
final class ConfirmedActivity {
    private record Activity(long sessionId, long epoch, long activeMs, long takenLocalMs) {}

    private final Map<Leading, ArrayDeque<Activity>> unconfirmed = new HashMap<>();
    private final Map<Long, Activity> latest = new HashMap<>();

    void onHeard(Leading leader, long sessionId, long activeMs, long takenLocalMs) {
        if (leader.leadership() != null) {
            unconfirmed
                    .computeIfAbsent(leader, key -> new ArrayDeque<>())
                    .add(new Activity(sessionId, leader.epoch(), activeMs, takenLocalMs));
        }
    }

    void afterStep(Leading leader) {
        ArrayDeque<Activity> waiting = unconfirmed.get(leader);
        while (waiting != null
                && !waiting.isEmpty()
                && waiting.peek().takenLocalMs < leader.confirmation().beforeMs()) {
            Activity activity = waiting.remove();
            latest.merge(activity.sessionId, activity, (old, next) -> next.activeMs > old.activeMs ? next : old);
        }
    }

    /** Returns 0 if there is none, or if a later leader has confirmed it. A leader of that epoch can then commit nothing. */
    long lastMs(long sessionId, long epoch) {
        Activity activity = latest.get(sessionId);
        return activity == null || activity.epoch > epoch ? 0 : activity.activeMs;
    }

    /** Call when a leader expires a session less than one timeout after its own start. */
    void requireSilence(SimPeer leader, long sessionId, long epoch, int timeoutMs) {
        SimWorld world = leader.world();
        boolean clocksAgree = world.workload().peers().values().stream()
                .allMatch(peer -> peer.clock().rate() == 1);
        long silentMs = world.agenda().nowMs() - lastMs(sessionId, epoch);
        // A clock may be 10 % fast.
        if (silentMs + (clocksAgree ? 0 : silentMs / 10) < 4L * timeoutMs / 3) {
            throw new Broken(
                    "S12",
                    leader + " expires a session with a timeout of " + timeoutMs
                            + " ms, although an earlier leader confirmed its activity of " + silentMs + " ms ago");
        }
    }
}
