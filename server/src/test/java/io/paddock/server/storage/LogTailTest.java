package io.paddock.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.zab.Proposal;
import java.util.ArrayDeque;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogTailTest {

    @ParameterizedTest
    @CsvSource({"0,1000000", "1,1000000", "500,1", "500,50000", "500,100000000", "100000,100000000"})
    void itKeepsWhatAQueueOfCopiesWould(int countMax, long bytesMax) {
        Random random = new Random(countMax + bytesMax);
        for (int records : new int[] {0, 1, 2, 499, 500, 501, 3_000}) {
            LogTail tail = new LogTail(countMax, bytesMax);
            ArrayDeque<byte[]> queue = new ArrayDeque<>();
            long bytes = 0;
            LogStretch stretch = new LogStretch();
            WireOutput frames = new WireOutput();
            int first = 1;
            for (int zxid = 1; zxid <= records; zxid++) {
                byte[] payload = Records.of(zxid, random.nextInt(random.nextInt(50) == 0 ? 40_000 : 300));
                frames.raw(Records.frame(payload).array());
                if (zxid == records || random.nextInt(zxid < 1_000 ? 3 : 200) == 0) {
                    stretch.hold(frames.array(), 0, frames.size(), zxid - first + 1, first);
                    stretch = tail.exchange(stretch);
                    frames.clear();
                    first = zxid + 1;
                }
                queue.add(payload);
                bytes += payload.length;
                while (queue.size() > countMax || (queue.size() > 1 && bytes > bytesMax)) {
                    bytes -= queue.remove().length;
                }
            }
            assertThat(tail.proposals().stream().map(Proposal::payload).toArray(byte[][]::new))
                    .isDeepEqualTo(queue.toArray(byte[][]::new));
        }
    }
}
