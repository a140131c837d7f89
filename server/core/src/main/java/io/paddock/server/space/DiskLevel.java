package io.paddock.server.space;

/**
 * How full a disk is, which determines the writes that are allowed. A later constant means less space. The order is part of the protocol
 * between servers.
 */
public enum DiskLevel {
    NORMAL,
    /** Requests that grow the tree are refused, except for small ephemeral znodes. */
    NO_GROWTH,
    /** All writes are refused, except for deletes. Sessions still open and close. */
    DELETES_ONLY;

    public boolean isWorseThan(DiskLevel other) {
        return compareTo(other) > 0;
    }
}
