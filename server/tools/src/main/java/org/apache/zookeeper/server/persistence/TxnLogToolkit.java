package org.apache.zookeeper.server.persistence;

/** The name that scripts written for ZooKeeper call to read a transaction log (operations, section 7.5). */
public final class TxnLogToolkit {

    private TxnLogToolkit() {}

    public static void main(String[] args) {
        io.paddock.server.toolkit.TxnLogToolkit.main(args);
    }
}
