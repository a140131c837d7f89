package io.paddock.server.storage.history;

/** Receives the znode changes in a transaction log, in order. The arguments are valid only during the call. */
interface ChangeVisitor {

    void onChange(LoggedChange change);

    /**
     * Called when a session has closed and its record does not list its ephemerals. Servers before ZooKeeper 3.6 write such records, and so
     * do later servers with {@code closeSessionTxn.enabled=false}. Paddock also writes one if the list is too long for a record.
     *
     * @param close a delete with the zxid, time and session of the record, but without a path
     */
    default void onUnlistedClose(LoggedChange close) {}

    /** Called when transactions before {@code nextZxid} are missing. */
    default void onGap(long nextZxid) {}
}
