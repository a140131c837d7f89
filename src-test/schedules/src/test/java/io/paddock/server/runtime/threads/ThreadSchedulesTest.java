package io.paddock.server.runtime.threads;

import static io.paddock.server.runtime.threads.SteppedServer.A;
import static io.paddock.server.runtime.threads.SteppedServer.B;

import io.paddock.common.Path;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.SetData;
import io.paddock.server.runtime.threads.SteppedServer.Loop;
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

    /** A schedule of a whole server has hundreds of steps, and takes far longer. */
    private static final int SERVER_SCHEDULES = 150;

    @Test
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
    void everyLoopGetsEveryBatchWhileTheStreamIsUnlinked() throws Exception {
        ScheduleExplorer.explore(SERVER_SCHEDULES, LoopsAgainstUnlinking::new, "written written | 0 0 event event");
    }

    @Test
    @Tag("long")
    void aDeferredReadIsAnsweredOnceAndNeverSeesTheWriteThatOvertookIt() throws Exception {
        ScheduleExplorer.explore(
                SERVER_SCHEDULES, DeferredReadAgainstWrite::new, "written 1 0 written event | written");
    }

    @Test
    @Tag("extended")
    void aWriteIsAppliedOnceWhicheverThreadRunsItsStep() throws Exception {
        ScheduleExplorer.explore(SERVER_SCHEDULES, InlineApply::new, "written | 0 event", "written | 1");
    }

    private static SetData set(Path path, int value) {
        return new SetData(path, RecordingClient.bytes(value), -1);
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

    /** One loop has a client that writes, and the other a client that reads. */
    private abstract static class TwoLoops extends Race {
        final SteppedServer server = new SteppedServer(2);
        final Loop writer = server.loop(0);
        final Loop reader = server.loop(1);

        final void replicaCommits(int transactions) {
            thread(() -> {
                for (int i = 0; i < transactions; i++) {
                    server.commitOne();
                }
                server.finishApply();
            });
        }

        @Override
        final String outcome() {
            server.settle();
            return writer.client.transcript() + " | " + reader.client.transcript();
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

    /** The writer's loop has passed the first batch. The reader's loop enters it while the replica adds the second and unlinks. */
    private static final class LoopsAgainstUnlinking extends TwoLoops {
        LoopsAgainstUnlinking() {
            reader.client.request(new GetData(A, true));
            reader.client.request(new GetData(B, true));
            reader.burst();
            writer.client.request(set(A, 1));
            writer.client.request(set(B, 1));
            server.propose(writer);
            server.commitOne();
            writer.burst();
            replicaCommits(1);
            thread(reader::burst);
        }
    }

    /** The read waits for the first write, and the second overtakes it. The third, of the other client, fires the read's watch. */
    private static final class DeferredReadAgainstWrite extends TwoLoops {
        DeferredReadAgainstWrite() {
            writer.client.request(set(A, 1));
            writer.client.request(new GetData(A, false));
            writer.client.request(new GetData(B, true));
            writer.client.request(set(A, 2));
            server.propose(writer);
            reader.client.request(set(B, 1));
            server.propose(reader);
            server.commitOne();
            replicaCommits(2);
            thread(writer::burst);
        }
    }
}
