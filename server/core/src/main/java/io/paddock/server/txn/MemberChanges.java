package io.paddock.server.txn;

import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.Reconfig;

/** Who knows the members of the ensemble, and whether they may be changed now. */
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
