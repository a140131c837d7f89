package io.paddock.server.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.Recorder;
import io.paddock.server.zab.Zab;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import org.junit.jupiter.api.Test;

class CatchUpThrottleTest {

    private static final int MIB = 1 << 20;
    private static final long TICK_MS = 10;
    private static final long VOTER = 2;
    private static final long OBSERVER = 7;

    private final History history = Zab.history(1);
    private final Self self = Zab.self(1, 3, history);
    private final Learners learners = new Learners(self);
    private final Recorder world = new Recorder(() -> history);
    private final CatchUpThrottle throttle = new CatchUpThrottle(self, learners);
    private final Proposal write = new Proposal(Zab.txn(1).txn(), new byte[MIB - 100]);
    private long link;
    private long nowMs;

    @Test
    void eachFailureUnderHeavyWritesQuartersTheRateAndSuccessEndsTheThrottling() {
        assertThat(failingAttempt(VOTER, 1_000)).isEqualTo(100);
        assertThat(failingAttempt(VOTER, 1_000)).isEqualTo(25);

        Learner learner = begin(VOTER, Zab.followerInfo(VOTER, 1));
        assertThat(writeFor(1_000)).isEqualTo(7);
        learner.synchronizedWith(2, nowMs);
        assertThat(writeFor(1_000)).isEqualTo(100);
        assertThat(failingAttempt(VOTER, 1_000)).isEqualTo(100);
    }

    @Test
    void writesAreNotThrottledBetweenAttempts() {
        failingAttempt(VOTER, 1_000);
        assertThat(writeFor(1_000)).isEqualTo(100);
    }

    @Test
    void aFailureUnderLightWritesEndsTheThrottling() {
        failingAttempt(VOTER, 1_000);
        assertThat(failingAttempt(VOTER, 100)).isEqualTo(3);
        assertThat(failingAttempt(VOTER, 1_000)).isEqualTo(100);
    }

    @Test
    void theRateNeverFallsBelowOneMegabytePerSecond() {
        for (int i = 0; i < 8; i++) {
            assertThat(failingAttempt(VOTER, 60_000)).isGreaterThanOrEqualTo(60);
        }
    }

    @Test
    void aWipedVoterKeepsItsRateForItsSecondSynchronization() {
        failingAttempt(VOTER, 1_000);
        begin(VOTER, Zab.observerInfo(VOTER)).synchronizedWith(2, nowMs);
        writeFor(TICK_MS);
        assertThat(failingAttempt(VOTER, 1_000)).isEqualTo(25);
    }

    @Test
    void anObserverNeverSlowsWrites() {
        failingAttempt(OBSERVER, 1_000);
        assertThat(failingAttempt(OBSERVER, 1_000)).isEqualTo(100);
    }

    private int failingAttempt(long sid, long ms) {
        begin(sid, sid == OBSERVER ? Zab.observerInfo(sid) : Zab.followerInfo(sid, 1));
        int written = writeFor(ms);
        learners.remove(link);
        throttle.onTick(nowMs, world);
        return written;
    }

    private Learner begin(long sid, QuorumPacket info) {
        learners.add(++link, nowMs);
        learners.identify(learners.of(link), info, world);
        learners.anybody(sid).synchronizing(0, 0, 0, nowMs);
        return learners.of(link);
    }

    /** Offers 1 MB in each tick, and returns how many are written. */
    private int writeFor(long ms) {
        int written = 0;
        for (long endMs = nowMs + ms; nowMs < endMs; nowMs += TICK_MS) {
            throttle.onTick(nowMs, world);
            if (throttle.allowsWrite()) {
                throttle.onProposed(write);
                written++;
            }
        }
        return written;
    }
}
