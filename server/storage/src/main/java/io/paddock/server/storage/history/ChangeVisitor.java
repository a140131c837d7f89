package io.paddock.server.storage.history;

/** Receives the changes of a log in order. The arguments are valid only during the call. */
interface ChangeVisitor {

    void onChange(LoggedChange change);

    /**
     * Called when a session has closed and its record does not list its ephemerals. Servers before ZooKeeper 3.6 write such records, and so
     * do later servers with {@code closeSessionTxn.enabled=false}. Paddock also writes one if the list is too long for a record.
     *
     * @param close a deletion that has no path yet
     */
    default void onUnlistedClose(LoggedChange close) {}

    /** Called when transactions before {@code nextZxid} are missing. */
    default void onGap(long nextZxid) {}
}
