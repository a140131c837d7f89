package io.paddock.client.compound;

import io.paddock.client.ChildPage;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.NodeAcl;
import io.paddock.client.NodeData;
import io.paddock.client.Part;
import io.paddock.client.ReadBatch;
import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.Stat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Limits the bytes in flight for an operation that consists of many requests. ZooKeeper builds every response in its heap as soon as the
 * request arrives, so a limit on the number of requests does not protect it.
 *
 * <p>Requests are sent in the order of the calls. A request waits until it and its expected response fit into the unused part of
 * {@link #BYTES}. A request that exceeds the whole limit is sent when nothing else is in flight. The stat of a znode gives the size of its
 * data and the number of its children. The lengths of names and ACLs are not known in advance, so the window estimates them from the
 * previous responses.
 *
 * <p>Thread-safe.
 */
public final class RequestWindow implements AutoCloseable {

    public static final int BYTES = 1 << 20;

    /** The size of the request header, the response header and a stat. */
    private static final int OVERHEAD_BYTES = 128;

    /**
     * ZooKeeper caches its last 400 getData responses, but no multiRead responses. Data above this size is read with a multiRead, so that
     * large responses do not fill that cache.
     */
    private static final int CACHED_DATA_BYTES_MAX = 16 << 10;

    private final Requests client;
    private final Estimate nameBytes = new Estimate(256);
    private final Estimate responseBytes = new Estimate(64 << 10);
    private final Estimate aclBytes = new Estimate(4 << 10);

    /** The requests that have not been sent yet. This field and the fields below are guarded by this. */
    private final Deque<Request<?>> waiting = new ArrayDeque<>();

    private long bytesInFlight;
    private boolean closed;

    /**
     * True while a thread is sending. Only one thread sends at a time. This preserves the order, and avoids recursion if a request
     * completes immediately.
     */
    private boolean sending;

    private boolean multiReadFailed;

    private record Request<T>(LongSupplier bytes, Supplier<CompletableFuture<T>> sender, CompletableFuture<T> result) {}

    public RequestWindow(Requests client) {
        this.client = client;
    }

    /** Returns the combined size of a request for this path and its response, given the size of their content apart from the path. */
    public static long bytesOf(String path, long contentBytes) {
        return OVERHEAD_BYTES + utf8Length(path) + contentBytes;
    }

    public CompletableFuture<Optional<Stat>> stat(String path) {
        return send(bytesOf(path, 0), () -> client.exists(path));
    }

    /** Reads the data of a znode whose stat is known. */
    public CompletableFuture<NodeData> data(String path, Stat stat) {
        return send(
                bytesOf(path, stat.dataLength()),
                () -> isReadUncached(stat) ? readUncached(path) : client.getData(path));
    }

    private synchronized boolean isReadUncached(Stat stat) {
        return stat.dataLength() > CACHED_DATA_BYTES_MAX && !multiReadFailed;
    }

    /**
     * Reads the data with a multiRead. Falls back to getData if that fails, because a server's limit on a multiRead may be below the size
     * of one znode.
     */
    private CompletableFuture<NodeData> readUncached(String path) {
        ReadBatch batch = new ReadBatch();
        Part<NodeData> data = batch.data(path);
        return client.read(batch).thenApply(result -> result.of(data)).exceptionallyCompose(failure -> {
            if (failedWithoutConnection(failure) || isZnodeError(failure)) {
                return CompletableFuture.failedFuture(failure);
            }
            synchronized (this) {
                multiReadFailed = true;
            }
            return client.getData(path);
        });
    }

    private static boolean isZnodeError(Throwable failure) {
        return Retry.is(failure, ErrorCode.NO_NODE) || Retry.is(failure, ErrorCode.NO_AUTH);
    }

    public CompletableFuture<NodeAcl> acl(String path) {
        return send(
                () -> bytesOf(path, aclBytes.get()),
                () -> client.getAcl(path).whenComplete((read, failure) -> {
                    if (failure == null) {
                        aclBytes.observe(bytesOf(read.acl()));
                    }
                }));
    }

    /** Returns the length of an ACL in a request or response. */
    public static long bytesOf(List<Acl> acl) {
        return acl.stream()
                .mapToLong(entry -> 3L * Integer.BYTES
                        + utf8Length(String.valueOf(entry.id().scheme()))
                        + utf8Length(String.valueOf(entry.id().id())))
                .sum();
    }

    /**
     * Reads one page of a znode's children. {@code children} is the expected number of names.
     *
     * @param cursor null for the first page. If the server does not support paging, the first page contains all children.
     */
    public CompletableFuture<ChildPage> page(String path, int children, ChildPage.Cursor cursor) {
        return list(path, children, () -> cursor == null ? client.getChildPage(path) : cursor.read(), ChildPage::names);
    }

    /** Sends a request that lists up to {@code children} children. {@code names} extracts their names from the result. */
    public <T> CompletableFuture<T> list(
            String path, int children, Supplier<CompletableFuture<T>> request, Function<T, List<String>> names) {
        return send(
                () -> bytesOf(path, children * nameBytes.get()),
                () -> request.get().whenComplete((listing, failure) -> {
                    if (failure == null) {
                        observeNames(names.apply(listing));
                    }
                }));
    }

    private void observeNames(List<String> names) {
        if (!names.isEmpty()) {
            nameBytes.observe(bytesOfNames(names) / names.size() + 1);
        }
    }

    /** Returns the length of a listing in a response. */
    public static long bytesOfNames(List<String> names) {
        return names.stream()
                .mapToLong(name -> Integer.BYTES + utf8Length(name))
                .sum();
    }

    /** Sends a read of unknown size. The size is estimated from the results of earlier such reads, as measured by {@code size}. */
    public <T> CompletableFuture<T> sendEstimated(Supplier<CompletableFuture<T>> request, ToLongFunction<T> size) {
        return send(
                responseBytes::get,
                () -> request.get().whenComplete((result, failure) -> {
                    if (failure == null) {
                        responseBytes.observe(OVERHEAD_BYTES + size.applyAsLong(result));
                    }
                }));
    }

    /** Sends a request whose size, together with its response, is {@code bytes}. */
    public <T> CompletableFuture<T> send(long bytes, Supplier<CompletableFuture<T>> request) {
        return send(() -> bytes, request);
    }

    /** Queues a request. Its size is evaluated when the request reaches the head of the queue, so it can depend on earlier responses. */
    private <T> CompletableFuture<T> send(LongSupplier bytes, Supplier<CompletableFuture<T>> request) {
        CompletableFuture<T> result = new ClientFuture<>(client);
        synchronized (this) {
            if (closed) {
                result.cancel(false);
                return result;
            }
            waiting.add(new Request<>(bytes, request, result));
        }
        sendWaiting();
        return result;
    }

    private void sendWaiting() {
        for (boolean first = true; ; first = false) {
            Request<?> next;
            long bytes;
            synchronized (this) {
                if (first && sending) {
                    return;
                }
                next = waiting.peek();
                bytes = next == null ? 0 : next.bytes.getAsLong();
                sending = next != null && (bytesInFlight == 0 || bytesInFlight + bytes <= BYTES);
                if (!sending) {
                    return;
                }
                waiting.remove();
                bytesInFlight += bytes;
            }
            start(next, bytes);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The stage propagates success and failure.
    private <T> void start(Request<T> request, long bytes) {
        CompletableFuture<T> response;
        try {
            // The result is already done only if the caller has cancelled it.
            response = request.result.isDone() ? request.result : request.sender.get();
        } catch (RuntimeException e) {
            response = CompletableFuture.failedFuture(e);
        }
        response.whenComplete((value, failure) -> {
            synchronized (this) {
                bytesInFlight -= bytes;
            }
            if (failure == null) {
                request.result.complete(value);
            } else {
                if (failedWithoutConnection(failure)) {
                    failWaiting(Retry.cause(failure)); // Avoids one connection timeout per waiting request.
                }
                request.result.completeExceptionally(Retry.cause(failure));
            }
            sendWaiting();
        });
    }

    private static boolean failedWithoutConnection(Throwable failure) {
        return Retry.cause(failure) instanceof DidNotHappenException e && e.is(ErrorCode.CONNECTION_LOSS);
    }

    private void failWaiting(Throwable failure) {
        List<Request<?>> unsent;
        synchronized (this) {
            unsent = List.copyOf(waiting);
            waiting.clear();
        }
        unsent.forEach(request -> request.result.completeExceptionally(failure));
    }

    /** Cancels the requests that have not been sent yet, and all future requests. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        failWaiting(new CancellationException("the operation has ended"));
    }

    /** Returns the length in UTF-8. Counts a surrogate pair as 6 bytes instead of 4. Paths contain no surrogate pairs. */
    private static long utf8Length(String text) {
        long bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += c < 0x80 ? 1 : c < 0x800 ? 2 : 3;
        }
        return bytes;
    }

    /**
     * An estimate of a response size. It starts high, falls by at most half with each smaller observation, and rises immediately to a
     * larger observation.
     */
    private static final class Estimate {

        private final long bytesMin;
        private long bytes;

        Estimate(long bytesMin) {
            this.bytesMin = bytesMin;
            this.bytes = BYTES;
        }

        synchronized long get() {
            return bytes;
        }

        synchronized void observe(long observedBytes) {
            bytes = Math.max(Math.max(bytesMin, observedBytes), bytes / 2);
        }
    }
}
