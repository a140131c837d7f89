package io.paddock.server.txn;

import io.paddock.common.ErrorCode;

/** A check of a request failed. Preparation turns it into a {@link Txn.Failure}. */
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final ErrorCode code;

    public Refusal(ErrorCode code) {
        super(code.name(), null, false, false);
        this.code = code;
    }

    ErrorCode code() {
        return code;
    }

    static void require(boolean condition, ErrorCode otherwise) {
        if (!condition) {
            throw new Refusal(otherwise);
        }
    }
}
