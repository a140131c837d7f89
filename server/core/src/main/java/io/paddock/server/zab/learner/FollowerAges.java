package io.paddock.server.zab.learner;

import io.paddock.server.zab.ages.AgeMessage;
import io.paddock.server.zab.ages.SessionAges;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.QuorumPacket;

/**
 * Updates a follower's {@link SessionAges} (the time since each session's last activity) from its leader, and reports them on the leader's
 * request. An instance belongs to one connection.
 *
 * <p>Owned by the replica thread.
 */
public final class FollowerAges {
    private final Self self;
    private final long connectionId;
    private final AgeMessage.Reader reader = new AgeMessage.Reader();
    private boolean hasClock;
    private boolean hasAll;

    public FollowerAges(Self self, long connectionId) {
        this.self = self;
        this.connectionId = connectionId;
    }

    public void onPacket(QuorumPacket packet, EnsembleEffects effects) {
        AgeMessage message = reader.read(packet);
        if (message == null) {
            return;
        }
        SessionAges ages = self.history().ages();
        if (!hasClock) {
            hasClock = true;
            ages.changeClock(message.clockMs());
        }
        ages.apply(message);
        hasAll |= message.kind() == AgeMessage.Kind.ALL;
        if (hasAll) {
            ages.markCompleteFor(self.configuration().lastSeen().version());
        }
        if (message.kind() == AgeMessage.Kind.REQUEST) {
            ages.all().toPackets().forEach(part -> effects.send(connectionId, part));
        }
    }
}
