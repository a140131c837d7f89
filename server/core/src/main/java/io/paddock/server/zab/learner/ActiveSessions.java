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

    /** In one answer: a leader ends the link for a packet of more than 2 MB, and each takes 12 bytes. The others go with the next. */
    static final int TOUCHES_MAX = 170_000;

    private final Map<Long, Integer> timeoutsMs = new LinkedHashMap<>();

    /** Of sessions that came back with another timeout than the log has. A leader of another make takes over each that it is told. */
    private final Map<Long, Integer> renegotiatedMs = new HashMap<>();

    /**
     * The session was heard, or opened.
     *
     * @param timeoutMs as agreed; null if the session is not known (yet). Then nothing is told: leaders of other makes take 0 for
     *     its timeout, and end it at once
     */
    public void heard(long sessionId, Integer timeoutMs) {
        if (timeoutMs != null) {
            timeoutsMs.put(
                    sessionId,
                    renegotiatedMs.isEmpty() ? timeoutMs : renegotiatedMs.getOrDefault(sessionId, timeoutMs));
        }
    }

    /**
     * A client comes back to its session here.
     *
     * @param loggedMs the timeout with which it was opened; null if it is not known (yet)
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

    /** The answer to a PING. From here on sessions are collected for the next one. */
    public QuorumPacket answer(long zxid) {
        List<Touch> touches = new ArrayList<>(Math.min(timeoutsMs.size(), TOUCHES_MAX));
        Iterator<Map.Entry<Long, Integer>> oldest = timeoutsMs.entrySet().iterator();
        while (oldest.hasNext() && touches.size() < TOUCHES_MAX) {
            Map.Entry<Long, Integer> heard = oldest.next();
            touches.add(new Touch(heard.getKey(), heard.getValue()));
            oldest.remove();
        }
        return QuorumPacket.of(PacketType.PING, zxid, Touch.toBytes(touches));
    }
}
