package io.paddock.server.admin.verdict;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;

/**
 * Queries servers concurrently, within one time limit. Unlike a socket timeout, the limit also covers DNS lookups and responses that
 * trickle in.
 */
public final class Parallel {

    /** A query to one server. Each query runs on its own thread. */
    public interface Query<S, R> {
        R ask(S server) throws IOException, InterruptedException;
    }

    private Parallel() {}

    /** Returns the results in the order of the servers. {@code onFailure} supplies the result of a query that has failed or timed out. */
    public static <S, R> List<R> map(
            List<S> servers, Duration limit, Query<S, R> query, BiFunction<S, IOException, R> onFailure)
            throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        List<FutureTask<R>> tasks = new ArrayList<>();
        for (S server : servers) {
            FutureTask<R> task = new FutureTask<>(() -> query.ask(server));
            Thread thread = new Thread(task, "paddock-query");
            thread.setDaemon(true);
            thread.start();
            tasks.add(task);
        }
        List<R> results = new ArrayList<>();
        for (int i = 0; i < tasks.size(); i++) {
            try {
                results.add(tasks.get(i).get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
            } catch (TimeoutException e) {
                tasks.get(i).cancel(true);
                results.add(onFailure.apply(
                        servers.get(i), new IOException("No response within " + limit.toSeconds() + " s.", e)));
            } catch (ExecutionException e) {
                results.add(onFailure.apply(
                        servers.get(i),
                        e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause())));
            }
        }
        return results;
    }
}
