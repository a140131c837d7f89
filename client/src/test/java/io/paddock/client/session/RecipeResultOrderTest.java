package io.paddock.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.recipes.support.RecipeFuture;
import io.paddock.client.session.ScriptedServer.Connection;
import io.paddock.client.support.RecipeSupport;
import io.paddock.client.transport.ClientLoop;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The results of recipes keep their order, although a thread that waits in {@code get()} may complete its future itself. */
@Timeout(60)
class RecipeResultOrderTest {

    private final ScriptedServer server = new ScriptedServer();
    private final ClientLoop loop = ClientLoop.open();
    private final Client client =
            Client.builder(server.connectString()).loop(loop).open();
    private final RecipeSupport support = RecipeSupport.of(client);
    private final Connection connection = server.acceptSession(600_000);
    private final CompletableFuture<Integer> firstOperation = new CompletableFuture<>();
    private final CompletableFuture<Integer> secondOperation = new CompletableFuture<>();

    /** Ends the pause of the thread that a test has stopped. */
    private final CompletableFuture<Void> resume = new CompletableFuture<>();

    RecipeResultOrderTest() throws IOException {}

    @BeforeEach
    void awaitAnEmptyCallbackQueue() throws Exception {
        client.connected().get();
        loop.executor().submit(() -> {}).get();
        await(() -> !support.hasQueuedCallbacks());
    }

    @AfterEach
    void close() throws IOException {
        resume.complete(null);
        client.abandon().join();
        connection.close();
        server.close();
        loop.close();
    }

    @Test
    void aWaitingThreadDoesNotOvertakeAResultThatTheIoThreadHasNotQueuedYet() throws Exception {
        CompletableFuture<Integer> first = RecipeFuture.forCaller(client, firstOperation);
        CompletableFuture<Integer> second = RecipeFuture.forCaller(client, secondOperation);
        FutureTask<Boolean> sawFirst = waiting(() -> second.get() == 2 && first.isDone());
        loop.executor().execute(resume::join);
        firstOperation.complete(1);
        secondOperation.complete(2);
        assertThat(support.hasQueuedCallbacks()).isTrue();
        resume.complete(null);
        assertThat(sawFirst.get()).isTrue();
    }

    @Test
    void aLaterResultDoesNotOvertakeASlowWaitingThread() throws Exception {
        int capacity = support.countResults(0);
        CompletableFuture<Void> paused = new CompletableFuture<>();
        CompletableFuture<Integer> first = RecipeFuture.forOwner(
                client,
                firstOperation,
                result -> {
                    if (!client.isCallbackThread()) {
                        paused.complete(null);
                        resume.join();
                    }
                    return true;
                },
                result -> {});
        CompletableFuture<Boolean> sawFirst =
                RecipeFuture.forCaller(client, secondOperation).thenApply(result -> first.isDone());
        FutureTask<Integer> waiter = waiting(first::get);
        firstOperation.complete(1);
        paused.get();
        secondOperation.complete(2);
        assertThat(sawFirst.get()).isTrue();
        resume.complete(null);
        assertThat(waiter.get()).isEqualTo(1);
        assertThat(support.countResults(0)).isEqualTo(capacity);
        assertThat(support.shared()).isEmpty();
    }

    /** Runs the call in a new thread, and returns when that thread waits. */
    private static <T> FutureTask<T> waiting(Callable<T> call) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task);
        thread.start();
        await(() -> thread.getState() == Thread.State.WAITING);
        return task;
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(1);
        }
    }
}
