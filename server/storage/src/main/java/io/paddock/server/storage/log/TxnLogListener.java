package io.paddock.server.storage.log;

import java.nio.file.Path;

/** Hears what the transaction log does, on the thread that owns it. */
public interface TxnLogListener {

    TxnLogListener NONE = new TxnLogListener() {};

    /** Whether another log file may begin now. Otherwise the newest file grows. */
    default boolean allowsNewFile() {
        return true;
    }

    /** The closed file with that zxid in its name may be opened again. {@link #allowsNewFile} is asked once more after this call. */
    default void reopening(long zxid) {}

    /** A file without records has been deleted. */
    default void deletedEmpty(LogFile file) {}

    /** A new log file, whose first transaction is this, is about to be made. */
    default void creating(long zxid) {}

    /** The file exists, and the next records go into it. */
    default void opened(LogFile file) {}

    /** The current file is closed, for whatever reason. Its last record has that zxid. */
    default void closed(long lastZxid) {}

    /** A batch begins with that transaction, at that offset of the file. */
    default void batchBegins(Path file, long offset, long zxid) {}

    /** The log is about to take this much more disk space. */
    default void extending(long bytes) {}

    /** Whether the disk can spare this much for zeros. */
    default boolean mayPreallocate(long bytes) {
        return true;
    }

    /** {@link TxnLog#endFile} has closed the current file. */
    default void ended() {}

    /** These bytes have bypassed the page cache. */
    default void wroteDirectly(int bytes) {}

    /** An fsync other than that of a batch has finished. */
    default void moved() {}

    /** An fsync has made the log durable up to that zxid. Not called if {@code forceSync} is off. */
    default void durable(long zxid) {}

    /** A batch is durable. */
    default void forced(long records, long tookNanos) {}

    /** A force took longer than the threshold. */
    default void slowForce(long tookMs, long fileBytes) {}
}
