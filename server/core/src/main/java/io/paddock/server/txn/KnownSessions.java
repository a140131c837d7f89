package io.paddock.server.txn;

/** The leader's view of which sessions are open, and which are global. */
@FunctionalInterface
public interface KnownSessions {

    /** Returns true if the session may send requests. */
    boolean isOpen(long id);

    /**
     * Returns true if every server knows the session. Only a global session may own ephemerals, because the transaction that closes a
     * session removes them, and closing a local session creates no transaction.
     */
    default boolean isGlobal(long id) {
        return isOpen(id);
    }
}
