package io.paddock.server.runtime.member;

import io.paddock.server.election.FastElection;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Looking;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each role change, why this server is not serving, and how the other servers' configurations differ from its own (hazard H36).
 * Owned by the replica thread, except for {@link #reason}.
 */
final class RoleLog {

    /** The tools recognize a Paddock server without a quorum by its reason, so there must be a reason from the start. */
    private static final String FIRST_REASON = "It is looking for a quorum";

    private static final Logger LOG = LoggerFactory.getLogger(RoleLog.class);

    private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** An unobstructed election finishes within this time. */
    private static final long WARN_AFTER_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The prefix of the election's messages about an empty server. Any advice follows in parentheses. */
    private static final String NO_DATA = "this server has no data";

    private final long sid;
    private final FastElection election;
    private final List<String> quarantineFolders;
    private final BooleanSupplier withholdsHistory;
    private final Supplier<List<String>> recoveryObstacles;
    private final FlapDetector flaps = new FlapDetector();
    private List<String> differences = List.of();
    private long sinceNanos;
    private long checkedNanos;
    private String loggedObstacles = "";
    /** The last failed attempt to lead or follow; null if none has failed since this server last served. */
    private Looking failure;

    private final LogLimiter failures = new LogLimiter(60, " (repeated %s times since the last message)");
    /** True if the same failure has recurred, and its log line was suppressed. */
    private boolean suppressed;
    /** Written by the replica thread, read by any thread. */
    private volatile String reason = FIRST_REASON;

    RoleLog(
            long sid,
            FastElection election,
            List<String> quarantineFolders,
            BooleanSupplier withholdsHistory,
            Supplier<List<String>> recoveryObstacles,
            long nowNanos) {
        this.recoveryObstacles = recoveryObstacles;
        this.withholdsHistory = withholdsHistory;
        this.quarantineFolders = quarantineFolders;
        this.sid = sid;
        this.election = election;
        this.sinceNanos = nowNanos;
        this.checkedNanos = nowNanos;
    }

    /** Returns why this server is not serving, or an empty string while it serves. Any thread may call this. */
    String reason() {
        return reason;
    }

    void became(EnsembleRole from, EnsembleRole to, long nowNanos) {
        if (from.serves()) {
            flaps.end(nowNanos);
        }
        if (to instanceof InSync joined) {
            flaps.begin(joined.leaderSid(), joined.epoch(), nowNanos);
        }
        if (flaps.isFlapping()) {
            logFlapping(from, to, nowNanos);
        } else {
            logTransition(from, to, nowNanos);
        }
        if (to.serves() && !election.dataLossWarning().isEmpty()) {
            LOG.warn("{}", election.dataLossWarning());
        }
        if (to.serves()) {
            reason = "";
            loggedObstacles = "";
        } else if (from.serves()) {
            reason = FIRST_REASON;
            sinceNanos = nowNanos;
        }
    }

    private void logFlapping(EnsembleRole from, EnsembleRole to, long nowNanos) {
        LOG.debug("{} -> {}, again", from, to);
        if (to.serves()) {
            failure = null;
        } else if (to instanceof Looking looking && looking.failed()) {
            failure = looking;
        }
        if (to instanceof Looking looking && flaps.toBeTold(nowNanos)) {
            LOG.warn(
                    "This server repeatedly loses its leader right after joining; last reason: {}. If the leader logs that server {} opened a second connection, two servers have the id {} in their myid: correct one of them. Role changes are not logged while this continues.",
                    looking.why(),
                    sid,
                    sid);
        }
    }

    /** Logs a role change. Attempts that fail like the previous attempt are rate-limited. */
    private void logTransition(EnsembleRole from, EnsembleRole to, long nowNanos) {
        boolean fails = to instanceof Looking looking && looking.failed();
        if (fails && !to.equals(failure)) {
            failures.reset();
        }
        String suffix = fails ? failures.tryLog(nowNanos) : "";
        String why = to instanceof Looking looking ? ": " + looking.why() : "";
        if (suffix == null) {
            suppressed = true;
            LOG.debug("{} -> {}{}, again", from, to, why);
        } else if (suppressed && !(to instanceof Looking) && !to.serves()) {
            LOG.debug("{} -> {}{}, once more", from, to, why);
        } else {
            LOG.info("{} -> {}{}{}", from, to, why, suffix);
            suppressed = false;
            if (fails) {
                failure = (Looking) to;
            } else if (to.serves()) {
                failure = null;
            }
        }
    }

    /** Updates the reason, and warns of obstacles. Called at the end of each step in which this server is not serving. */
    void look(EnsembleRole role, long nowNanos) {
        if (!differences.equals(election.complaints())) {
            differences = election.complaints();
            differences.forEach(
                    difference -> LOG.warn("Ensemble configuration differs between servers: {}", difference));
        }
        if (nowNanos - checkedNanos < CHECK_INTERVAL_NANOS) {
            return;
        }
        checkedNanos = nowNanos;
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nowNanos - sinceNanos);
        String ofRecovery = String.join("; ", recoveryObstacles.get());
        String ofElection = role instanceof Looking ? obstacles(ofRecovery.isEmpty()) : "";
        String obstacles = ofRecovery + (ofRecovery.isEmpty() || ofElection.isEmpty() ? "" : "; ") + ofElection;
        reason = "It has had no leader for " + seconds + " s and is " + role
                + (obstacles.isEmpty() ? "" : ": " + obstacles);
        if (nowNanos - sinceNanos > WARN_AFTER_NANOS && !obstacles.isEmpty() && !obstacles.equals(loggedObstacles)) {
            loggedObstacles = obstacles;
            LOG.warn("No leader for {} s: {}", seconds, obstacles);
        }
    }

    /**
     * The election also treats data from before a recovery as no data. {@code mayBeEmpty} is false if that misleading obstacle must be
     * omitted.
     */
    private String obstacles(boolean mayBeEmpty) {
        String others = String.join(
                "; ",
                election.obstacles().stream()
                        .filter(obstacle -> mayBeEmpty || !obstacle.startsWith(NO_DATA))
                        .map(this::withQuarantine)
                        .toList());
        return failure == null ? others : failure.why() + (others.isEmpty() ? "" : "; " + others);
    }

    /**
     * The election cannot distinguish a quarantine or a shortened log from an empty disk. Its advice for an empty disk would abandon
     * the data.
     */
    private String withQuarantine(String obstacle) {
        if (withholdsHistory.getAsBoolean() && obstacle.startsWith(NO_DATA)) {
            return "this server's log lacks fsynced transactions, so it waits for a leader or for all voters"
                    + " (see docs/runbooks/corrupt-data.md)";
        } else if (quarantineFolders.isEmpty() || !obstacle.startsWith(NO_DATA)) {
            return obstacle;
        }
        return "this server has no usable data"
                + obstacle.substring(NO_DATA.length()).replaceFirst(" \\(.*", "")
                + " (its data is quarantined in " + String.join(" and ", quarantineFolders)
                + "; if the others have no quorum, see docs/runbooks/corrupt-data.md)";
    }
}
