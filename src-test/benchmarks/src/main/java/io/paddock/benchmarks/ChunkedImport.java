package io.paddock.benchmarks;

import io.paddock.benchmarks.load.LoadResult;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Target;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * One client sends 200 writes of 2 KB at the rate of a client library, waits for all responses, and repeats. Each
 * recorded latency covers one such chunk.
 */
final class ChunkedImport {
    private static final int WRITES = 200;
    private static final int BYTES = 2_000;

    /** The loader sends when its buffer is full, which is just before each pause. */
    private static final int WRITES_PER_PAUSE = 64;

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private ChunkedImport() {}

    static LoadResult run(List<Target> targets, long nanos) throws IOException {
        Work writes = Requests.setData(BYTES);
        Histogram chunks = new Histogram(3);
        long loaderNanos = 0;
        try (Loader loader = Loader.connect(targets, 1)) {
            long start = System.nanoTime();
            do {
                LoadResult chunk = loader.finish(Work.counted(WRITES, i -> paced(writes, i)), WRITES);
                chunks.recordValue(chunk.nanos());
                loaderNanos += chunk.loaderCpuNanos();
            } while (System.nanoTime() - start < nanos);
            return new LoadResult(
                    WRITES * chunks.getTotalCount(), System.nanoTime() - start, loaderNanos, new Histogram[] {chunks});
        }
    }

    private static byte[] paced(Work writes, int number) {
        if (number > 0 && number % WRITES_PER_PAUSE == 0) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return writes.next(0);
    }
}
