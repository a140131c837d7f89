package org.apache.zookeeper.server;

import io.paddock.server.toolkit.SnapshotComparison;

/** Compares snapshots, under the class name that scripts for ZooKeeper use (operations, section 7.7). */
public final class SnapshotComparer {

    private SnapshotComparer() {}

    public static void main(String[] args) {
        SnapshotComparison.main(args);
    }
}
