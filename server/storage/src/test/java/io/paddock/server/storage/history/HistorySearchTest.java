package io.paddock.server.storage.history;

import static io.paddock.server.storage.history.LogBuilder.allChanges;
import static io.paddock.server.storage.history.LogBuilder.delete;
import static io.paddock.server.storage.history.LogBuilder.ephemeral;
import static io.paddock.server.storage.history.LogBuilder.persistent;
import static io.paddock.server.storage.history.LogBuilder.set;
import static io.paddock.server.storage.history.LogBuilder.subtree;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.FaultyDisk;
import io.paddock.server.storage.history.HistoryPage.Gap;
import io.paddock.server.storage.history.ZnodeChange.Mode;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HistorySearchTest {

    private LogBuilder files;

    @BeforeEach
    void emptyServer() throws IOException {
        files = new LogBuilder();
    }

    @Test
    void aSubtreeEndsAtASlashAndAZnodeHasNoChildren() throws IOException {
        files.add(persistent("/a", ""), persistent("/ab", ""), persistent("/a/b", ""));

        assertThat(lines(search(files.stopped(), "/a"))).containsExactly("3 create /a/b", "1 create /a");
        assertThat(lines(filtered(false, 0, 9, null, EnumSet.allOf(Operation.class))))
                .containsExactly("1 create /a");
    }

    @Test
    void filtersSelectChangesButThePreviousValueComesFromAnyChange() throws IOException {
        files.add(persistent("/a", "x"), set("/a", "y", 1));
        files.session = 8;
        files.add(set("/a", "z", 2), delete("/a"));

        assertThat(lines(filtered(true, 2, 3, null, EnumSet.allOf(Operation.class))))
                .containsExactly("3 setData /a was y", "2 setData /a was x");
        assertThat(lines(filtered(true, 0, 9, 8L, Set.of(Operation.SET_DATA)))).containsExactly("3 setData /a was y");
    }

    @Test
    void aFailedMultiChangesNothingAndAPageCanEndInsideAMulti() throws IOException {
        files.add(
                new Txn.Multi(List.of(persistent("/a", "no"), new Txn.Failure(ErrorCode.NO_NODE))),
                new Txn.Multi(List.of(
                        persistent("/a", "x"), new Txn.Check(Path.of("/a"), 1), set("/a", "y", 1), set("/a", "z", 2))));

        assertThat(lines(allChanges(files.stopped(), subtree("/", 1))))
                .containsExactly("2 setData /a was y", "2 setData /a was x", "2 create /a");
    }

    @Test
    void aRunningServerHidesItsUncommittedTailAndAStoppedOneMarksIt() throws IOException {
        files.epoch(1)
                .add(persistent("/a", ""))
                .epoch(2)
                .add(persistent("/b", ""))
                .snapshot();
        files.add(persistent("/c", ""), persistent("/d", ""));

        assertThat(lines(search(files.running(0x2_0000_0002L), "/")))
                .containsExactly("200000002 create /c", "200000001 create /b", "100000001 create /a");
        assertThat(lines(search(files.stopped(), "/")))
                .containsExactly(
                        "200000003 create /d unconfirmed",
                        "200000002 create /c unconfirmed",
                        "200000001 create /b",
                        "100000001 create /a");
    }

    @Test
    void theSnapshotOfAFailedLeaderConfirmsNothing() throws IOException {
        files.epoch(1).add(persistent("/a", "")).snapshot();

        assertThat(lines(search(files.stopped(), "/"))).containsExactly("100000001 create /a unconfirmed");
    }

    @Test
    void overlappingLogsShowEachChangeOnce() throws IOException {
        List<LoggedTxn> first =
                files.add(persistent("/a", "x"), set("/a", "y", 1)).roll();
        LoggedTxn third = files.add(set("/a", "z", 2)).roll().get(0);
        files.purge("log.3");
        files.write(2, List.of(first.get(1).encode(), third.encode()));

        HistoryPage page = search(files.stopped(), "/");

        assertThat(lines(page)).containsExactly("3 setData /a was y", "2 setData /a was x", "1 create /a");
        assertThat(page.gaps()).isEmpty();
    }

    @Test
    void anErrorThatRepeatsAZxidInTheNextLogHidesNoChange() throws IOException {
        files.add(persistent("/a", ""), persistent("/b", "")).roll();
        files.zxid--;
        files.add(new Txn.Failure(ErrorCode.NO_NODE), persistent("/c", ""));

        assertThat(lines(search(files.stopped(), "/"))).containsExactly("3 create /c", "2 create /b", "1 create /a");
    }

    /** ZooKeeper keeps its log, with records that were never committed, when it receives a snapshot. */
    @Test
    void aReceivedSnapshotIsAGapEvenIfTheZxidsOfTheLogsContinue() throws IOException {
        files.epoch(1).add(persistent("/a", "old")).snapshot();
        files.log(set("/a", "never committed", 1));
        files.epoch(2).receive(set("/a", "missed", 1)).epoch(3).add(set("/a", "new", 2));

        HistoryPage page = search(files.running(files.zxid), "/");

        assertThat(lines(page))
                .containsExactly(
                        "300000001 setData /a was missed",
                        "100000002 setData /a was old unconfirmed",
                        "100000001 create /a");
        assertThat(page.gaps()).singleElement().satisfies(gap -> {
            assertThat(List.of(gap.after(), gap.before())).containsExactly(0x1_0000_0002L, 0x3_0000_0001L);
            assertThat(gap.reason()).contains("snapshot.200000001");
        });
    }

    @Test
    void aSnapshotAtTheStartOfAnEpochIsAGapOnlyIfItShowsMissedChanges() throws IOException {
        files.epoch(1).add(persistent("/a", "")).epoch(2).receive().add(persistent("/b", ""));
        assertThat(search(files.stopped(), "/").gaps()).isEmpty();

        files.receive(persistent("/missed", "")).epoch(3).receive().add(persistent("/c", ""));
        files.purge("snapshot.200000002");

        assertThat(search(files.stopped(), "/").gaps()).extracting(Gap::after).containsExactly(0x2_0000_0001L);
    }

    @Test
    void everyGapIsOnExactlyOnePageAndNoPreviousValueCrossesIt() throws IOException {
        files.add(persistent("/a", "1")).roll();
        files.add(set("/a", "2", 1)).roll();
        files.add(set("/a", "3", 2)).roll();
        files.purge("log.2");

        HistoryPage first = HistorySearch.run(files.stopped(), subtree("/", 1));
        HistoryPage second = HistorySearch.run(files.stopped(), subtree("/", 1).continueAt(first.next()));

        assertThat(lines(first)).containsExactly("3 setData /a");
        assertThat(first.gaps()).isEmpty();
        assertThat(lines(second)).containsExactly("1 create /a");
        assertThat(second.gaps()).extracting(Gap::after).containsExactly(1L);
        assertThat(second.next()).isNull();
    }

    @Test
    void corruptionInTheNewestLogIsAGapAtTheEnd() throws IOException {
        int firstBytes = files.add(persistent("/a", ""), persistent("/b", ""), persistent("/c", ""))
                .roll()
                .get(0)
                .encode()
                .length;
        files.disk.flip(LogBuilder.logOf(1), 16 + 13 + firstBytes + 50, 1);

        HistoryPage page = search(files.stopped(), "/");

        assertThat(lines(page)).containsExactly("1 create /a");
        assertThat(page.gaps())
                .containsExactly(new Gap(1, Long.MAX_VALUE, "log.1 is corrupt at byte " + (16 + 13 + firstBytes)));
    }

    @Test
    void valuesOlderThanTheLogsComeFromTheSnapshot() throws IOException {
        files.add(
                        persistent("/a", "old"),
                        ephemeral("/e"),
                        new Txn.Create(OpCode.CREATE_TTL, Path.of("/t"), null, Acl.OPEN, false, -1, 5),
                        new Txn.Create(OpCode.CREATE_CONTAINER, Path.of("/c"), null, Acl.OPEN, false, -1, 0))
                .snapshot();
        files.add(
                set("/a", "new", 1),
                new Txn.SetAcl(Path.of("/a"), Acl.READ_ONLY, 1),
                ephemeral("/f"),
                new Txn.CloseSession(null),
                new Txn.Delete(OpCode.DELETE_CONTAINER, Path.of("/t")),
                new Txn.Delete(OpCode.DELETE_CONTAINER, Path.of("/c")));
        files.purge("log.1", "snapshot.0");

        HistoryPage page = search(files.stopped(), "/");

        assertThat(lines(page))
                .containsExactly(
                        "a delete /c",
                        "9 delete /t",
                        "8 delete /f",
                        "8 delete /e",
                        "7 create /f",
                        "6 setAcl /a",
                        "5 setData /a was old");
        assertThat(page.changes().get(0).before().mode()).isEqualTo(Mode.CONTAINER);
        assertThat(page.changes().get(1).before().mode()).isEqualTo(Mode.TTL);
        assertThat(page.changes().get(5).before().acl()).isEqualTo(Acl.OPEN);
        assertThat(page.oldest()).isEqualTo(new HistoryPage.Oldest(5, 5));
        assertThat(page.warnings()).isEmpty();
    }

    @Test
    void aCloseWithoutAListWarnsIfNoSnapshotShowsTheEarlierEphemerals() throws IOException {
        files.add(ephemeral("/e")).roll();
        files.add(new Txn.CloseSession(null)).snapshot();
        files.purge("log.1", "snapshot.0");

        HistoryPage page = search(files.stopped(), "/");

        assertThat(page.changes()).isEmpty();
        assertThat(page.warnings()).singleElement().asString().startsWith("Up to zxid 0x2, ");
    }

    @Test
    void aPurgeDuringTheSearchOnlyShortensTheHistory() throws IOException {
        files.add(persistent("/a", "1"))
                .snapshot()
                .add(set("/a", "2", 1))
                .snapshot()
                .add(set("/a", "3", 2));
        List<String> doomed = new ArrayList<>(List.of("log.1", "log.2", "snapshot.0", "snapshot.1"));

        HistoryPage page = search(files.source(3, LogBuilder.MEMORY_BYTES, bytes -> purge(doomed)), "/");

        assertThat(lines(page)).containsExactly("3 setData /a was 2");
        assertThat(page.oldest().zxid()).isEqualTo(3);
        assertThat(page.next()).isNull();
        assertThat(page.gaps()).isEmpty();
    }

    @Test
    void aPageStaysWithinItsMemoryAndThePagesLoseNothing() throws IOException {
        for (int i = 0; i < 100; i++) {
            files.add(persistent("/" + i, "x".repeat(10_000)));
        }
        HistorySource small = files.source(HistorySource.UNKNOWN, 8 * 50_000, bytes -> {});

        assertThat(HistorySearch.run(small, subtree("/", 100)).changes()).hasSize(5);
        assertThat(allChanges(small, subtree("/", 100)))
                .extracting(ZnodeChange::position)
                .doesNotHaveDuplicates()
                .hasSize(100);
    }

    @Test
    void aFullPageDoesNotReadOlderLogs() throws IOException {
        files.add(persistent("/a", ""), persistent("/b", "")).roll();
        files.add(persistent("/c", ""));

        assertThat(HistorySearch.run(files.stopped(), subtree("/", 1)).transactions())
                .isEqualTo(1);
    }

    @Test
    void aRequestReadsOnlySoManyLogsAndThenTakesThePreviousValueFromASnapshot() throws IOException {
        files.add(persistent("/a", "old"), persistent("/b", ""));
        for (int version = 1; version <= 20; version++) {
            files.add(set("/b", "x".repeat(200_000), version)).snapshot();
        }
        files.add(set("/a", "new", 1));
        HistorySource small = files.source(HistorySource.UNKNOWN, 8 * 250, bytes -> {});
        long before = files.disk.bytesRead();

        HistoryPage first = HistorySearch.run(small, subtree("/a", 100));

        assertThat(files.disk.bytesRead() - before).isLessThan(10 * 200_000);
        assertThat(lines(first)).containsExactly("17 setData /a was old");
        assertThat(lines(allChanges(small, subtree("/a", 100))))
                .containsExactly("17 setData /a was old", "1 create /a");
    }

    @Test
    void aSessionsOwnEphemeralsAreRoutineWhereverTheyWereCreated() throws IOException {
        files.add(persistent("/a", ""), ephemeral("/a/old"), ephemeral("/a/oldVictim"))
                .snapshot();
        files.purge("log.1", "snapshot.0");
        files.add(ephemeral("/a/held"), ephemeral("/a/heldVictim")).roll();
        files.add(ephemeral("/a/victim"), ephemeral("/a/x"), delete("/a/x"), persistent("/a/x", ""), delete("/a/x"));
        files.session = 8;
        files.add(delete("/a/oldVictim"), delete("/a/heldVictim"), delete("/a/victim"));
        files.session = 7;
        files.add(delete("/a/old"), delete("/a/held"), ephemeral("/a/last"), new Txn.CloseSession(null));

        for (int limit : List.of(1, 2, 100)) {
            HistoryQuery query = new HistoryQuery(
                    Path.of("/a"), true, 0, 99, null, EnumSet.allOf(Operation.class), false, Position.END, limit);
            assertThat(lines(LogBuilder.allChanges(files.stopped(), query)))
                    .containsExactly(
                            "d delete /a/victim",
                            "c delete /a/heldVictim",
                            "b delete /a/oldVictim",
                            "a delete /a/x",
                            "9 create /a/x");
        }
    }

    @Test
    void aCorruptSnapshotGivesNeitherPreviousValuesNorEphemerals() throws IOException {
        files.add(persistent("/a", "old"), ephemeral("/e")).snapshot();
        files.add(set("/a", "new", 1), new Txn.CloseSession(null)).purge("log.1", "snapshot.0");
        java.nio.file.Path snapshot = LogBuilder.DIRECTORY.resolve("snapshot.2");
        files.disk.flip(snapshot, files.disk.size(snapshot) - 6, 1);

        HistoryPage page = search(files.stopped(), "/");

        assertThat(lines(page)).containsExactly("3 setData /a");
        assertThat(page.warnings()).singleElement().asString().startsWith("Up to zxid 0x4, ");
    }

    @Test
    void tooManyEphemeralsForTheMemoryGiveAWarning() throws IOException {
        for (int i = 0; i < 20; i++) {
            files.add(ephemeral("/" + i));
        }
        files.add(new Txn.CloseSession(null));
        HistorySource small = files.source(files.zxid, 2_000, bytes -> {});

        assertThat(search(small, "/").warnings()).singleElement().asString().endsWith("Search a smaller subtree.");
        assertThat(search(small, "/7").warnings()).isEmpty();
    }

    @Test
    void anUnreadableLogIsAnErrorAndNotTheEndOfTheHistory() throws IOException {
        DataDirs directories = files.add(persistent("/a", "")).stopped().directories();
        IOException denied = new AccessDeniedException("log.1");
        Disk faulty = FaultyDisk.failing(files.disk, "read", LogBuilder.logOf(1), denied);
        HistorySource source = new HistorySource(faulty, directories, 1, LogBuilder.MEMORY_BYTES, bytes -> {});

        assertThatThrownBy(() -> search(source, "/")).isSameAs(denied);
    }

    @Test
    void theOldestOfVeryManyGapsAreJoined() throws IOException {
        for (int i = 0; i < 1_003; i++) {
            files.add(new Txn.Failure(ErrorCode.NO_NODE));
            files.zxid++;
        }

        assertThat(search(files.stopped(), "/").gaps())
                .hasSize(1_000)
                .startsWith(new Gap(1, 7, "the logs have many gaps in this range"));
    }

    private void purge(List<String> names) {
        try {
            files.purge(names.toArray(String[]::new));
            names.clear();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HistoryPage filtered(boolean recursive, long since, long until, Long session, Set<Operation> operations)
            throws IOException {
        return HistorySearch.run(
                files.stopped(),
                new HistoryQuery(Path.of("/a"), recursive, since, until, session, operations, true, Position.END, 100));
    }

    private static HistoryPage search(HistorySource source, String path) throws IOException {
        return HistorySearch.run(source, subtree(path, 100));
    }

    private static List<String> lines(HistoryPage page) {
        return lines(page.changes());
    }

    private static List<String> lines(List<ZnodeChange> changes) {
        return changes.stream()
                .map(change -> Long.toHexString(change.position().zxid()) + " "
                        + change.operation().text() + " " + change.path()
                        + (change.before().value() == null
                                ? ""
                                : " was " + new String(change.before().value().bytes(), UTF_8))
                        + (change.confirmed() ? "" : " unconfirmed"))
                .toList();
    }
}
