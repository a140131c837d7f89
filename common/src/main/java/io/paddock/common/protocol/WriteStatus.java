package io.paddock.common.protocol;

import io.paddock.common.wire.MalformedRecord;

/** The outcome of a write from an earlier connection, as far as a server knows it (client protocol, section 3.12). */
public enum WriteStatus {
    /** The server's stored results do not go back far enough. The write has either taken effect already, or never will. */
    UNKNOWN(0),
    /** The write was not executed, and never will be. */
    NOT_EXECUTED(1),
    /** The write was executed. Its result may be an error. */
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
