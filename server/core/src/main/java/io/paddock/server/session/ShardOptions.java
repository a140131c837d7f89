package io.paddock.server.session;

import io.paddock.common.ErrorCode;
import io.paddock.server.flow.FlowLimits;
import io.paddock.server.read.KeeperOptions;
import io.paddock.server.session.notify.ClientStateOptions;
import io.paddock.server.session.pipeline.RequestThrottleOptions;
import io.paddock.server.session.pipeline.ResponseLimits;
import io.paddock.server.session.pipeline.ServingMode;
import java.util.function.BooleanSupplier;

/**
 * The settings of a shard. An operator can change the session timeouts and the throttle of a running server.
 *
 * @param localSessions sessions opened here may be known only to this server
 * @param batchesWrites writes may wait briefly for those of other clients
 * @param eagerAclCheck the shard refuses a write that the tree's ACLs forbid, without a transaction
 * @param deletesOnly whether the ensemble's disks allow only deletes; the shard then refuses other writes without a transaction
 * @param logIsScarce whether the deletes also need all the remaining space; the shard then limits connects and failing deletes
 * @param spaceError what refused writes fail with
 * @param auditIsBehind whether new writes must wait for the audit log
 */
public record ShardOptions(
        int sessionTimeoutMsMin,
        int sessionTimeoutMsMax,
        ServingMode mode,
        boolean localSessions,
        boolean batchesWrites,
        boolean eagerAclCheck,
        BooleanSupplier deletesOnly,
        BooleanSupplier logIsScarce,
        ErrorCode spaceError,
        BooleanSupplier auditIsBehind,
        Admission admission,
        RequestThrottleOptions throttle,
        FlowLimits flow,
        ResponseLimits responses,
        ClientStateOptions clientState,
        KeeperOptions keeper) {

    int negotiate(int wantedMs) {
        return Math.min(Math.max(wantedMs, sessionTimeoutMsMin), sessionTimeoutMsMax);
    }
}
