package io.paddock.server.zab.learner;

import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.Touch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The sessions that were active, or were opened on any server, since the leader's last PING. The response to the next
 * PING reports them. An instance belongs to one connection to a leader.
 *
 * <p>Owned by the replica thread.
 */
public final class ActiveSessions {

    /**
     * The maximum number of sessions in one response. Each takes 12 bytes, and a leader closes the connection if a packet exceeds 2 MB. The
     * remaining sessions go into the next response.
     */
    static final int TOUCHES_MAX = 170_000;

    private final Map<Long, Integer> timeoutsMs = new LinkedHashMap<>();

    /**
     * The timeouts of sessions that reconnected with a different timeout than the one they were created with. The new timeout must be
     * reported, because a ZooKeeper leader adopts any timeout that is reported.
     */
    private final Map<Long, Integer> renegotiatedMs = new HashMap<>();

    /**
     * Records that the session was active or was opened.
     *
     * @param timeoutMs the negotiated timeout, or null if the session is not known yet. An unknown session is not reported, because a
     *     ZooKeeper leader would adopt 0 as its timeout and expire it at once.
     */
    public void heard(long sessionId, Integer timeoutMs) {
        if (timeoutMs != null) {
            timeoutsMs.put(
                    sessionId,
                    renegotiatedMs.isEmpty() ? timeoutMs : renegotiatedMs.getOrDefault(sessionId, timeoutMs));
        }
    }

    /**
     * Records that a client has resumed its session on this server.
     *
     * @param loggedMs the timeout with which the session was opened; null if the session is not known yet
     */
    public void resumed(long sessionId, int timeoutMs, Integer loggedMs) {
        if (loggedMs != null && loggedMs == timeoutMs) {
            renegotiatedMs.remove(sessionId);
        } else {
            renegotiatedMs.put(sessionId, timeoutMs);
        }
        timeoutsMs.replace(sessionId, timeoutMs);
    }

    public void closed(long sessionId) {
        timeoutsMs.remove(sessionId);
        renegotiatedMs.remove(sessionId);
    }

    public boolean isEmpty() {
        return timeoutsMs.isEmpty();
    }

    /** Returns the response to a PING, and removes the reported sessions. */
    public QuorumPacket answer(long zxid) {
        List<Touch> touches = new ArrayList<>(Math.min(timeoutsMs.size(), TOUCHES_MAX));
        Iterator<Map.Entry<Long, Integer>> oldest = timeoutsMs.entrySet().iterator();
        while (oldest.hasNext() && touches.size() < TOUCHES_MAX) {
            Map.Entry<Long, Integer> entry = oldest.next();
            touches.add(new Touch(entry.getKey(), entry.getValue()));
            oldest.remove();
        }
        return QuorumPacket.of(PacketType.PING, zxid, Touch.toBytes(touches));
    }
}
