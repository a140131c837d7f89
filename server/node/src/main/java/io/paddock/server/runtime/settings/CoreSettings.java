package io.paddock.server.runtime.settings;

import io.paddock.server.config.FeatureConfig;
import io.paddock.server.config.LimitConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.limits.SpaceConfig;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.session.password.SessionPasswords;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.SpaceOptions;
import io.paddock.server.txn.PrepareOptions;

/** Translates the configuration into options for the core's packages and the client port. */
public final class CoreSettings {

    /** The high byte of the session ids of a standalone server. */
    private static final long STANDALONE_ID = 1;

    private CoreSettings() {}

    public static PrepareOptions prepare(ServerConfig config) {
        FeatureConfig features = config.features();
        LimitConfig limits = config.limits();
        long recordBytesMax = (long) limits.recordBytesMax() + Math.max(1024, limits.recordExtraBytesMax());
        return new PrepareOptions(
                features.ttlNodes(),
                features.enforceQuota(),
                features.reconfig(),
                config.storage().closeSessionListsPaths(),
                config.storage().digests(),
                (int) Math.min(Integer.MAX_VALUE, recordBytesMax),
                SpaceOptions.UNLIMITED);
    }

    /** Returns the options including the space limits, which depend on the heap. */
    public static PrepareOptions prepare(ServerConfig config, MemoryBudget memory) {
        return prepare(config).with(space(config.limits().space(), memory));
    }

    private static SpaceOptions space(SpaceConfig config, MemoryBudget memory) {
        boolean unlimited = config.treeBytes() == SpaceConfig.OFF;
        long ephemerals =
                limit(config.ephemeralsPerSession(), unlimited ? Capacity.NO_LIMIT : memory.ephemeralsPerSession());
        return new SpaceOptions(
                limit(config.treeBytes(), memory.treeBytes()),
                memory.uncommittedBytes(),
                (int) Math.min(Integer.MAX_VALUE, ephemerals),
                (int) Math.min(Integer.MAX_VALUE, limit(config.childrenPerZnode(), Capacity.NO_LIMIT)),
                config.error());
    }

    private static long limit(long configured, long fromHeap) {
        return configured == SpaceConfig.OFF
                ? Capacity.NO_LIMIT
                : configured == SpaceConfig.FROM_HEAP ? fromHeap : configured;
    }

    public static ReplicaOptions replica(ServerConfig config, SessionPasswords passwords) {
        FeatureConfig features = config.features();
        return new ReplicaOptions(
                config.ensemble() == null ? STANDALONE_ID : config.serverId(),
                config.sessions().tickMs(),
                features.containerSweepMs(),
                features.containerDeletionsPerMinuteMax(),
                features.containerNeverUsedMs(),
                features.ttlNodes(),
                newSessions(config),
                config.sessions().writesTracked(),
                passwords.protectsNewSessions());
    }

    /** A standalone server knows all sessions anyway, so its sessions are always global. */
    private static SessionScope newSessions(ServerConfig config) {
        if (config.ensemble() == null || !config.sessions().local()) {
            return SessionScope.GLOBAL;
        }
        return config.sessions().localUntilEphemeral() ? SessionScope.LOCAL_UNTIL_EPHEMERAL : SessionScope.LOCAL;
    }

    /** Returns the number of event loops for clients. */
    public static int ioThreads(ServerConfig config) {
        int threads = config.listen().ioThreads();
        return threads > 0 ? threads : Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    }
}
