package io.paddock.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.access.AuthPackets;
import io.paddock.server.access.Decision;
import io.paddock.server.auth.provider.AuthProvider;
import io.paddock.server.auth.provider.AuthRequest;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProviderRunnerTest {

    @Test
    void aFreeThreadTakesTheCallWithTheMostTimeLeft() throws InterruptedException {
        BlockingQueue<Integer> started = new LinkedBlockingQueue<>();
        Semaphore finish = new Semaphore(0);
        AuthProvider provider = new AuthProvider() {
            @Override
            public String scheme() {
                return "slow";
            }

            @Override
            public List<String> authenticate(AuthRequest request) {
                started.add(request.credentials().length);
                finish.acquireUninterruptibly();
                return List.of("alice");
            }
        };
        ProviderRunner runner =
                new ProviderRunner(provider, "slow", 60_000, getClass().getClassLoader());
        int calls = ProviderRunner.THREADS + 3;
        try {
            for (int i = 1; i <= calls; i++) {
                var _ = runner.authenticate(new byte[i], InetAddress.getLoopbackAddress(), List.of(), List.of());
            }
            for (int i = 0; i < ProviderRunner.THREADS; i++) {
                started.take();
            }
            for (int newest = calls; newest > ProviderRunner.THREADS; newest--) {
                finish.release();
                assertThat(started.take()).isEqualTo(newest);
            }
        } finally {
            finish.release(calls);
            runner.stop();
        }
    }

    @Test
    void tooManyIdsGiveTheClientNoIdentity() {
        List<String> ids = IntStream.rangeClosed(0, AuthPackets.IDENTITIES_BYTES_MAX / 1_000)
                .mapToObj(i -> i + "x".repeat(1_000))
                .toList();
        ProviderRunner runner = new ProviderRunner(
                new FixedProvider(ids, () -> {}), "fixed", 60_000, getClass().getClassLoader());
        try {
            assertThat(runner.authenticate(new byte[0], InetAddress.getLoopbackAddress(), List.of(), List.of())
                            .join())
                    .isEqualTo(Decision.refused(List.of()));
            assertThat(runner.failures()).isOne();
        } finally {
            runner.stop();
        }
    }

    @Test
    void aProviderThatHangsInStopIsInterruptedAndLeftBehind() {
        Semaphore finish = new Semaphore(0);
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        Runnable hang = () -> {
            finish.acquireUninterruptibly();
            interrupted.complete(Thread.interrupted());
        };

        ProviderRunner.stop(new FixedProvider(List.of(), hang), 1);

        finish.release();
        assertThat(interrupted.join()).isTrue();
    }

    private record FixedProvider(List<String> ids, Runnable onStop) implements AuthProvider {
        @Override
        public String scheme() {
            return "fixed";
        }

        @Override
        public List<String> authenticate(AuthRequest request) {
            return ids;
        }

        @Override
        public void stop() {
            onStop.run();
        }
    }
}
