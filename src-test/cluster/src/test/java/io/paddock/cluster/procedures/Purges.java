package io.paddock.cluster.procedures;

import static io.paddock.cluster.procedures.DataDirectory.LOGS;
import static io.paddock.cluster.procedures.DataDirectory.SNAPSHOTS;
import static io.paddock.cluster.procedures.Variant.FRESH;
import static io.paddock.cluster.procedures.Variant.LARGE;
import static io.paddock.cluster.procedures.Variant.RECOVERED;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.util.List;

/** Procedures that delete files to free disk space. */
final class Purges {

    static final List<Procedure> ALL = List.of(
            new Procedure("keep-newest-files-between-restarts", Purges::keepNewestFilesBetweenRestarts, FRESH, LARGE),
            new Procedure("keep-newest-files-in-an-ensemble", Purges::keepNewestFilesInAnEnsemble, LARGE),
            new Procedure("keep-newest-files-while-logs-fill", Purges::keepNewestFilesWhileLogsFill, LARGE),
            new Procedure("delete-files-by-age", Purges::deleteFilesByAge, FRESH, RECOVERED),
            new Procedure("zkcleanup-with-count", op -> purge(op, () -> op.runZkCleanup(3, "-n", 3)), FRESH),
            new Procedure(
                    "zkcleanup-with-directory",
                    op -> purge(op, () -> op.runZkCleanup(3, op.dataDir(3), "-n", 3)),
                    FRESH),
            new Procedure(
                    "purgetxnlog-from-cron",
                    op -> purge(op, () -> op.runPurgeTxnLog(3, op.dataDir(3), op.dataDir(3), "-n", 3)),
                    FRESH),
            new Procedure("delete-the-logs-of-a-follower", Purges::deleteTheLogsOfAFollower, FRESH));

    private Purges() {}

    private interface Command {
        void run() throws IOException;
    }

    /** A cron job keeps the newest three logs and snapshots of a standalone server, which is restarted often. Each start begins a log. */
    private static void keepNewestFilesBetweenRestarts(Operator op) throws IOException {
        op.setStandalone(3);
        op.start(3);
        for (int day = 0; day < 5; day++) {
            op.write();
            op.files(3).keepNewest(3);
            op.restart(3);
        }
        op.assertNoNeededFileWasDeleted(3);
    }

    /** The same job runs on each server of an ensemble. */
    private static void keepNewestFilesInAnEnsemble(Operator op) throws IOException {
        for (int day = 0; day < 4; day++) {
            op.start(2, 3);
            op.write();
            op.files(2).keepNewest(3);
            op.files(3).keepNewest(3);
            op.stopAll();
        }
        op.start(2, 3);
        op.assertNoNeededFileWasDeleted(2, 3);
    }

    /** The same job runs while small writes fill logs of the default length. The tree is so large that three logs are not worth a snapshot. */
    private static void keepNewestFilesWhileLogsFill(Operator op) throws IOException {
        op.setStandalone(3);
        op.setHeap(3, 640);
        op.set("autopurge.purgeInterval", 0);
        op.start(3);
        op.growTree(180);
        for (int hour = 0; hour < 9; hour++) {
            op.update(40_000);
            op.write();
            op.files(3).keepNewest(3);
        }
        op.restart(3);
        op.assertNoNeededFileWasDeleted(3);
    }

    /** A cron job deletes every file that has not changed for some days, including the epoch files. */
    private static void deleteFilesByAge(Operator op) throws IOException {
        op.set("snapCount", 400);
        op.start(2, 3);
        op.write();
        FileTime lastWeek = op.now();
        op.updateUntilSnapshot(2);
        op.updateUntilSnapshot(3);
        op.write();
        op.files(2).deleteOlderThan(lastWeek);
        op.files(3).deleteOlderThan(lastWeek);
        op.write();
        op.stopAll();
        op.start(1, 2, 3);
    }

    /** A cron job runs the product's own purge beside a standalone server. */
    private static void purge(Operator op, Command command) throws IOException {
        op.setStandalone(3);
        op.set("snapCount", 400);
        op.start(3);
        for (int day = 0; day < 4; day++) {
            op.write();
            op.updateUntilSnapshot(3);
        }
        op.write();
        command.run();
        assertThat(FileTree.list(op.files(3).path(), SNAPSHOTS)).hasSize(3);
        op.restart(3);
    }

    /** A follower's disk is full. The operator deletes its logs, and relies on the leader to send the rest. */
    private static void deleteTheLogsOfAFollower(Operator op) throws IOException {
        op.start(1, 2, 3);
        op.write();
        int follower = op.followers(1, 2, 3)[0];
        op.stop(follower);
        op.files(follower).delete(LOGS);
        op.start(follower);
        op.stop(op.leader());
        op.write();
    }
}
