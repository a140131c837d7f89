package org.apache.zookeeper.server;

import io.paddock.server.toolkit.TxnLogToolkit;

/** Prints a transaction log, under the class name that ZooKeeper's manuals use up to release 3.5: {@code LogFormatter FILE}. */
public final class LogFormatter {

    private LogFormatter() {}

    public static void main(String[] args) {
        TxnLogToolkit.main(args);
    }
}
