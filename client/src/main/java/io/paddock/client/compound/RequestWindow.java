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
 * Limits the bytes that one operation of many requests has in flight. ZooKeeper builds every response in its heap as soon as the request arrives,
 * so a limit on the number of requests does not protect it.
 *
 * <p>Requests are sent in the order of the calls. A request waits until it fits into {@link #BYTES} with its expected response; a larger request
 * is sent alone. The stat of a znode gives the size of its data and the number of its children. Nothing gives the length of names and ACLs in
 * advance, so the window estimates them from the previous responses.
 *
 * <p>Usable by any thread.
 */
public final class RequestWindow implements AutoCloseable {

    public static final int BYTES = 1 << 20;

    /** The headers of a request and its response, and a stat. */
    private static final int OVERHEAD_BYTES = 128;

    /** ZooKeeper keeps a copy of its last 400 responses to getData, but none of a multiRead. So larger data is read with a multiRead. */
    private static final int CACHED_DATA_BYTES_MAX = 16 << 10;

    private final Requests client;
    private final Estimate nameBytes = new Estimate(256);
    private final Estimate responseBytes = new Estimate(64 << 10);
    private final Estimate aclBytes = new Estimate(4 << 10);

    /** Guarded by this, like the fields below. */
    private final Deque<Request<?>> waiting = new ArrayDeque<>();

    private long bytesInFlight;
    private boolean closed;

    /** True while a thread sends. A single sender keeps the order, and does not recurse if a request completes at once. */
    private boolean sending;

    private boolean multiReadFailed;

    private record Request<T>(LongSupplier bytes, Supplier<CompletableFuture<T>> sender, CompletableFuture<T> result) {}

    public RequestWindow(Requests client) {
        this.client = client;
    }

    /** Returns the bytes of a request for this path and of its response, if they carry this much besides the path. */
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

    /** Falls back to getData, because a server's limit on a multiRead may be below the size of one znode. */
    private CompletableFuture<NodeData> readUncached(String path) {
        ReadBatch batch = new ReadBatch();
        Part<NodeData> data = batch.data(path);
        return client.read(batch).thenApply(result -> result.of(data)).exceptionallyCompose(failure -> {
            if (isUnconnected(failure) || isAboutTheZnode(failure)) {
                return CompletableFuture.failedFuture(failure);
            }
            synchronized (this) {
                multiReadFailed = true;
            }
            return client.getData(path);
        });
    }

    private static boolean isAboutTheZnode(Throwable failure) {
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
     * Lists a znode with this many children.
     *
     * @param cursor null for the first page, which has all children if the server offers no paging
     */
    public CompletableFuture<ChildPage> page(String path, int children, ChildPage.Cursor cursor) {
        return list(path, children, () -> cursor == null ? client.getChildPage(path) : cursor.read(), ChildPage::names);
    }

    /** Sends a request that lists up to this many children; {@code names} finds them in its result. */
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

    /** Sends a read without knowing a stat. It counts like the previous such reads, whose results {@code size} has measured. */
    public <T> CompletableFuture<T> sendEstimated(Supplier<CompletableFuture<T>> request, ToLongFunction<T> size) {
        return send(
                responseBytes::get,
                () -> request.get().whenComplete((result, failure) -> {
                    if (failure == null) {
                        responseBytes.observe(OVERHEAD_BYTES + size.applyAsLong(result));
                    }
                }));
    }

    /** Sends a request that takes this many bytes together with its response. */
    public <T> CompletableFuture<T> send(long bytes, Supplier<CompletableFuture<T>> request) {
        return send(() -> bytes, request);
    }

    /** The size is asked for when the request is next, so it can depend on earlier responses. */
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

    @SuppressWarnings("FutureReturnValueIgnored") // The stage passes both outcomes on.
    private <T> void start(Request<T> request, long bytes) {
        CompletableFuture<T> response;
        try {
            response = request.result.isDone() ? request.result : request.sender.get(); // Done means cancelled.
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
                if (isUnconnected(failure)) {
                    failWaiting(Retry.cause(failure)); // Otherwise each would wait for a connection in its turn.
                }
                request.result.completeExceptionally(Retry.cause(failure));
            }
            sendWaiting();
        });
    }

    private static boolean isUnconnected(Throwable failure) {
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

    /** Cancels the requests that are not sent yet, and all later ones. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        failWaiting(new CancellationException("the operation has ended"));
    }

    /** Counts a surrogate pair as 6 bytes instead of 4; paths have none. */
    private static long utf8Length(String text) {
        long bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += c < 0x80 ? 1 : c < 0x800 ? 2 : 3;
        }
        return bytes;
    }

    /** A size that only responses reveal. It starts high, halves with each smaller observation, and rises at once with a larger one. */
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
