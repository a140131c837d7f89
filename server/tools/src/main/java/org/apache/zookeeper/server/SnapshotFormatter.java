package org.apache.zookeeper.server;

import io.paddock.server.toolkit.SnapshotToolkit;

/** Prints a snapshot, under the class name that scripts for ZooKeeper use (operations, section 7.6). */
public final class SnapshotFormatter {

    private SnapshotFormatter() {}

    public static void main(String[] args) {
        SnapshotToolkit.main(args);
    }
}
