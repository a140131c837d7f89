package io.paddock.server.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.LogLines;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotScheduleTest {

    private boolean busy;
    private int taken;
    private final SnapshotSchedule schedule = new SnapshotSchedule(
            new SnapshotSchedule.Options(100, 1000, true, true, false, Long.MAX_VALUE, 0), new Random(1), () -> {
                taken += busy ? 0 : 1;
                return !busy;
            });

    @ParameterizedTest(name = "{0}: {1} taken, {2} skipped")
    @CsvSource(delimiter = '|', textBlock = """
            replayed=49 agreed                       | 0 | 0
            replayed=1 leads agreed lost leads agreed | 1 | 0
            replayed=0 leads agreed                  | 0 | 0
            agreed records=1 lost leads agreed       | 1 | 0
            agreed records=100 lost leads agreed     | 1 | 0
            replayed=50                              | 0 | 0
            replayed=50 agreed agreed                | 1 | 0
            replayed=50 busy agreed free             | 0 | 0
            replayed=50 busy agreed free agreed      | 1 | 0
            written=50 agreed                        | 0 | 0
            agreed records=50                        | 0 | 0
            agreed records=100                       | 1 | 0
            agreed records=100 records=100 agreed    | 2 | 0
            agreed bytes=500                         | 0 | 0
            agreed bytes=1000                        | 1 | 0
            agreed busy records=100 free agreed      | 0 | 1
            records=100                              | 0 | 0
            records=100 records=100 agreed           | 1 | 0
            agreed lost records=100                  | 0 | 0
            agreed lost records=100 agreed           | 1 | 0
            agreed records=100 failed ms=0 ms=9999   | 1 | 0
            agreed records=100 failed ms=0 ms=10000 ms=99000 | 2 | 0
            agreed records=100 failed ms=0 ms=10000 failed ms=10000 ms=29999 | 2 | 0
            agreed records=100 failed lost leads agreed | 2 | 0
            agreed records=100 failed ms=0 records=100 saved ms=10000 | 2 | 0
            """)
    void aDueSnapshotIsTakenOnlyOfCommittedState(String events, int snapshots, int skipped) {
        try (LogLines log = new LogLines(SnapshotSchedule.class)) {
            for (String event : events.split(" ", -1)) {
                happens(event);
            }
            assertThat(taken).isEqualTo(snapshots);
            assertThat(log.lines()).hasSize(skipped);
        }
    }

    private void happens(String event) {
        String[] words = event.split("=", -1);
        long number = words.length == 1 ? 0 : Long.parseLong(words[1]);
        switch (words[0]) {
            case "replayed" -> schedule.onRecovered(number, 0, false);
            case "written" -> schedule.onRecovered(number, 0, true);
            case "agreed" -> schedule.onAgreed();
            case "leads" -> schedule.onLeading();
            case "failed", "saved" -> schedule.onFinished(event.equals("saved"));
            case "ms" -> schedule.step(number, 0);
            case "lost" -> schedule.onAgreementLost();
            case "records" -> grow(number, 0);
            case "bytes" -> grow(0, number);
            case "busy", "free" -> busy = event.equals("busy");
            default -> throw new IllegalArgumentException(event);
        }
    }

    private void grow(long records, long bytes) {
        if (schedule.isDue(records, bytes)) {
            schedule.onRolled();
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "agreed, false",
        "agreed records=10, true",
        "agreed records=50, false",
        "agreed bytes=500, false",
        "agreed records=10 lost, false",
        "agreed records=100, true",
        "agreed records=100 records=1, true"
    })
    void aSnapshotIsThrottledWhileThereAreWritesAndNothingWaitsForIt(String events, boolean hasTime) {
        for (String event : events.split(" ", -1)) {
            happens(event);
        }
        assertThat(schedule.hasTime()).isEqualTo(hasTime);
    }
}
