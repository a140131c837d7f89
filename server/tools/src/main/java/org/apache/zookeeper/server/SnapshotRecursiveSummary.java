package org.apache.zookeeper.server;

import io.paddock.server.toolkit.SnapshotSummary;

/** Summarizes a snapshot, under the class name that scripts for ZooKeeper use (operations, section 7.8). */
public final class SnapshotRecursiveSummary {

    private SnapshotRecursiveSummary() {}

    public static void main(String[] args) {
        SnapshotSummary.main(args);
    }
}
