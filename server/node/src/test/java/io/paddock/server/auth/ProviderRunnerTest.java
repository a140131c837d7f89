package io.paddock.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.auth.provider.AuthProvider;
import io.paddock.server.auth.provider.AuthRequest;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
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
                var unused = runner.authenticate(new byte[i], InetAddress.getLoopbackAddress(), List.of(), List.of());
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
}
