package io.paddock.server.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteWindowTest {

    private static final int WRITE_BYTES = 1_000_000;
    private static final int IN_FLIGHT_MAX = 16;

    private record Write(long sentMs, long answeredMs) {}

    /** One client sends 1 MB writes through a disk and a network. Other sessions write if its zxids have gaps. */
    @ParameterizedTest(name = "{0} ms per write, round trip {1} ms, zxid step {2}: {3} to {4} writes in flight")
    @CsvSource({"15, 0, 2, 2, 4", "15, 0, 1, 16, 16", "5, 100, 2, 16, 16", "50, 100, 2, 3, 8"})
    void theWindowKeepsTheQueueShortAndTheNetworkFull(int diskMs, int networkMs, int zxidStep, int min, int max) {
        WriteWindow window = new WriteWindow();
        ArrayDeque<Write> inFlight = new ArrayDeque<>();
        long nowMs = 0;
        long diskFreeMs = 0;
        for (int i = 1; i <= 300; i++) {
            while (inFlight.size() < IN_FLIGHT_MAX && (long) inFlight.size() * WRITE_BYTES < window.bytes()) {
                diskFreeMs = Math.max(diskFreeMs, nowMs) + diskMs;
                inFlight.add(new Write(nowMs, diskFreeMs + networkMs));
            }
            if (i > 100) {
                assertThat(inFlight.size()).isBetween(min, max);
            }
            long inFlightBytes = (long) inFlight.size() * WRITE_BYTES;
            Write oldest = inFlight.remove();
            nowMs = oldest.answeredMs;
            window.onAnswered(WRITE_BYTES, inFlightBytes, (nowMs - oldest.sentMs) * 1_000_000, (long) i * zxidStep);
        }
    }
}
