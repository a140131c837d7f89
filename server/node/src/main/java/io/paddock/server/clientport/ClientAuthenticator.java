package io.paddock.server.clientport;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.paddock.common.AuthId;
import io.paddock.server.access.Decision;
import io.paddock.server.auth.ClientSaslService;
import io.paddock.server.auth.ClientSaslSession;
import io.paddock.server.auth.CustomProviders;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.session.connection.SaslStepResult;
import io.paddock.server.session.pipeline.Authenticator;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates clients with SASL or a custom provider. A step is one round of an authentication exchange. Steps that can be slow run on
 * separate threads, so that no event loop blocks. Each connection has at most one step in flight, which bounds the queue of those threads.
 * Thread-safe.
 */
final class ClientAuthenticator {

    private static final Logger LOG = LoggerFactory.getLogger(ClientAuthenticator.class);
    private static final int THREADS = 4;
    private static final int IDLE_S = 10;

    /**
     * Limits the queued steps of admin requests (see {@link AdminRequestHandler}). A step stays queued after its connection has closed, so
     * the connection limits do not bound the queue.
     */
    private final Semaphore sessionlessSteps = new Semaphore(64);

    private final ClientSaslService sasl;
    private final CustomProviders providers;
    private final LogLimiter failures = new LogLimiter();
    private final LogLimiter mechanisms = new LogLimiter();
    /** Null if no SASL step can be slow. */
    private final ThreadPoolExecutor threads;

    ClientAuthenticator(ClientSaslService sasl, CustomProviders providers) {
        this.providers = providers;
        this.sasl = sasl;
        if (sasl.areSlow()) {
            threads = new ThreadPoolExecutor(
                    THREADS,
                    THREADS,
                    IDLE_S,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    new DefaultThreadFactory("paddock-client-login", true));
            threads.allowCoreThreadTimeOut(true);
        } else {
            threads = null;
        }
    }

    /** Starts the SASL session of one connection. Pass the result to every step of that connection. */
    ClientSaslSession begin() {
        return sasl.begin();
    }

    /**
     * Runs one SASL step. Returns the result if the step runs on the calling thread. Returns null if the step runs on another thread.
     *
     * @param client the client's name for the log
     * @param onResult receives the result on the thread that ran the step, if this method returns null
     */
    SaslStepResult step(
            ClientSaslSession session,
            byte[] token,
            List<AuthId> identities,
            String client,
            Consumer<SaslStepResult> onResult) {
        if (threads == null) {
            return step(session, token, identities, client);
        }
        try {
            threads.execute(() -> onResult.accept(step(session, token, identities, client)));
        } catch (RejectedExecutionException shuttingDown) {
            LOG.debug("Authentication of {} was aborted, because this server is stopping", client);
        }
        return null;
    }

    /** Runs one SASL step for an admin request. The future fails if too many such steps are queued. */
    CompletableFuture<SaslStepResult> sessionlessStep(
            ClientSaslSession session, byte[] token, List<AuthId> identities, String client) {
        if (!sessionlessSteps.tryAcquire()) {
            return CompletableFuture.failedFuture(new RejectedExecutionException());
        }
        return CompletableFuture.completedFuture(token)
                .thenApplyAsync(
                        next -> step(session, next, identities, client), threads == null ? Runnable::run : threads)
                .whenComplete((step, failure) -> sessionlessSteps.release());
    }

    CustomProviders providers() {
        return providers;
    }

    private SaslStepResult step(ClientSaslSession session, byte[] token, List<AuthId> identities, String client) {
        ClientSaslSession.Step step = session.answer(token, identities);
        if (step.problem() != null) {
            failures.warn(
                    LOG,
                    "Client " + client + " failed to SASL authenticate: " + step.problem()
                            + (sasl.keepsFailed()
                                    ? ". Maintaining client connection despite SASL authentication failure."
                                    : ". Closing client connection due to SASL authentication failure."));
        } else if (sasl.isOfAnotherMechanism(token)) {
            mechanisms.warn(
                    LOG,
                    "Client " + client
                            + " tried SASL with GSSAPI or PLAIN, but this server accepts only DIGEST-MD5. Configure the client for DIGEST-MD5, with a user name and password");
        }
        return new SaslStepResult(step.err(), step.token(), step.identities());
    }

    /**
     * Authenticates with a custom provider. Returns false if no custom provider has this scheme. Otherwise {@code onResult} receives the
     * verdict in a later task of the event loop.
     *
     * @param certificates supplies the client's verified certificate chain
     */
    boolean tryAskProvider(
            String scheme,
            byte[] credentials,
            InetSocketAddress client,
            Supplier<List<X509Certificate>> certificates,
            List<AuthId> identities,
            LoopServices loop,
            Consumer<Authenticator.Verdict> onResult) {
        if (!providers.has(scheme)) {
            return false;
        }
        var _ = providers
                .authenticate(scheme, credentials, client.getAddress(), certificates.get(), identities)
                .thenAccept(decision -> loop.execute(() -> loop.guarded(serving -> {
                    onResult.accept(new Authenticator.Verdict(
                            decision.outcome() == Decision.Outcome.ACCEPTED,
                            decision.outcome() == Decision.Outcome.CLOSED,
                            decision.identities()));
                    serving.endOfBurst();
                })));
        return true;
    }

    void close() {
        if (threads != null) {
            threads.shutdown();
        }
    }
}
