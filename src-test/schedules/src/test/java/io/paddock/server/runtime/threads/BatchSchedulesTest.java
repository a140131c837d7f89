package io.paddock.server.runtime.threads;

import static io.paddock.server.runtime.threads.SteppedServer.A;
import static io.paddock.server.runtime.threads.SteppedServer.B;
import static io.paddock.server.runtime.threads.TwoLoops.SERVER_SCHEDULES;

import io.paddock.common.protocol.GetData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Explores the races that span several applied batches. Lincheck uses one core, so a second JVM runs this class beside
 * {@link ThreadSchedulesTest}.
 */
@Tag("long")
class BatchSchedulesTest {

    @Test
    void everyLoopGetsEveryBatchWhileTheStreamIsUnlinked() throws Exception {
        ScheduleExplorer.explore(SERVER_SCHEDULES, LoopsAgainstUnlinking::new, "written written | 0 0 event event");
    }

    @Test
    void aDeferredReadIsAnsweredOnceAndNeverSeesTheWriteThatOvertookIt() throws Exception {
        ScheduleExplorer.explore(
                SERVER_SCHEDULES, DeferredReadAgainstWrite::new, "written 1 0 written event | written");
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
