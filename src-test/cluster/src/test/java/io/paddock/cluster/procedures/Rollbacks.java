package io.paddock.cluster.procedures;

import static io.paddock.cluster.procedures.Variant.FRESH;
import static io.paddock.cluster.procedures.Variant.LARGE;
import static io.paddock.cluster.procedures.Variant.RECOVERED;

import java.io.IOException;
import java.util.List;

/** Procedures that roll back to ZooKeeper and return. In ZooKeeper's own run, they only restart servers. */
final class Rollbacks {

    static final List<Procedure> ALL = List.of(
            new Procedure("rolling-rollback-and-return", Rollbacks::rollingRollbackAndReturn, FRESH, RECOVERED),
            new Procedure("rollback-purge-and-return", Rollbacks::rollbackPurgeAndReturn, FRESH, LARGE),
            new Procedure("rollback-renumber-and-return", Rollbacks::rollbackRenumberAndReturn, FRESH, RECOVERED));

    private Rollbacks() {}

    private static void rollingRollbackAndReturn(Operator op) throws IOException {
        op.start(1, 2, 3);
        op.write();
        op.installZooKeeper(1, 2, 3);
        op.restart(op.leaderLast(1, 2, 3));
        op.write();
        op.installOriginalProduct(1, 2, 3);
        op.restart(op.leaderLast(1, 2, 3));
    }

    /** ZooKeeper runs long enough to purge every log and snapshot that it found. Paddock's own files stay, and describe files that are gone. */
    private static void rollbackPurgeAndReturn(Operator op) throws IOException {
        op.set("snapCount", 400);
        op.installZooKeeper(2, 3);
        op.start(2, 3);
        for (int day = 0; day < 4; day++) {
            op.write();
            op.updateUntilSnapshot(3);
        }
        op.stopAll();
        op.runZkCleanup(2, "-n", 3);
        op.runZkCleanup(3, "-n", 3);
        op.installOriginalProduct(2, 3);
        op.start(2, 3);
        op.start(1);
    }

    /** The server list changes while ZooKeeper runs, which does not update Paddock's own files. */
    private static void rollbackRenumberAndReturn(Operator op) throws IOException {
        op.installZooKeeper(2, 3);
        op.setId(2, 12);
        op.setId(3, 13);
        op.setMembers(1, 2, 3);
        op.start(2, 3);
        op.write();
        op.stopAll();
        op.installOriginalProduct(2, 3);
        op.start(2, 3);
    }
}
