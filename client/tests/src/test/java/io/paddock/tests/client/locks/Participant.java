package io.paddock.tests.client.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.testsupport.Eventually;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A thread that takes one turn in a recipe of any library, and holds it until the test releases it. */
final class Participant {

    static final Duration SOON = Duration.ofSeconds(30);

    final CompletableFuture<Void> holding = new CompletableFuture<>();
    final CompletableFuture<Void> released = new CompletableFuture<>();
    final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Acquires, runs the critical section once, and releases. The critical section ignores interrupts. */
    interface Turn {
        void take(Runnable criticalSection) throws Exception;
    }

    private Participant() {}

    static Participant start(Turn turn) {
        Participant participant = new Participant();
        Thread thread = new Thread(() -> participant.run(turn), "participant");
        thread.setDaemon(true);
        thread.start();
        return participant;
    }

    private void run(Turn turn) {
        try {
            turn.take(() -> {
                holding.complete(null);
                released.join();
            });
            ended.complete(null);
        } catch (Exception | AssertionError e) {
            holding.completeExceptionally(e);
            ended.completeExceptionally(e);
        }
    }

    void finish() throws Exception {
        released.complete(null);
        soon(ended);
    }

    static <T> T soon(CompletableFuture<T> future) throws Exception {
        return future.get(SOON.toSeconds(), TimeUnit.SECONDS);
    }

    static void awaitChildren(Client client, String path, int count) {
        Eventually.eventually(
                SOON,
                () -> assertThat(soon(client.exists(path))
                                .map(stat -> stat.numChildren())
                                .orElse(0))
                        .as("children of %s", path)
                        .isEqualTo(count));
    }

    /** Lets the requests in flight complete, and the requests that follow from them. */
    static void settle(Client client) throws Exception {
        for (int i = 0; i < 6; i++) {
            soon(client.sync("/"));
        }
    }
}
