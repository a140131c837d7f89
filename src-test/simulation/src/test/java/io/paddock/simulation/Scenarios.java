package io.paddock.simulation;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Schedules that broke others, or us, as stories, in the order of their subjects. The letters are those of the specification,
 * quorum hazards.
 */
final class Scenarios {

    static final List<Class<?>> ALL = List.of(
            SynchronizationScenarioTest.class,
            LogPartScenarioTest.class,
            DiskScenarioTest.class,
            PowerScenarioTest.class,
            LostLogEndScenarioTest.class,
            ShortenedCandidateScenarioTest.class,
            SlowFsyncScenarioTest.class,
            ElectionScenarioTest.class,
            MemberListScenarioTest.class,
            HeavyVoterScenarioTest.class,
            DeletedDataScenarioTest.class,
            FormerStandaloneScenarioTest.class,
            ForkScenarioTest.class,
            GrowthScenarioTest.class,
            LostLogDirectoryScenarioTest.class,
            BareQuorumScenarioTest.class,
            DivergedHistoryScenarioTest.class,
            RecoveryCommandScenarioTest.class,
            RecoveryTransferScenarioTest.class,
            RecoveryIsolationScenarioTest.class,
            LateRecoveryScenarioTest.class,
            RecoveryJoinScenarioTest.class,
            RecoveredVotersScenarioTest.class,
            RecoveryEndScenarioTest.class,
            AbandonedRecoveryScenarioTest.class,
            RestoreScenarioTest.class,
            SilenceScenarioTest.class,
            IdleScenarioTest.class,
            GrayScenarioTest.class,
            SessionScenarioTest.class,
            ClientScenarioTest.class,
            LeaderChangeScenarioTest.class,
            HoldDeadlineScenarioTest.class,
            SessionTrustScenarioTest.class,
            SessionClockScenarioTest.class,
            GraceScenarioTest.class,
            QuorumReturnScenarioTest.class,
            DiskStallScenarioTest.class,
            FencingScenarioTest.class,
            SlowReconnectScenarioTest.class,
            WaitingScenarioTest.class,
            HighLatencyScenarioTest.class,
            SlowLinkScenarioTest.class,
            MembersScenarioTest.class,
            ObserverScenarioTest.class,
            TransferScenarioTest.class,
            ServingPeriodScenarioTest.class,
            MaintenanceScenarioTest.class,
            TrackedWriteScenarioTest.class,
            AclScenarioTest.class,
            PolicyScenarioTest.class,
            LocalSessionScenarioTest.class,
            ReadOnlyScenarioTest.class,
            SpaceScenarioTest.class,
            SpaceBypassScenarioTest.class,
            FullDiskScenarioTest.class,
            DiskPolicyScenarioTest.class,
            PurgeScriptScenarioTest.class,
            OracleScenarioTest.class);

    private Scenarios() {}

    /** The names of all of them, by the alphabet. */
    static List<String> names() {
        List<String> names = new ArrayList<>();
        for (Class<?> each : ALL) {
            Arrays.stream(each.getDeclaredMethods())
                    .filter(method -> method.isAnnotationPresent(Test.class))
                    .map(Method::getName)
                    .forEach(names::add);
        }
        names.sort(null);
        return names;
    }

    /** Where the one with that name is. */
    static Class<?> classOf(String name) {
        for (Class<?> each : ALL) {
            if (Arrays.stream(each.getDeclaredMethods())
                    .anyMatch(method -> method.getName().equals(name))) {
                return each;
            }
        }
        throw new IllegalArgumentException("there is no scenario " + name);
    }
}
