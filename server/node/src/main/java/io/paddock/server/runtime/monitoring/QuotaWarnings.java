package io.paddock.server.runtime.monitoring;

import io.paddock.common.Path;
import io.paddock.server.metrics.Repetition;
import io.paddock.server.txn.QuotaListener.Excess;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns that a soft limit is exceeded: once per quota and minute, with the number of requests that were not told about.
 * Owned by the replica thread.
 */
final class QuotaWarnings {

    private static final Logger LOG = LoggerFactory.getLogger(QuotaWarnings.class);

    /** Quotas that are remembered; when there are more, all are forgotten and may be told about again. */
    private static final int QUOTAS_MAX = 1_000;

    private final Map<Path, Repetition> byQuota = new HashMap<>();

    void softLimitExceeded(Excess excess, long nowNanos) {
        if (byQuota.size() == QUOTAS_MAX && !byQuota.containsKey(excess.quota())) {
            byQuota.clear();
        }
        String ending = byQuota.computeIfAbsent(
                        excess.quota(),
                        one -> new Repetition(60, "; %s more requests exceeded it since the last warning"))
                .ending(nowNanos);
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
