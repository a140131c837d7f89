package io.paddock.server.storage.history;

import io.paddock.common.OpCode;

/** The kinds of change to a znode. */
public enum Operation {
    CREATE("create"),
    DELETE("delete"),
    SET_DATA("setData"),
    SET_ACL("setAcl"),
    RECONFIG("reconfig");

    private final String text;

    Operation(String text) {
        this.text = text;
    }

    /** Returns the name that is used in output and in options. */
    public String text() {
        return text;
    }

    /** Returns null for a transaction type that names no znode or changes none. */
    static Operation of(OpCode type) {
        return switch (type) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL -> CREATE;
            case DELETE, DELETE_CONTAINER -> DELETE;
            case SET_DATA -> SET_DATA;
            case SET_ACL -> SET_ACL;
            case RECONFIG -> RECONFIG;
            default -> null;
        };
    }
}
