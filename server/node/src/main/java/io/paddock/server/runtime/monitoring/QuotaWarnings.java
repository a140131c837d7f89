package io.paddock.server.runtime.monitoring;

import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.txn.QuotaListener.Excess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns that a soft limit is exceeded: once per quota and minute, with the number of requests that were not told about.
 * Owned by the replica thread.
 */
final class QuotaWarnings {

    private static final Logger LOG = LoggerFactory.getLogger(QuotaWarnings.class);

    private static final int QUOTAS_MAX = 1_000;

    private final LogLimiter byQuota =
            new LogLimiter(60, "; %s more requests exceeded it since the last warning", QUOTAS_MAX);

    void softLimitExceeded(Excess excess, long nowNanos) {
        String ending = byQuota.tryLog(excess.quota(), nowNanos);
        if (ending == null) {
            return;
        }
        LOG.warn(
                "Quota of {} exceeded by a request for {}: {} of {} {}. It is a soft limit, nothing was refused{}",
                excess.quota(),
                excess.path(),
                excess.usage(),
                excess.limit(),
                excess.ofBytes() ? "bytes" : "znodes",
                ending);
    }
}
