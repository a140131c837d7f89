package io.paddock.server.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.Recorder;
import io.paddock.server.zab.Zab;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.Proposal;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The followers commit as much as the limit on the leader's disk backlog allows. {@code syncLimit} is ten steps, unless
 * a test says otherwise.
 */
class LeaderDiskTest {

    private static final long STEP_MS = 100;

    private final History history = Zab.history(1);
    private final Recorder world = new Recorder(() -> history);
    private int payloadBytes = 36;

    @ParameterizedTest(name = "limit of {0} MB, backlog written in {1} steps")
    @CsvSource({"64, 50, false", "64, 200, true", "4096, 200, false", "4096, 2000, true"})
    @Tag("long")
    void theLeaderResignsOnlyIfASlowDiskWritesTooLittleInTenSeconds(long roomMb, int steps, boolean resigns) {
        history.allowWaiting(roomMb << 20);
        LeaderDisk disk = new LeaderDisk(Zab.self(1, 3, history), 0);
        payloadBytes = 100_000;
        int backlog = fill();
        String trouble = null;
        for (int step = 1; step <= 500 && trouble == null; step++) {
            history.onLogSynced(history.durable() + backlog / steps);
            fill();
            trouble = disk.onTick(step * STEP_MS, () -> true);
        }
        assertThat(trouble != null).isEqualTo(resigns);
    }

    @ParameterizedTest(name = "tick of {0} ms, pause of {1} ms")
    @CsvSource({"500, 0, 2100", "6000, 0, 6100", "2000, 5000, 6800"})
    void aDiskThatBlocksWritesMayStallForTwoSecondsOrATickExcludingPauses(long tickMs, long pauseMs, long resignsAtMs) {
        history.allowWaiting(1);
        Self self = new Self(1, Zab.self(1, 3, history).configuration(), ZabOptions.of(tickMs, 10, 10), history);
        LeaderDisk disk = new LeaderDisk(self, 0);
        fill();
        long nowMs = pauseMs;
        while (disk.onTick(nowMs, () -> true) == null) {
            nowMs += STEP_MS;
        }
        assertThat(nowMs).isEqualTo(resignsAtMs);
    }

    @Test
    void eachSyncedBatchAdmitsNewWritesHoweverLongTheBacklogIs() {
        history.allowWaiting(64 << 20);
        int backlog = fill();
        history.onLogSynced(history.durable() + 1_000);
        assertThat(fill()).isBetween(500, 1_000);
        history.onLogSynced(history.end());
        assertThat(fill()).isEqualTo(backlog);
    }

    @Test
    void oneTransactionNeverExceedsTheLagLimit() {
        history.allowWaiting(1);
        assertThat(fill()).isEqualTo(1);
        assertThat(history.lag().isTooLong()).isFalse();
    }

    private int fill() {
        int committed = 0;
        for (; !history.lag().holdsWritesBack(); committed++) {
            Proposal small = Zab.txn(history.end() + 1);
            history.append(new Proposal(small.txn(), Arrays.copyOf(small.payload(), payloadBytes)), world);
            history.commitOldest();
            world.take();
        }
        return committed;
    }
}
