package org.apache.zookeeper.server;

import io.paddock.server.toolkit.SnapshotSummary;

/** The name that scripts written for ZooKeeper call to sum up a snapshot (operations, section 7.8). */
public final class SnapshotRecursiveSummary {

    private SnapshotRecursiveSummary() {}

    public static void main(String[] args) {
        SnapshotSummary.main(args);
    }
}
