package io.paddock.server.txn;

import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.Reconfig;

/** Decides whether the ensemble's membership may change now, and computes the new membership. */
@FunctionalInterface
public interface MemberChanges {

    /** The implementation for a standalone server, which has no membership to change. */
    MemberChanges NONE = (request, zxid) -> {
        throw new Refusal(ErrorCode.UNIMPLEMENTED);
    };

    /**
     * Returns the membership after the change, as the new data of {@code /zookeeper/config}.
     *
     * @param zxid the zxid of the transaction, which becomes the version of the configuration
     * @throws Refusal if the change is invalid, or is not possible at the moment
     */
    byte[] after(Reconfig request, long zxid);
}
