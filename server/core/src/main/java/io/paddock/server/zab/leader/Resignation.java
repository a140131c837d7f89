package io.paddock.server.zab.leader;

/**
 * A leader's decision to step down.
 *
 * @param reason for the log and for the learners
 * @param failed whether this server could not do its job, so that it pauses before it becomes a candidate again (hazard
 *     H31)
 */
public record Resignation(String reason, boolean failed) {

    static Resignation failure(String reason) {
        return new Resignation(reason, true);
    }

    public static Resignation planned(String reason) {
        return new Resignation(reason, false);
    }
}
