package io.paddock.server.storage.log;

import java.io.IOException;

/** A change to the data files, which the log thread runs between two batches. */
@FunctionalInterface
public interface LogTask {

    /** Receives a fully fsynced log. Returns that log, or its replacement if the task has closed it. */
    TxnLog run(TxnLog log) throws IOException;
}
