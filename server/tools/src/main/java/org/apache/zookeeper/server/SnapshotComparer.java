package org.apache.zookeeper.server;

import io.paddock.server.toolkit.SnapshotComparison;

/** The name that scripts written for ZooKeeper call to compare snapshots (operations, section 7.7). */
public final class SnapshotComparer {

    private SnapshotComparer() {}

    public static void main(String[] args) {
        SnapshotComparison.main(args);
    }
}
