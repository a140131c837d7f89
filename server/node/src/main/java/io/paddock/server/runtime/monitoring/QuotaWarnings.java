package io.paddock.server.runtime.monitoring;

import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.txn.QuotaListener.Excess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns that a soft quota is exceeded, at most once per minute for each quota. The warning includes the number of suppressed warnings.
 * Owned by the replica thread.
 */
final class QuotaWarnings {

    private static final Logger LOG = LoggerFactory.getLogger(QuotaWarnings.class);

    private static final int QUOTAS_MAX = 1_000;

    private final LogLimiter byQuota =
            new LogLimiter(60, "; %s more requests exceeded it since the last warning", QUOTAS_MAX);

    void softLimitExceeded(Excess excess, long nowNanos) {
        String suffix = byQuota.tryLog(excess.quota(), nowNanos);
        if (suffix == null) {
            return;
        }
        LOG.warn(
                "Quota of {} exceeded by a request for {}: {} of {} {}. It is a soft limit, nothing was refused{}",
                excess.quota(),
                excess.path(),
                excess.usage(),
                excess.limit(),
                excess.ofBytes() ? "bytes" : "znodes",
                suffix);
    }
}
