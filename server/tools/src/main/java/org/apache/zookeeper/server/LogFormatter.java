package org.apache.zookeeper.server;

import io.paddock.server.toolkit.TxnLogToolkit;

/** The name that manuals of ZooKeeper up to release 3.5 have for reading a transaction log: {@code LogFormatter FILE}. */
public final class LogFormatter {

    private LogFormatter() {}

    public static void main(String[] args) {
        TxnLogToolkit.main(args);
    }
}
