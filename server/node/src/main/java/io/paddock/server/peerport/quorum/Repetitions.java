package io.paddock.server.peerport.quorum;

import io.paddock.server.metrics.Repetition;
import java.util.LinkedHashMap;

/** Knows what was said in the last minute: a peer that is sent away comes again at once, and the log should not fill. Any thread. */
final class Repetitions {

    private static final int REMEMBERED_MAX = 64;

    /** What was asked about last is at the end. */
    private final LinkedHashMap<String, Repetition> said = new LinkedHashMap<>(16, 0.75f, true);

    /** What to add to a line, as {@link Repetition#ending} has it: null if it is not to be said now. */
    synchronized String ending(String what, long nowNanos) {
        Repetition repetition =
                said.computeIfAbsent(what, one -> new Repetition(60, " (repeated %s times since the last message)"));
        if (said.size() > REMEMBERED_MAX) {
            said.remove(said.keySet().iterator().next());
        }
        return repetition.ending(nowNanos);
    }

    /** Whether {@link #ending} was asked about that in the last minute. */
    synchronized boolean isRecent(String what, long nowNanos) {
        Repetition repetition = said.get(what);
        return repetition != null && repetition.isRecent(nowNanos);
    }
}
