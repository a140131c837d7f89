package io.paddock.server.storage.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class BackgroundFileWorkTest {
    private static final long STRIDE = BackgroundFileWork.STRIDE_BYTES;

    private final List<Long> bounds = new CopyOnWriteArrayList<>();

    @Test
    void stepsCoverConsecutiveRangesAndDoNotBlockTheCaller() throws IOException {
        CompletableFuture<Void> disk = new CompletableFuture<>();
        BackgroundFileWork work = new BackgroundFileWork((from, to) -> {
            disk.join();
            bounds.addAll(List.of(from, to));
        });
        work.reached(STRIDE - 1);
        work.reached(STRIDE);
        work.reached(3 * STRIDE);
        assertThat(work.done()).isZero();
        disk.complete(null);
        assertThat(work.await()).isEqualTo(STRIDE);
        work.reached(4 * STRIDE);
        assertThat(work.await()).isEqualTo(4 * STRIDE).isEqualTo(work.done());
        assertThat(bounds).containsExactly(0L, STRIDE, STRIDE, 4 * STRIDE);
    }

    @Test
    void noLaterStepHidesAFailure() {
        BackgroundFileWork work = new BackgroundFileWork((from, to) -> {
            bounds.add(from);
            if (from == 0) {
                throw new IOException("Input/output error");
            }
        });
        for (int i = 1; i <= 2; i++) {
            work.reached(i * STRIDE);
            assertThatThrownBy(work::await).isInstanceOf(IOException.class).hasMessage("Input/output error");
        }
        assertThat(work.done()).isZero();
        assertThat(bounds).containsExactly(0L);
    }

    @Test
    void uncheckedFailuresKeepTheirType() {
        BackgroundFileWork bug = new BackgroundFileWork((from, to) -> {
            throw new IllegalStateException();
        });
        BackgroundFileWork noMemory = new BackgroundFileWork((from, to) -> {
            throw new OutOfMemoryError();
        });
        bug.reached(STRIDE);
        noMemory.reached(STRIDE);

        assertThatThrownBy(bug::await).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(noMemory::await).isInstanceOf(OutOfMemoryError.class);
    }
}
