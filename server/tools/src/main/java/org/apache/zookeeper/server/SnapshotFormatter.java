package org.apache.zookeeper.server;

import io.paddock.server.toolkit.SnapshotToolkit;

/** The name that scripts written for ZooKeeper call to read a snapshot (operations, section 7.6). */
public final class SnapshotFormatter {

    private SnapshotFormatter() {}

    public static void main(String[] args) {
        SnapshotToolkit.main(args);
    }
}
