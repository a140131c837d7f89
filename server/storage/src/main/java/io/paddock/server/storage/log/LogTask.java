package io.paddock.server.storage.log;

import java.io.IOException;

/** A change to the data files, which the log thread runs between two batches. */
@FunctionalInterface
public interface LogTask {

    /** Takes a fully fsynced log. Returns it, or its replacement if the task has closed it. */
    TxnLog run(TxnLog log) throws IOException;
}
