package io.paddock.server.zab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The followers commit all that their leader's disk leaves room for. {@code syncLimit} is ten steps. */
class LeaderDiskTest {

    private static final long STEP_MS = 100;

    private final History history = Zab.history(1);
    private final Recorder world = new Recorder(() -> history);

    @ParameterizedTest(name = "it writes its backlog in {0} steps")
    @CsvSource({"5, false", "20, true"})
    void aDiskThatMovesIsBorneUnlessItIsMoreThanSyncLimitBehind(int steps, boolean resigns) {
        history.allowWaiting(1 << 20);
        LeaderDisk disk = new LeaderDisk(Zab.self(1, 3, history), 0);
        int backlog = fill();
        String trouble = null;
        for (int step = 1; step <= 50 && trouble == null; step++) {
            history.onLogSynced(history.durable() + backlog / steps);
            fill();
            trouble = disk.onTick(step * STEP_MS);
        }
        assertThat(trouble != null).isEqualTo(resigns);
    }

    @Test
    void aBatchMakesRoomHoweverLongTheBacklogIs() {
        history.allowWaiting(64 << 20);
        int backlog = fill();
        history.onLogSynced(history.durable() + 1_000);
        assertThat(fill()).isBetween(500, 1_000);
        history.onLogSynced(history.end());
        assertThat(fill()).isEqualTo(backlog);
    }

    private int fill() {
        int committed = 0;
        for (; !history.lag().holdsWritesBack(); committed++) {
            history.append(Zab.txn(history.end() + 1), world);
            history.commitOldest();
            world.take();
        }
        return committed;
    }
}
