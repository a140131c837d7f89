package io.paddock.server.txn;

import io.paddock.server.space.SpaceOptions;
import java.util.function.BooleanSupplier;

/**
 * What the configuration says about requests.
 *
 * @param extendedTypes TTL nodes may be created
 * @param enforceQuota whether hard quotas refuse requests; an operator can change this while the server runs
 * @param reconfigEnabled members may be changed by requests
 * @param listEphemerals closeSession transactions carry the paths of the ephemerals they delete
 * @param digest transactions carry the digest of the tree after them
 * @param recordBytesMax the longest log record payload that every reader of the log accepts
 */
public record PrepareOptions(
        boolean extendedTypes,
        BooleanSupplier enforceQuota,
        boolean reconfigEnabled,
        boolean listEphemerals,
        boolean digest,
        int recordBytesMax,
        SpaceOptions space) {

    public static final PrepareOptions DEFAULT =
            new PrepareOptions(false, false, false, true, true, 2_097_150, SpaceOptions.UNLIMITED);

    public PrepareOptions(
            boolean extendedTypes,
            boolean enforceQuota,
            boolean reconfigEnabled,
            boolean listEphemerals,
            boolean digest,
            int recordBytesMax,
            SpaceOptions space) {
        this(extendedTypes, () -> enforceQuota, reconfigEnabled, listEphemerals, digest, recordBytesMax, space);
    }

    public PrepareOptions withQuotaSwitch(BooleanSupplier enforced) {
        return new PrepareOptions(
                extendedTypes, enforced, reconfigEnabled, listEphemerals, digest, recordBytesMax, space);
    }

    public PrepareOptions with(SpaceOptions limits) {
        return new PrepareOptions(
                extendedTypes, enforceQuota, reconfigEnabled, listEphemerals, digest, recordBytesMax, limits);
    }
}
