package io.paddock.server.zab.history;

import static io.paddock.server.zab.Zab.z;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.zab.Recorder;
import io.paddock.server.zab.Zab;
import io.paddock.server.zab.wire.Proposal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An {@code assert} cannot throw an {@link InvariantViolation}, so these tests prove the same with and without {@code -ea}. */
class HistoryInvariantsTest {

    private final History history = Zab.history(3);

    /** Looks at another history, because a recorder applies the commits that it sees. */
    private final Recorder disk = new Recorder(() -> Zab.history(0));

    @ParameterizedTest
    @CsvSource({"4, 3, goes back", "5, 2, goes back", "5, 6, was not promised"})
    void epochsAreComparedWithThoseThatAreNotYetPersisted(long accepted, long current, String message) {
        history.persistEpochs(5, 3, disk);
        assertStopsBeforeWriting(() -> history.persistEpochs(accepted, current, disk), message);
    }

    @Test
    void servedTransactionsAreNeverCutOff() {
        history.onServed();
        assertStopsBeforeWriting(() -> history.truncate(z("1.2"), disk), "cut off at 0x100000002");
        assertStopsBeforeWriting(() -> history.replace(5, z("1.2"), disk), "served 0x100000003");
        assertStopsBeforeWriting(() -> history.begin(disk), "cut off at 0x0");
    }

    @Test
    void nothingIsRewrittenWhileCommitsWaitToBeApplied() {
        history.append(Zab.txn(z("1.4")), disk);
        history.commitOldest();
        assertStopsBeforeWriting(() -> history.truncate(z("1.3"), disk), "unapplied 1");
        assertStopsBeforeWriting(() -> history.replace(5, z("2.0"), disk), "unapplied 1");
    }

    @Test
    void aLogThatWasOnlyReplayedMayBeTruncated() {
        history.truncate(z("1.2"), disk);
        assertThat(disk.take()).containsExactly("truncate 1.2");
    }

    @Test
    void committedTransactionsHaveNoGap() {
        assertThatThrownBy(() -> history.recent().add(Zab.txn(z("1.5"))))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("0x100000005 after 0x100000003");
    }

    @Test
    void aZxidThatZooKeeperLoggedTwiceIsNoGap() {
        RecentTxns recent = new RecentTxns(500, 0, Zab.txns(1, 2, 2, 3));
        assertThat(recent.after(0)).extracting(Proposal::zxid).containsExactly(1L, 2L, 3L);
    }

    private void assertStopsBeforeWriting(Runnable change, String message) {
        disk.take();
        String before = history.toString();
        assertThatThrownBy(change::run).isInstanceOf(InvariantViolation.class).hasMessageContainingAll(message, before);
        assertThat(disk.take()).isEmpty();
        assertThat(history).hasToString(before);
    }
}
