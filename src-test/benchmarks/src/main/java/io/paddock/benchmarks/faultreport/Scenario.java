package io.paddock.benchmarks.faultreport;

import java.util.Set;

/**
 * The facts about a row of the fault matrix, without the code that injects its fault.
 *
 * @param fsyncMs the time of each fsync on all servers, or 0
 * @param periodSeconds the interval at which the fault recurs, or 0
 */
public record Scenario(String name, String title, int fsyncMs, int periodSeconds, Set<Trait> traits) {

    public static final int SHORT_SESSION_SECONDS = 6;

    public enum Trait {
        FIVE_VOTERS,
        /** The container image's {@code initLimit=5} and {@code syncLimit=2}. */
        IMAGE_LIMITS,
        /** The servers connect through relays, which accept every connection. */
        PROXIES,
        /** A running server is cut off from the leader or from a quorum, and no election can help it. */
        ISOLATES,
        /** The network drops so briefly that no client may be disconnected. */
        SHORT_DROPS,
        /** A session is local until it creates an ephemeral znode. */
        LOCAL_SESSIONS,
        /** The lock's holder can reach only one follower, so it dies when that follower is killed. */
        HOLDER_AT_FOLLOWER,
        /** At least one product needs much more than a session timeout to finish the row. */
        LONG,
        /** The outage is so short that its length depends mostly on free CPU time. */
        CPU_BOUND,
        IN_MANUAL
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    public int voters() {
        return has(Trait.FIVE_VOTERS) ? 5 : 3;
    }

    /** Longer than the period of a recurring fault, so that each stall could renew the dead session. */
    public int lockSessionSeconds() {
        return periodSeconds > 0 ? 15 : 10;
    }
}
