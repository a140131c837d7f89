package io.paddock.server.admin.verdict;

import io.paddock.common.Zxid;
import io.paddock.server.admin.Mode;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.zab.history.HistoryReport;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.history.RecoveryProgress;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Compares the recoveries that the servers report. A recovery is a run of {@code paddock recover}, which rebuilds an ensemble from one
 * server's data after a quorum loss. It starts a new epoch. The voters from before the loss are called the usual voters, and the recovery
 * is in progress until they have rejoined, or until an operator runs {@code paddock recover --end}.
 *
 * <p>An abandoned recovery attempt can have the highest epoch, so the epoch does not show which data to keep. This class advises discarding
 * data only if a recovery was made to replace that data, and the recovered servers are serving. Otherwise the operator must choose.
 */
public record Recoveries(List<SurveyedServer> members) {

    private static final String RUNBOOK = RecoverySteps.RUNBOOK;

    /** Returns the verdict's summary if clients can write to data that conflicts with a recovery; otherwise null. */
    String conflict() {
        List<RecoveryId> served =
                serving(member -> true).stream().map(this::servedBy).toList();
        RecoveryId newest =
                served.stream().max(Comparator.comparingLong(RecoveryId::epoch)).orElse(null);
        if (newest == null) {
            return null;
        }
        List<SurveyedServer> first = serving(member -> servedBy(member).isSame(newest));
        List<SurveyedServer> second = serving(member -> !first.contains(member));
        if (second.isEmpty()) {
            List<SurveyedServer> witnesses = serving(member -> member.peer().hearsSecondEnsemble());
            return witnesses.isEmpty()
                    ? idleRecovery(first, newest)
                    : "A second ensemble has just been serving, according to " + names(witnesses)
                            + ". The log there names its servers. Follow " + RUNBOOK + ".";
        } else if (second.stream().map(this::servedBy).allMatch(newest::follows)) {
            return "A second ensemble serves the data from before the recovery in epoch " + newest.epoch() + ": "
                    + names(second)
                    + ". Stop these servers, and run paddock recover --join on each. That sets their newer writes aside.";
        }
        return "A second ensemble serves the data of another recovery: " + names(first) + " on one side, "
                + names(second)
                + " on the other. Both may have acknowledged writes. Choose the side to keep, and follow " + RUNBOOK
                + ".";
    }

    /** Returns the state of the recovery on the serving servers, or null if none reports one. */
    public String state() {
        List<SurveyedServer> reporting =
                inProgress().isEmpty() ? serving(member -> progressOf(member) != null) : inProgress();
        return reporting.isEmpty() ? null : progressOf(reporting.get(0)).state();
    }

    /** Returns the sentences that follow the summary while a recovery is in progress; otherwise an empty string. */
    String nextStep() {
        List<SurveyedServer> recovering = inProgress();
        if (recovering.isEmpty()) {
            return "";
        }
        SurveyedServer first = recovering.stream()
                .filter(member -> member.report().mode() == Mode.LEADER)
                .findFirst()
                .orElse(recovering.get(0));
        String subject = " The recovery in epoch " + first.peer().recoveredEpoch() + " is in progress";
        if (!serving(member -> RecoveryProgress.ENDED.equals(progressOf(member)))
                .isEmpty()) {
            return subject + " only on " + names(recovering)
                    + ". It ends there after a restart with the leader's member list.";
        }
        List<Long> usual = progressOf(first).usualVoters();
        Ensemble list = first.peer().members();
        boolean hasUsualIds = list != null && list.voters().equals(usual);
        boolean isFromBefore = hasUsualIds
                && list.version() != 0
                && Zxid.epoch(list.version()) < first.peer().recoveredEpoch();
        String condition = (hasUsualIds ? ", with any groups and weights that they had" : "")
                + (isFromBefore ? ". A dynamic member list from before the recovery does not count" : "");
        boolean haveAllJoined =
                members.stream().allMatch(member -> member.report().hasLeader());
        return subject + ". " + RecoverySteps.end(usual, condition, list, !hasUsualIds)
                + (haveAllJoined ? "" : " " + RecoverySteps.join(first.name()));
    }

    /**
     * Returns the sentences for an ensemble without a quorum, if the survivor of a recovery runs and waits for the other servers. Otherwise
     * returns null. That includes servers that know of different recoveries, because the operator must then choose one.
     */
    String awaitedJoin() {
        for (SurveyedServer survivor : members) {
            HistoryReport history = survivor.peer().history();
            if (history != null && history.isWaitingSurvivor()) {
                RecoveryId recovery = history.recovery();
                boolean hasRival = members.stream()
                        .map(Recoveries::knownTo)
                        .anyMatch(other -> !other.isSame(recovery) && !recovery.follows(other));
                if (!hasRival) {
                    return " A recovery has begun on " + survivor.name() + ". " + RecoverySteps.join(survivor.name());
                }
            }
        }
        return null;
    }

    private List<SurveyedServer> inProgress() {
        return serving(
                member -> progressOf(member) != null && !progressOf(member).hasEnded());
    }

    private static RecoveryProgress progressOf(SurveyedServer member) {
        HistoryReport history = member.peer().history();
        return history == null ? null : history.progress();
    }

    /** Reports a later recovery whose servers are not serving. Such a recovery may be abandoned, or may only lack its quorum. */
    private String idleRecovery(List<SurveyedServer> serving, RecoveryId served) {
        // A server that reports no recovery may still have the recovered data.
        long epoch = serving.stream().allMatch(member -> member.peer().history() == null)
                ? Zxid.epoch(serving.get(0).report().zxid())
                : 0;
        List<SurveyedServer> recovered = members.stream()
                .filter(member -> !serving.contains(member)
                        && knownTo(member).follows(served)
                        && knownTo(member).epoch() > epoch)
                .toList();
        return recovered.isEmpty()
                ? null
                : "The data on " + names(serving) + " is in use, but predates a recovery known to " + names(recovered)
                        + ". Decide which data to keep before you restart any server, and follow " + RUNBOOK + ".";
    }

    /**
     * Returns the recovery whose data the server serves. ZooKeeper reports no recovery, so for such a server it is
     * inferred from the epoch of its zxid.
     */
    private RecoveryId servedBy(SurveyedServer server) {
        if (server.peer().history() != null) {
            return server.peer().history().recovery();
        }
        return serving(other -> other.peer().history() != null).stream()
                .map(other -> other.peer().history().recovery())
                .filter(recovery ->
                        recovery.epoch() <= Zxid.epoch(server.report().zxid()))
                .max(Comparator.comparingLong(RecoveryId::epoch))
                .orElse(RecoveryId.NONE);
    }

    /** Returns the latest recovery that the server knows of, even if the server has not received its data. */
    private static RecoveryId knownTo(SurveyedServer member) {
        HistoryReport history = member.peer().history();
        return history == null
                ? RecoveryId.NONE
                : new RecoveryId(member.peer().recoveredEpoch(), history.recoveryStamp());
    }

    private List<SurveyedServer> serving(Predicate<SurveyedServer> condition) {
        return members.stream()
                .filter(member -> member.report().hasLeader())
                .filter(condition)
                .toList();
    }

    private static String names(List<SurveyedServer> servers) {
        return servers.stream().map(SurveyedServer::name).collect(Collectors.joining(" and "));
    }
}
