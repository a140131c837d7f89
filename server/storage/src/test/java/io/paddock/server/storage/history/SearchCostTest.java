package io.paddock.server.storage.history;

import static io.paddock.server.storage.history.LogBuilder.allChanges;
import static io.paddock.server.storage.history.LogBuilder.delete;
import static io.paddock.server.storage.history.LogBuilder.ephemeral;
import static io.paddock.server.storage.history.LogBuilder.persistent;
import static io.paddock.server.storage.history.LogBuilder.set;
import static io.paddock.server.storage.history.LogBuilder.subtree;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Path;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages of a search together read the files only a few times, and the shortcuts change no result. */
class SearchCostTest {

    private static final int ZNODES = 20_000;
    private static final long MEMORY_BYTES = 512 << 10;

    private final LogBuilder files = new LogBuilder();
    private long bytesScanned;

    SearchCostTest() throws IOException {
        files.add(persistent("/a", ""));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePagesOfAMassDeleteDoNotSearchForEachCreation(boolean createsArePurged) throws IOException {
        files.add(ephemeral("/lock"));
        for (int i = 0; i < ZNODES; i++) {
            files.add(persistent("/a/" + i, "data"));
        }
        if (createsArePurged) {
            files.snapshot().purge("snapshot.0", "log.1");
        }
        for (int i = 0; i < ZNODES; i++) {
            files.add(delete("/a/" + (i * 7_919 % ZNODES)));
        }
        assertThat(allChanges(source(), deletes(0, 100))).hasSize(ZNODES);
        assertThat(bytesScanned).isLessThan(6 * fileBytes());
    }

    @Test
    void thePagesOfOneLogDoNotReadItFromItsStart() throws IOException {
        for (int version = 1; version <= ZNODES; version++) {
            files.add(set("/a", "v" + version, version));
        }
        assertThat(allChanges(source(), subtree("/a", 200))).hasSize(ZNODES + 1);
        assertThat(bytesScanned).isLessThan(6 * fileBytes());
    }

    @Test
    void aLaterSearchReadsLittleOutsideItsRangeOfTime() throws IOException {
        for (int i = 0; i < ZNODES; i++) {
            files.add(persistent("/a/" + i, ""));
            if (i % 500 == 0) {
                files.roll();
            }
        }
        HistorySource source = files.source(files.zxid, MEMORY_BYTES / 4, bytes -> bytesScanned += bytes);
        assertThat(allChanges(source, range(5_001, 5_010))).hasSize(10);
        bytesScanned = 0;
        assertThat(allChanges(source, range(10_001, 10_010))).hasSize(10);
        assertThat(bytesScanned).isLessThan(fileBytes() / 10);
    }

    /** The clock is wrong for 10 of the 3,000 changes: at the start of a log, in its middle, or at its end. */
    @ParameterizedTest
    @CsvSource({"500, 100000", "500, -100000", "1000, 100000", "1990, -100000", "2000, 100000", "2000, -100000"})
    void aRangeOfTimeOmitsNothingAfterAClockStep(int firstWrong, long stepMs) throws IOException {
        for (int i = 0; i < 3_000; i++) {
            if (i % 1_000 == 0) {
                files.roll();
            }
            files.clockOffsetMs = i >= firstWrong && i < firstWrong + 10 ? stepMs : 0;
            files.add(persistent("/a/" + i, ""));
        }
        HistoryQuery wrongTimes = stepMs > 0 ? range(50_000, Long.MAX_VALUE) : range(Long.MIN_VALUE, -50_000);
        HistorySource source = source();
        for (int search = 0; search < 2; search++) { // The second search uses the cache.
            assertThat(allChanges(source, wrongTimes)).hasSize(10);
            assertThat(allChanges(source, range(2, 5_000))).hasSize(2_990);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void theCacheChangesNoResult(int seed) throws IOException {
        Random random = new Random(seed);
        List<String> all = new ArrayList<>(List.of("1 create /a"));
        List<String> deletes = new ArrayList<>();
        Map<String, Integer> versions = new HashMap<>();
        Map<String, Long> owners = new HashMap<>();
        for (int i = 0; i < 4_000; i++) {
            String path = "/a/" + random.nextInt(300);
            files.session = 1L + random.nextInt(3);
            Integer version = versions.get(path);
            if (version == null) {
                boolean isEphemeral = files.session < 3 && random.nextBoolean();
                files.add(isEphemeral ? ephemeral(path) : persistent(path, ""));
                owners.put(path, isEphemeral ? files.session : 0);
                versions.put(path, 0);
                all.add(files.zxid + " create " + path);
            } else if (random.nextBoolean()) {
                files.add(set(path, "v" + (version + 1), version + 1));
                versions.put(path, version + 1);
                all.add(files.zxid + " setData " + path + (version == 0 ? "" : "v" + version));
            } else {
                files.add(delete(path));
                versions.remove(path);
                all.add(files.zxid + " delete " + path);
                if (owners.get(path) != files.session) {
                    deletes.add(files.zxid + " delete " + path);
                }
            }
            if (random.nextInt(800) == 0) {
                files.snapshot();
            }
        }
        Collections.reverse(all);
        Collections.reverse(deletes);
        HistorySource source = source();
        for (int limit : List.of(70, 1_000, 7)) {
            assertThat(lines(allChanges(source, subtree("/a", limit)))).isEqualTo(all);
            assertThat(lines(allChanges(source, deletes(0, limit)))).isEqualTo(deletes);
            long sinceMs = random.nextInt(4_000);
            assertThat(lines(allChanges(source, deletes(sinceMs, limit))))
                    .isEqualTo(deletes.stream()
                            .filter(line -> Long.parseLong(line.substring(0, line.indexOf(' '))) >= sinceMs)
                            .toList());
        }
    }

    private static List<String> lines(List<ZnodeChange> changes) {
        return changes.stream()
                .map(change ->
                        change.position().zxid() + " " + change.operation().text() + " " + change.path()
                                + (change.operation() == Operation.SET_DATA
                                        ? new String(change.before().value().bytes(), UTF_8)
                                        : ""))
                .toList();
    }

    private static HistoryQuery range(long sinceMs, long untilMs) {
        return new HistoryQuery(
                Path.of("/a"), true, sinceMs, untilMs, null, EnumSet.allOf(Operation.class), true, Position.END, 100);
    }

    private static HistoryQuery deletes(long sinceMs, int limit) {
        return new HistoryQuery(
                Path.of("/a"),
                true,
                sinceMs,
                Long.MAX_VALUE,
                null,
                EnumSet.of(Operation.DELETE),
                false,
                Position.END,
                limit);
    }

    private HistorySource source() throws IOException {
        return files.source(files.zxid, MEMORY_BYTES, bytes -> bytesScanned += bytes);
    }

    private long fileBytes() throws IOException {
        long bytes = 0;
        for (String name : files.disk.list(LogBuilder.DIRECTORY)) {
            bytes += files.disk.size(LogBuilder.DIRECTORY.resolve(name));
        }
        return bytes;
    }
}
