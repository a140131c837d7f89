package io.paddock.cluster.procedures;

import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.util.Locale;

/** The history of the three servers with which a procedure begins. */
enum Variant {
    /** A small tree, with snapshots and logs of two epochs. */
    FRESH,
    /** The same with a snapshot above 32 MB. From that size on, Paddock takes no snapshot at a start or a failover. */
    LARGE,
    /** The znodes of {@link #FRESH}, in an ensemble that has lost two disks, was recovered, and has its usual voters again. */
    RECOVERED;

    private static final int LARGE_MEGABYTES = 35;

    /** ZooKeeper has no recovery, and an ensemble that an operator has rebuilt keeps no trace of it. */
    Variant onZooKeeper() {
        return this == RECOVERED ? FRESH : this;
    }

    /** Creates the data on empty hosts, and leaves the servers stopped. */
    void prepare(Operator operator) throws IOException {
        operator.start(1, 2, 3);
        operator.write();
        if (this == LARGE) {
            operator.growTree(LARGE_MEGABYTES);
        }
        operator.stopAll();
        if (this == RECOVERED) {
            operator.files(1).erase();
            operator.files(2).erase();
            operator.runPaddock(3, "recover", "--voters", "1,2,3", "--apply");
            operator.runPaddock(1, "init", "--myid=1");
            operator.runPaddock(2, "init", "--myid=2");
        }
        FileTime restart = operator.now();
        operator.start(1, 2, 3);
        operator.write();
        if (this == LARGE) {
            operator.awaitSnapshotAfter(operator.leader(), restart);
        } else if (this == RECOVERED) {
            operator.awaitEndOfRecovery();
        }
        operator.stopAll();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
