package io.paddock.common.protocol;

import io.paddock.common.wire.MalformedRecord;

/** What a server knows about a write of an earlier connection (client protocol, section 3.12). */
public enum WriteStatus {
    /** The server's record does not reach back far enough. The write has taken effect, or never will. */
    UNKNOWN(0),
    /** The write has no transaction, and never will. */
    NOT_EXECUTED(1),
    /** The write has a transaction, which may be an error. */
    EXECUTED(2);

    private final int code;

    WriteStatus(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    static WriteStatus of(int code) {
        for (WriteStatus status : values()) {
            if (status.code == code) {
                return status;
            }
        }
        throw new MalformedRecord(code + " is not a valid write status");
    }
}
