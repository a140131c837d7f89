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
 * Tells operators of each change of role, why this member does not serve, and how the configurations of others differ
 * from its own (hazard H36). Owned by the replica thread, but for {@link #reason}.
 */
final class RoleLog {

    /** The tools recognize a Paddock server without a quorum by its reason, so it needs one at once. */
    private static final String FIRST_REASON = "It is looking for a quorum";

    private static final Logger LOG = LoggerFactory.getLogger(RoleLog.class);

    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** An election is over by then, if nothing is in its way. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** How the election's sentences about an empty server begin. Any advice follows in parentheses. */
    private static final String NO_DATA = "this server has no data";

    private final long sid;
    private final FastElection election;
    private final List<String> quarantineFolders;
    private final BooleanSupplier withholdsHistory;
    private final Supplier<List<String>> recoveryObstacles;
    private final FlapDetector flaps = new FlapDetector();
    private List<String> complaints = List.of();
    private long sinceNanos;
    private long lookedNanos;
    private String told = "";
    /** How the last attempt to lead or to follow failed; null if none did since this member served. */
    private Looking failure;

    private final LogLimiter failures = new LogLimiter(60, " (repeated %s times since the last message)");
    /** Whether it failed in that way again and nobody was told. */
    private boolean untold;
    /** Written by the replica thread, read by any. */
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
        this.lookedNanos = nowNanos;
    }

    /** Why this member does not serve; empty while it does. Any thread. */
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
            tellOfFlapping(from, to, nowNanos);
        } else {
            tell(from, to, nowNanos);
        }
        if (to.serves() && !election.dataLossWarning().isEmpty()) {
            LOG.warn("{}", election.dataLossWarning());
        }
        if (to.serves()) {
            reason = "";
            told = "";
        } else if (from.serves()) {
            reason = FIRST_REASON;
            sinceNanos = nowNanos;
        }
    }

    private void tellOfFlapping(EnsembleRole from, EnsembleRole to, long nowNanos) {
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

    /** Every change of role, but those of attempts that fail like the one before. */
    private void tell(EnsembleRole from, EnsembleRole to, long nowNanos) {
        boolean fails = to instanceof Looking looking && looking.failed();
        if (fails && !to.equals(failure)) {
            failures.reset();
        }
        String ending = fails ? failures.tryLog(nowNanos) : "";
        String why = to instanceof Looking looking ? ": " + looking.why() : "";
        if (ending == null) {
            untold = true;
            LOG.debug("{} -> {}{}, again", from, to, why);
        } else if (untold && !(to instanceof Looking) && !to.serves()) {
            LOG.debug("{} -> {}{}, once more", from, to, why);
        } else {
            LOG.info("{} -> {}{}{}", from, to, why, ending);
            untold = false;
            if (fails) {
                failure = (Looking) to;
            } else if (to.serves()) {
                failure = null;
            }
        }
    }

    /** At the end of each step in which this member does not serve. */
    void look(EnsembleRole role, long nowNanos) {
        if (!complaints.equals(election.complaints())) {
            complaints = election.complaints();
            complaints.forEach(complaint -> LOG.warn("Ensemble configuration differs between servers: {}", complaint));
        }
        if (nowNanos - lookedNanos < LOOK_NANOS) {
            return;
        }
        lookedNanos = nowNanos;
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nowNanos - sinceNanos);
        String ofRecovery = String.join("; ", recoveryObstacles.get());
        String ofElection = role instanceof Looking ? obstacles(ofRecovery.isEmpty()) : "";
        String obstacles = ofRecovery + (ofRecovery.isEmpty() || ofElection.isEmpty() ? "" : "; ") + ofElection;
        reason = "It has had no leader for " + seconds + " s and is " + role
                + (obstacles.isEmpty() ? "" : ": " + obstacles);
        if (nowNanos - sinceNanos > PATIENCE_NANOS && !obstacles.isEmpty() && !obstacles.equals(told)) {
            told = obstacles;
            LOG.warn("No leader for {} s: {}", seconds, obstacles);
        }
    }

    /** The election also takes data from before a recovery for no data. */
    private String obstacles(boolean mayBeEmpty) {
        String others = String.join(
                "; ",
                election.obstacles().stream()
                        .filter(obstacle -> mayBeEmpty || !obstacle.startsWith(NO_DATA))
                        .map(this::withQuarantine)
                        .toList());
        return failure == null ? others : failure.why() + (others.isEmpty() ? "" : "; " + others);
    }

    /** The election cannot tell a quarantine or a shortened log from an empty disk. Its advice for an empty disk would abandon the data. */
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
