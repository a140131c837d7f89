package io.paddock.server.config;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.limits.KeeperConfig;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.Problem.Kind;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;

/**
 * Switches that change what the server does (server semantics, section 13), and the pace of the container sweep.
 *
 * @param ttlNodes TTL nodes may be created
 * @param enforceQuota hard quotas refuse
 * @param readOnlyMode a member that lost its quorum serves reads
 * @param refusesWrites the server refuses the writes of its own clients
 * @param containerSweepMs period of the search for containers and TTL nodes to delete
 * @param containerDeletionsPerMinuteMax most deletions of that search
 * @param containerNeverUsedMs a container that never had a child goes after this time; 0 keeps it
 */
public record FeatureConfig(
        boolean ttlNodes,
        boolean enforceQuota,
        boolean reconfig,
        boolean readOnlyMode,
        boolean refusesWrites,
        long containerSweepMs,
        int containerDeletionsPerMinuteMax,
        long containerNeverUsedMs,
        KeeperConfig keeper) {

    static FeatureConfig read(Settings settings) {
        if (settings.flag(Keys.EMULATE_353_TTL)) {
            reportOtherMarks(settings, settings.find(Keys.EMULATE_353_TTL));
        }
        return new FeatureConfig(
                settings.flag(Keys.EXTENDED_TYPES),
                settings.flag(Keys.ENFORCE_QUOTA),
                settings.flag(Keys.RECONFIG_ENABLED),
                settings.flag(Keys.READ_ONLY_MODE),
                settings.flag(Keys.REFUSE_WRITES),
                settings.int64(Keys.CONTAINER_INTERVAL),
                settings.int32(Keys.CONTAINER_RATE),
                settings.int64(Keys.CONTAINER_NEVER_USED),
                KeeperConfig.read(settings));
    }

    private static void reportOtherMarks(Settings settings, Setting at) {
        if (settings.flag(Keys.EXTENDED_TYPES)) {
            settings.report(
                    Problem.Severity.UNSTARTABLE,
                    at,
                    "TTL nodes in the 3.5.3 format are not supported; the server would delete them as ephemerals of dead sessions",
                    "false; Paddock uses the TTL format of 3.5.4 and later");
        } else {
            settings.warn(
                    Kind.NO_EFFECT,
                    at,
                    "This setting has no effect; Paddock uses the TTL format of 3.5.4 and later",
                    null);
        }
    }
}
