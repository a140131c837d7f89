package io.paddock.simulation;

import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.MultiResult;
import io.paddock.common.protocol.ServerReply;

/**
 * A response as a client receives it.
 *
 * @param body null if the header has an error
 */
record Response(long zxid, int err, ServerReply body) {

    boolean isRefusalWithoutTxn() {
        return zxid == 0 && err == ErrorCode.QUOTA_EXCEEDED.code();
    }

    /** The error of the header, or of the failed part of a multi; otherwise 0. */
    int errOfAnyPart() {
        if (body instanceof ServerReply.MultiReply multi) {
            return multi.results().stream()
                    .mapToInt(MultiResult::err)
                    .filter(part -> part != 0)
                    .findFirst()
                    .orElse(0);
        }
        return err;
    }
}
