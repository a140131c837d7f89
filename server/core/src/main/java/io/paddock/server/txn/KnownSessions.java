package io.paddock.server.txn;

/** The leader's view of which sessions are open, and which are global. */
@FunctionalInterface
public interface KnownSessions {

    /** Whether it may make requests. */
    boolean isOpen(long id);

    /** Whether every server knows of it. Only such a one may own ephemerals: its end is a transaction, which removes them. */
    default boolean isGlobal(long id) {
        return isOpen(id);
    }
}
