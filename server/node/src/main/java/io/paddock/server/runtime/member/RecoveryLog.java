package io.paddock.server.runtime.member;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.replica.recovery.DisasterRecovery;
import io.paddock.server.replica.recovery.OtherHistories;
import io.paddock.server.replica.recovery.RecoveryState;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Restoring;
import io.paddock.server.zab.Synchronizing;
import io.paddock.server.zab.peer.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the progress of a disaster recovery, and what operators still have to do. In such a recovery, an operator runs {@code paddock
 * recover} to restart an ensemble that has lost its quorum for good. Servers that took no part in the recovery may form a second ensemble
 * with different data.
 *
 * <p>Owned by the replica thread, except for {@link #secondEnsembleServers}.
 */
final class RecoveryLog {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryLog.class);

    private static final String REMEDY =
            "run paddock recover --join on the servers with the unwanted data (docs/runbooks/no-quorum.md)";

    private static final String UNDO_JOIN =
            " (to undo the join, run paddock recover --join with the --server whose data you want, or recover here)";

    private final Configuration configuration;
    private final Supplier<DisasterRecovery> recovery;
    private volatile List<OtherHistories.Server> others = List.of();

    /** Whether the recovery was complete at the last call of {@link #afterStep}; null before the first call. */
    private Boolean hadEnded;

    RecoveryLog(Configuration configuration, Supplier<DisasterRecovery> recovery) {
        this.configuration = configuration;
        this.recovery = recovery;
    }

    void afterStep(List<OtherHistories.Server> reported) {
        boolean hasEnded = recovery.get().hasEnded();
        if (hasEnded && Boolean.FALSE.equals(hadEnded)) {
            LOG.info(
                    "The recovery in epoch {} has ended",
                    recovery.get().state().id().epoch());
        }
        hadEnded = hasEnded;
        if (reported.equals(others)) {
            return;
        }
        for (OtherHistories.Server server :
                reported.stream().filter(each -> !others.contains(each)).toList()) {
            if (server.serves()) {
                LOG.error("A second ensemble is serving: {}. Stop one side, and {}", difference(server), REMEDY);
            } else {
                LOG.warn("Ignoring the votes of another recovery: {}. To end this, {}", difference(server), REMEDY);
            }
        }
        others = reported;
    }

    /** Returns the number of servers that serve in a second ensemble, or null if there are none. Any thread may call this. */
    Long secondEnsembleServers() {
        long count = others.stream().filter(OtherHistories.Server::serves).count();
        return count == 0 ? null : count;
    }

    /** Returns the reasons that may prevent this server from finding a leader. */
    List<String> obstacles(EnsembleRole role) {
        List<String> obstacles = new ArrayList<>();
        others.stream().findFirst().ifPresent(server -> obstacles.add(difference(server) + ", so " + REMEDY));
        Ensemble recorded = recovery.get().awaitedVoters();
        RecoveryState state = recovery.get().state();
        if (recovery.get().isSuperseded()) {
            obstacles.add(missingData(
                    state.recoveredEpoch(),
                    state.joined().recovery().exists(),
                    role instanceof Synchronizing || role instanceof Restoring));
        } else if (recorded != null) {
            obstacles.add("the voters were " + recorded.voters()
                    + " when this data was last served, so the first leader with the voters "
                    + configuration.current().voters()
                    + " needs a majority of them as voters too. If they are gone for good, run paddock recover."
                    + " If this is a copy for another ensemble, run paddock recover --end --discard"
                    + " (docs/runbooks/no-quorum.md)");
        }
        return obstacles;
    }

    /** Returns the runbook's next step for a server that lacks the recovered data. */
    static String missingData(long epoch, boolean hasJoined, boolean isReceiving) {
        String need = "this server needs the data of the recovery in epoch " + epoch;
        if (isReceiving) {
            return need + ", and is receiving it. Wait";
        } else if (hasJoined) {
            return need
                    + ", and has joined. Wait for the data. If none arrives, follow docs/runbooks/no-quorum.md"
                    + UNDO_JOIN;
        }
        return need + ". If that recovery is in progress or has a leader, run paddock recover --join here."
                + " Otherwise follow docs/runbooks/no-quorum.md";
    }

    private String difference(OtherHistories.Server server) {
        RecoveryState state = recovery.get().state();
        return "server " + server.sid() + " " + origin(server.recoveredEpoch()) + ", and this server "
                + origin(Math.max(state.id().epoch(), state.joined().recovery().epoch()))
                + (server.hasLaterWrites() ? ", but the older data has served since paddock recover ran" : "");
    }

    private static String origin(long recoveredEpoch) {
        return recoveredEpoch == 0 ? "was never recovered" : "belongs to a recovery in epoch " + recoveredEpoch;
    }
}
