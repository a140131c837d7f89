package io.paddock.server.config;

import io.paddock.server.config.parse.StartFiles;

/**
 * Everything that an operator decides about this server, checked. Immutable; made by {@link ServerConfigReader}.
 *
 * @param text the file as it was read; empty for the embedded default
 * @param files the files outside {@code version-2} that a start reads
 * @param serverId the number in {@code dataDir/myid}; 0 if there is none, as a server that is alone needs none
 * @param ensemble null for a server that is alone
 */
public record ServerConfig(
        String text,
        ConfigSource source,
        StartFiles files,
        long serverId,
        ListenConfig listen,
        TlsConfig tls,
        StorageConfig storage,
        SessionConfig sessions,
        LimitConfig limits,

        ConnectionThrottleConfig connectionThrottle,
        FeatureConfig features,
        AccessConfig access,
        SaslConfig sasl,
        PurgeConfig purge,
        AdminConfig admin,
        MetricsConfig metrics,
        PauseConfig pauses,
        AuditConfig audit,
        EnsembleConfig ensemble) {}
