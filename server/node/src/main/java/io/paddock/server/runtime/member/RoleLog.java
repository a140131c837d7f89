package io.paddock.server.runtime.member;

import io.paddock.server.election.FastElection;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Looking;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each role change, why this server is not serving, and how the other servers' configurations differ from its own (hazard H36). In
 * this class, an obstacle is a message that explains why no leader can be elected. Owned by the replica thread, except for {@link #reason}.
 */
final class RoleLog {

    /**
     * The reason that is reported until a more specific reason is known. It must not be empty, because the command-line tools use the
     * reason to recognize a Paddock server that has no quorum.
     */
    private static final String FIRST_REASON = "It is looking for a quorum";

    private static final Logger LOG = LoggerFactory.getLogger(RoleLog.class);

    private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A normal election finishes within this time, so obstacles are logged only after it. */
    private static final long WARN_AFTER_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The prefix of the election's messages about a server without data. Any advice follows in parentheses. */
    private static final String NO_DATA = "this server has no data";

    private final long sid;
    private final FastElection election;
    private final List<String> quarantineFolders;
    private final BooleanSupplier hasShortenedLog;
    private final Function<EnsembleRole, List<String>> recoveryObstacles;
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
            BooleanSupplier hasShortenedLog,
            Function<EnsembleRole, List<String>> recoveryObstacles,
            long nowNanos) {
        this.recoveryObstacles = recoveryObstacles;
        this.hasShortenedLog = hasShortenedLog;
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
        if (to instanceof Looking looking && flaps.isWarningDue(nowNanos)) {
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

    /**
     * Updates the reason why this server is not serving, and logs the obstacles. The replica thread calls this repeatedly while the server
     * is not serving.
     */
    void updateReason(EnsembleRole role, long nowNanos) {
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
        String recoveryText = String.join("; ", recoveryObstacles.apply(role));
        String electionText = role instanceof Looking ? obstacles(recoveryText.isEmpty()) : "";
        String obstacles = recoveryText + (recoveryText.isEmpty() || electionText.isEmpty() ? "" : "; ") + electionText;
        reason = "It has had no leader for " + seconds + " s and is " + role
                + (obstacles.isEmpty() ? "" : ": " + obstacles);
        if (nowNanos - sinceNanos > WARN_AFTER_NANOS && !obstacles.isEmpty() && !obstacles.equals(loggedObstacles)) {
            loggedObstacles = obstacles;
            LOG.warn("No leader for {} s: {}", seconds, obstacles);
        }
    }

    /**
     * Returns the last failure and the election's obstacles as one text.
     *
     * @param mayBeEmpty false to omit the obstacle that this server has no data. That obstacle is misleading during a disaster recovery,
     *     because the election treats data from before the recovery as no data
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
     * Corrects the obstacle that this server has no data. The election also reports that obstacle if corrupt data was moved to a quarantine
     * folder, or if the log has lost fsynced transactions. An operator who followed the advice for an empty disk would then lose that data.
     */
    private String withQuarantine(String obstacle) {
        if (hasShortenedLog.getAsBoolean() && obstacle.startsWith(NO_DATA)) {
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
