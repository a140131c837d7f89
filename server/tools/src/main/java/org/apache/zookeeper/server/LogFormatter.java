package org.apache.zookeeper.server;

import io.paddock.server.toolkit.TxnLogToolkit;

/** The main class that prints a transaction log in ZooKeeper's manuals up to release 3.5: {@code LogFormatter FILE}. */
public final class LogFormatter {

    private LogFormatter() {}

    public static void main(String[] args) {
        TxnLogToolkit.main(args);
    }
}
