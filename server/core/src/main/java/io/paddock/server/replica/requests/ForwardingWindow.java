package io.paddock.server.replica.requests;

import io.paddock.server.replica.context.StepTime;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.LinkWindow;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;

/**
 * Sends a learner's writes to its leader, and tells when further writes should wait (decision 0052). The leader returns a probe only when it
 * has proposed the writes before it. So the {@link LinkWindow} also covers the writes that the leader holds. Nothing waits if the leader
 * takes no probes.
 *
 * <p>Owned by the replica thread.
 */
final class ForwardingWindow {

    private final long link;
    private final boolean leaderTakesProbes;
    private final LinkWindow window;
    private final long pingMs;
    private final StepTime time;
    private final EnsembleEffects effects;

    private long probes;
    private long lastProbeMs;

    ForwardingWindow(InSync role, ZabOptions options, StepTime time, EnsembleEffects effects) {
        this.link = role.link();
        this.leaderTakesProbes = role.leaderTakesProbes();
        this.window = role.window();
        this.pingMs = options.pingMs();
        this.time = time;
        this.effects = effects;
    }

    boolean hasRoom() {
        return !window.isFull();
    }

    void send(QuorumPacket write) {
        probeIf(leaderTakesProbes && window.needsProbeBefore(write.data().length));
        effects.send(link, write);
        if (leaderTakesProbes) {
            window.onSent(write.data().length, time.memberMs());
            probeIf(window.needsProbe());
        }
    }

    void onProbeReturned(QuorumPacket probe) {
        window.onResponse(probe.zxid(), time.memberMs());
        probeIf(window.needsProbe());
    }

    void onTick() {
        probeIf(time.memberMs() - lastProbeMs >= pingMs && window.needsPeriodicProbe());
    }

    /** Returns the time until the next periodic probe. */
    long idleMs() {
        return window.needsPeriodicProbe() ? lastProbeMs + pingMs - time.memberMs() : Long.MAX_VALUE;
    }

    private void probeIf(boolean needed) {
        if (needed) {
            lastProbeMs = time.memberMs();
            window.onProbeSent(++probes, lastProbeMs);
            effects.send(link, QuorumPacket.of(PacketType.PROBE, probes));
        }
    }
}
