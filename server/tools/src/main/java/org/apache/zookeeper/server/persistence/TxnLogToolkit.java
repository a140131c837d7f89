package org.apache.zookeeper.server.persistence;

/** Reads a transaction log, under the class name that scripts for ZooKeeper use (operations, section 7.5). */
public final class TxnLogToolkit {

    private TxnLogToolkit() {}

    public static void main(String[] args) {
        io.paddock.server.toolkit.TxnLogToolkit.main(args);
    }
}
