package io.paddock.server.zab.leader;

/**
 * A leader's decision to step down.
 *
 * @param reason the explanation that is logged, and given when the learners are disconnected
 * @param failed true if this server failed as a leader, so that it pauses before it becomes a candidate again (hazard H31)
 */
public record Resignation(String reason, boolean failed) {

    static Resignation failure(String reason) {
        return new Resignation(reason, true);
    }

    public static Resignation planned(String reason) {
        return new Resignation(reason, false);
    }
}
