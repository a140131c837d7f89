package io.paddock.server.txn;

import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.Reconfig;

/** Decides whether the ensemble's membership may change now, and computes the new membership. */
@FunctionalInterface
public interface MemberChanges {

    /** A server that is alone has no members that could change. */
    MemberChanges NONE = (request, zxid) -> {
        throw new Refusal(ErrorCode.UNIMPLEMENTED);
    };

    /**
     * All members after the change, as the text that {@code /zookeeper/config} will hold.
     *
     * @param zxid of the transaction, which becomes the version of the configuration
     * @throws Refusal if there can be no such change, or not now
     */
    byte[] after(Reconfig request, long zxid);
}
