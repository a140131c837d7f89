package io.paddock.server.runtime.threads;

import static io.paddock.server.runtime.threads.SteppedServer.A;
import static io.paddock.server.runtime.threads.SteppedServer.B;
import static io.paddock.server.runtime.threads.TwoLoops.SERVER_SCHEDULES;

import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Explores schedules of the replica thread and the event loops, which the simulator runs one after the other. They share the tree lock, the stream
 * of applied batches and deferred reads. {@code -Dschedules.factor=N} explores N times as many.
 */
class ThreadSchedulesTest {

    private static final int LOCK_SCHEDULES = 1000;

    @Test
    @Tag("long")
    void theTreeLockExcludesReadersFromTheWriterAndNeverDeadlocks() throws Exception {
        ScheduleExplorer.explore(LOCK_SCHEDULES, () -> new ReadersAndWriter(2, true), "0 0", "0 2", "2 0", "2 2");
    }

    @Test
    void aReaderWakesTheWriterThatCouldNotTakeTheLock() throws Exception {
        ScheduleExplorer.explore(LOCK_SCHEDULES, () -> new ReadersAndWriter(1, false), "0", "2");
    }

    @Test
    @Tag("long")
    void aReaderNeverSeesHalfAMultiAndWakesTheReplicaThatWaitsForIt() throws Exception {
        ScheduleExplorer.explore(SERVER_SCHEDULES, ReadAgainstMulti::new, "written | 0+0", "written | 1+1");
    }

    @Test
    @Tag("long")
    void aWatchFiresExactlyIfItsReadMissedTheWrite() throws Exception {
        ScheduleExplorer.explore(SERVER_SCHEDULES, WatchAgainstWrite::new, "written | 0 event", "written | 1");
    }

    @Test
    @Tag("long")
    void aWriteIsAppliedOnceWhicheverThreadRunsItsStep() throws Exception {
        ScheduleExplorer.explore(SERVER_SCHEDULES, InlineApply::new, "written | 0 event", "written | 1");
    }

    private static final class ReadersAndWriter extends Race {
        private final TreeReadWriteLock gate = new TreeReadWriteLock();
        private final Semaphore wakeUps = new Semaphore(0);
        private final int[] sums;
        private int left;
        private int right;

        ReadersAndWriter(int readers, boolean writerBlocks) {
            sums = new int[readers];
            gate.wakeWriterBy(wakeUps::release);
            thread(() -> write(writerBlocks));
            IntStream.range(0, readers).forEach(reader -> thread(() -> read(reader)));
        }

        private void write(boolean blocks) {
            while (!gate.tryLockExclusive()) {
                if (blocks) {
                    gate.lockExclusive();
                    break;
                }
                wakeUps.acquireUninterruptibly();
            }
            left = 1;
            right = 1;
            gate.unlockExclusive();
        }

        private void read(int reader) {
            gate.enter();
            sums[reader] = left + right;
            gate.leave();
        }

        @Override
        String outcome() {
            return IntStream.of(sums).mapToObj(String::valueOf).collect(Collectors.joining(" "));
        }
    }

    private static final class ReadAgainstMulti extends TwoLoops {
        ReadAgainstMulti() {
            writer.client.request(new Multi(List.of(set(A, 1), set(B, 1))));
            server.propose(writer);
            reader.client.request(new MultiRead(List.of(new GetData(A, false), new GetData(B, false))));
            replicaCommits(1);
            thread(reader::burst);
        }
    }

    private static final class WatchAgainstWrite extends TwoLoops {
        WatchAgainstWrite() {
            writer.client.request(set(A, 1));
            server.propose(writer);
            reader.client.request(new GetData(A, true));
            replicaCommits(1);
            thread(reader::burst);
        }
    }

    /** The log thread reports a write while the replica thread wakes and a loop reads. */
    private static final class InlineApply extends TwoLoops {
        InlineApply() {
            server.inline.lend();
            writer.client.request(set(A, 1));
            writer.burst();
            reader.client.request(new GetData(A, true));
            thread(server::reportOneAsDurable);
            thread(reader::burst);
            thread(() -> {
                server.inline.reclaim();
                server.step();
                server.finishApply();
            });
        }
    }
}
