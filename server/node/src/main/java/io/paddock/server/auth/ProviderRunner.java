package io.paddock.server.auth;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.paddock.common.AuthId;
import io.paddock.server.access.AuthPackets;
import io.paddock.server.access.CustomScheme;
import io.paddock.server.access.Decision;
import io.paddock.server.access.Identities;
import io.paddock.server.access.IdentityList;
import io.paddock.server.auth.provider.AuthProvider;
import io.paddock.server.auth.provider.AuthRequest;
import io.paddock.server.metrics.LogLimiter;
import java.io.IOException;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls one custom authentication provider on dedicated threads, and bounds the time, threads and memory that the provider can use.
 * Thread-safe.
 *
 * <p>A ZooKeeper client never recovers from {@code AuthFailed}. So a failure that may be temporary, such as a timeout, only closes the
 * connection. The client then keeps its session, reconnects and authenticates again.
 */
final class ProviderRunner {

    /** The pool size. A call that ignores its interrupt keeps its thread, and the pool does not replace that thread. */
    static final int THREADS = 16;

    static final int CREDENTIALS_BYTES_MAX = 64 << 10;

    /**
     * The memory limit for all pending calls. Each counts its credentials plus {@link #CALL_BYTES}, so about 8,000 clients can reconnect at
     * once.
     */
    static final int PENDING_BYTES_MAX = 8 << 20;

    static final int CALL_BYTES = 1 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(ProviderRunner.class);

    /** Counts one kind of failure, and logs it at most once in 10 s. */
    private final class Failures {
        private final LongAdder count = new LongAdder();
        private final LogLimiter logLimiter = new LogLimiter();

        void add(InetAddress client, String reason, Throwable cause) {
            count.increment();
            String suffix = logLimiter.tryLog(System.nanoTime());
            if (suffix != null) {
                LOG.warn(
                        "Client " + client.getHostAddress() + " failed to authenticate with scheme " + scheme + ": "
                                + reason + suffix,
                        cause);
            }
        }
    }

    /**
     * A last-in, first-out queue. The timeout includes the time in the queue. In an overload, the oldest call has too little time left to
     * succeed, so a first-in, first-out queue would spend all threads on calls that time out. The clients retry those calls, so the
     * overload would never end.
     */
    private static final class NewestFirst extends LinkedBlockingDeque<Runnable> {
        private static final long serialVersionUID = 1;

        @Override
        public boolean offer(Runnable call) {
            return offerFirst(call);
        }

        /** Searches from the tail, because a call that times out is among the oldest. */
        @Override
        public boolean remove(Object call) {
            return removeLastOccurrence(call);
        }
    }

    private final AuthProvider provider;
    private final String scheme;
    private final int timeoutMs;
    private final ThreadPoolExecutor threads;
    private final Semaphore pendingBytes = new Semaphore(PENDING_BYTES_MAX);
    private final Failures rejections = new Failures();
    private final Failures faults = new Failures();
    private final Failures delays = new Failures();

    ProviderRunner(AuthProvider provider, String scheme, int timeoutMs, ClassLoader loader) {
        this.provider = provider;
        this.scheme = scheme;
        this.timeoutMs = timeoutMs;
        AtomicInteger number = new AtomicInteger();
        threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                60,
                SECONDS,
                new NewestFirst(), // Bounded by pendingBytes.
                task -> {
                    Thread thread = new Thread(task, "paddock-auth-" + scheme + "-" + number.incrementAndGet());
                    thread.setDaemon(true);
                    thread.setContextClassLoader(loader);
                    return thread;
                },
                new ThreadPoolExecutor.DiscardPolicy()); // After stop(), a discarded call just times out.
        threads.allowCoreThreadTimeOut(true);
    }

    CompletableFuture<Decision> authenticate(
            byte[] credentials, InetAddress client, List<X509Certificate> certificates, List<AuthId> identities) {
        int bytes = CALL_BYTES + credentials.length;
        if (credentials.length > CREDENTIALS_BYTES_MAX) {
            rejections.add(client, "the credentials exceed " + CREDENTIALS_BYTES_MAX + " bytes", null);
            return CompletableFuture.completedFuture(Decision.refused(identities));
        } else if (!pendingBytes.tryAcquire(bytes)) {
            delays.add(client, "too many clients are waiting for the provider", null);
            return CompletableFuture.completedFuture(Decision.closed(identities));
        }
        AuthRequest request = new AuthRequest(credentials, client, certificates);
        CompletableFuture<Result> result = new CompletableFuture<>();
        FutureTask<Boolean> call = new FutureTask<>(() -> result.complete(callProvider(request, identities)));
        // The call and the timeout race to complete the result, and only the first outcome is counted. These stages are
        // attached before either starts, so that they never run on the calling thread.
        CompletableFuture<Decision> decision = result.handle((outcome, timeout) -> {
                    pendingBytes.release(bytes);
                    if (timeout != null) {
                        call.cancel(true);
                        threads.remove(call);
                        String reason =
                                "the provider did not answer within " + timeoutMs + " ms (authProviderTimeoutMs)";
                        delays.add(client, reason, null);
                        return Decision.closed(identities);
                    } else if (outcome.kind != null) {
                        outcome.kind.add(client, outcome.reason, outcome.cause);
                    }
                    return outcome.decision;
                })
                .exceptionally(unprintable ->
                        Decision.refused(identities)); // Logging the provider's exception can itself throw.
        var _ = result.orTimeout(timeoutMs, MILLISECONDS);
        threads.execute(call);
        return decision;
    }

    /** The outcome of a call. After a success, all components except the decision are null. */
    private record Result(Decision decision, Failures kind, String reason, Throwable cause) {}

    /**
     * Runs on a provider thread. The list that the provider returns may have its own implementation, which could block or throw, so only
     * this thread reads it.
     */
    private Result callProvider(AuthRequest request, List<AuthId> identities) {
        try {
            List<String> ids = provider.authenticate(request);
            if (ids.isEmpty()) {
                return new Result(
                        Decision.refused(identities), rejections, "the provider rejected the credentials", null);
            }
            List<AuthId> all = identities;
            for (String id : ids) {
                if (!CustomScheme.isId(id)) {
                    String reason = "the provider returned an ID that is empty, too long or has a control character";
                    return new Result(Decision.refused(identities), faults, reason, null);
                }
                all = Identities.with(all, new AuthId(scheme, id));
                if (IdentityList.bytes(all) > AuthPackets.IDENTITIES_BYTES_MAX) {
                    String reason = "its identities would exceed " + AuthPackets.IDENTITIES_BYTES_MAX + " bytes";
                    return new Result(Decision.refused(identities), rejections, reason, null);
                }
            }
            return new Result(Decision.accepted(all), null, null, null);
        } catch (IOException | InterruptedException e) {
            return new Result(Decision.closed(identities), faults, "the provider cannot decide now", e);
        } catch (Exception | Error e) { // Other JVM languages throw checked exceptions without declaring them.
            return new Result(Decision.refused(identities), faults, "the provider failed", e);
        }
    }

    long failures() {
        return rejections.count.sum() + errors();
    }

    long errors() {
        return faults.count.sum() + delays.count.sum();
    }

    void stop() {
        threads.shutdownNow();
        stop(provider, timeoutMs);
    }

    /** Uses a new thread, so that a provider that hangs cannot keep the server from stopping. */
    static void stop(AuthProvider provider, int timeoutMs) {
        String name = provider.getClass().getName();
        Thread stopping = new Thread(
                () -> {
                    try {
                        provider.stop();
                    } catch (IOException | RuntimeException e) {
                        LOG.warn("The authentication provider {} failed to stop", name, e);
                    }
                },
                "paddock-auth-stop");
        stopping.setDaemon(true);
        stopping.start();
        try {
            stopping.join(timeoutMs);
            if (stopping.isAlive()) {
                LOG.warn("The authentication provider {} did not stop within {} ms", name, timeoutMs);
                stopping.interrupt();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
