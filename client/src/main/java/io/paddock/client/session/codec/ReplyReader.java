package io.paddock.client.session.codec;

import io.paddock.client.RefusedException;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.wire.WireInput;

/** Makes the result of a request from its reply. */
@FunctionalInterface
public interface ReplyReader<T> {

    /** From the body of a reply without an error. */
    T read(WireInput body, long zxid);

    /** From an error: a result, or the failure. */
    default T refused(int code, OpCode op, String path) {
        throw RefusedException.of(code, op, path);
    }

    /** A read that completes a result. If it fails, the first result stands. */
    record FollowUp<T>(ClientRequest request, ReplyReader<T> reader) {}

    /** Returns null if the result is complete. */
    default FollowUp<T> followUp(T result) {
        return null;
    }

    /** For replies without a body. */
    static ReplyReader<Void> nothing() {
        return (body, zxid) -> null;
    }
}
