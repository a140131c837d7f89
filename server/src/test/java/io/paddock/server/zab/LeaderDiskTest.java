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
    private byte[] payload = new byte[36];

    @ParameterizedTest(name = "room of {0} MB, whose backlog it writes in {1} steps")
    @CsvSource({"16, 5, false", "16, 20, true", "4096, 20, false", "4096, 200, true"})
    void aDiskThatMovesIsBorneUnlessItWritesTooLittleInSyncLimit(long roomMb, int steps, boolean resigns) {
        history.allowWaiting(roomMb << 20);
        LeaderDisk disk = new LeaderDisk(Zab.self(1, 3, history), 0);
        payload = new byte[100_000];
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

    @Test
    void oneTransactionIsNeverTooLongALag() {
        history.allowWaiting(1);
        assertThat(fill()).isEqualTo(1);
        assertThat(history.lag().isTooLong()).isFalse();
    }

    private int fill() {
        int committed = 0;
        for (; !history.lag().holdsWritesBack(); committed++) {
            history.append(new Proposal(Zab.txn(history.end() + 1).txn(), payload, null), world);
            history.commitOldest();
            world.take();
        }
        return committed;
    }
}
