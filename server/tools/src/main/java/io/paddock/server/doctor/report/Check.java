package io.paddock.server.doctor.report;

import java.util.Locale;

/** The kinds of findings. Scripts depend on their ids, and docs/operations/doctor.md lists them. */
public enum Check {
    CONFIG,
    ENVIRONMENT,
    CUSTOM_PROVIDER,
    NO_EFFECT,
    CHANGED_DEFAULT,
    TLS,
    JAAS,
    DATA,
    VERSION,
    CERTIFICATE,
    HEAP,
    DISK,
    AVAILABILITY,
    CONFIG_MISMATCH,
    VOTERS,
    LAG,
    FSYNC,
    ZNODES,
    LARGE_ZNODE,
    LARGE_CHILD_LIST,
    SEQUENCE_OVERFLOW,
    OPEN_ACL,
    ACCESS_POLICY,
    SESSION_SECRET,
    PORT,
    DNS,
    LOGGING;

    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
