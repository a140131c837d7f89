package io.paddock.server.runtime.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotThrottleTest {
    private final List<Long> rests = new ArrayList<>();
    private boolean hasTime = true;
    private final SnapshotThrottle pace = new SnapshotThrottle(() -> hasTime, rests::add);

    @ParameterizedTest(name = "a force of {0} us: {1} KB, and a rest of {2} us")
    @CsvSource({"100, 32, 400", "1000, 256, 4000", "10000, 2560, 40000", "5000000, 16384, 50000"})
    void aSlowerDiskGetsLargerPieces(long forceMicros, int pieceKb, long restMicros) {
        pace.onForced(1000 * forceMicros);
        assertThat(pace.pieceBytes()).isEqualTo(pieceKb << 10);
        assertThat(rests).containsExactly(1000 * restMicros);
    }

    @Test
    void oneSlowFsyncDoesNotEnlargeThePieces() {
        pace.onForced(100_000);
        pace.onForced(100_000_000);
        assertThat(pace.pieceBytes()).isEqualTo(SnapshotThrottle.CHUNK_BYTES_MIN);
    }

    @Test
    void anUrgentSnapshotUsesLargePiecesAndNeverPauses() {
        hasTime = false;
        pace.onForced(100_000);
        assertThat(pace.pieceBytes()).isEqualTo(1 << 20);
        assertThat(rests).isEmpty();
    }
}
