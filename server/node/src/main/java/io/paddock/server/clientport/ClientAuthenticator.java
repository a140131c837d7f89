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
 * Authenticates clients with SASL or a custom provider. Steps that can be slow run on separate threads, so that no
 * event loop blocks. Each connection has at most one step in flight, which bounds the queue of those threads. Any
 * thread.
 */
final class ClientAuthenticator {

    private static final Logger LOG = LoggerFactory.getLogger(ClientAuthenticator.class);
    private static final int THREADS = 4;
    private static final int IDLE_S = 10;

    /** Limits the tokens that wait for a thread, because they outlive their connections. */
    private final Semaphore sessionlessSteps = new Semaphore(64);

    private final ClientSaslService logins;
    private final CustomProviders providers;
    private final LogLimiter failures = new LogLimiter();
    private final LogLimiter mechanisms = new LogLimiter();
    /** Null if no step takes long. */
    private final ThreadPoolExecutor threads;

    ClientAuthenticator(ClientSaslService logins, CustomProviders providers) {
        this.providers = providers;
        this.logins = logins;
        if (logins.areSlow()) {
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

    /** The login of one connection, of which it is given all steps. */
    ClientSaslSession begin() {
        return logins.begin();
    }

    /**
     * Takes a step.
     *
     * @param client for the log
     * @param later told if this answers null, by another thread
     */
    SaslStepResult step(
            ClientSaslSession login, byte[] token, List<AuthId> who, String client, Consumer<SaslStepResult> later) {
        if (threads == null) {
            return step(login, token, who, client);
        }
        try {
            threads.execute(() -> later.accept(step(login, token, who, client)));
        } catch (RejectedExecutionException ended) {
            LOG.debug("Authentication of {} was aborted, because this server is stopping", client);
        }
        return null;
    }

    /** Takes a step for an admin request. The result fails if too many such steps are waiting. */
    CompletableFuture<SaslStepResult> sessionlessStep(
            ClientSaslSession login, byte[] token, List<AuthId> who, String client) {
        if (!sessionlessSteps.tryAcquire()) {
            return CompletableFuture.failedFuture(new RejectedExecutionException());
        }
        return CompletableFuture.completedFuture(token)
                .thenApplyAsync(next -> step(login, next, who, client), threads == null ? Runnable::run : threads)
                .whenComplete((step, failure) -> sessionlessSteps.release());
    }

    CustomProviders providers() {
        return providers;
    }

    private SaslStepResult step(ClientSaslSession login, byte[] token, List<AuthId> who, String client) {
        ClientSaslSession.Step step = login.answer(token, who);
        if (step.problem() != null) {
            failures.warn(
                    LOG,
                    "Client " + client + " failed to SASL authenticate: " + step.problem()
                            + (logins.keepsFailed()
                                    ? ". Maintaining client connection despite SASL authentication failure."
                                    : ". Closing client connection due to SASL authentication failure."));
        } else if (logins.isOfAnotherMechanism(token)) {
            mechanisms.warn(
                    LOG,
                    "Client " + client
                            + " tried SASL with GSSAPI or PLAIN, but this server accepts only DIGEST-MD5. Configure the client for DIGEST-MD5, with a user name and password");
        }
        return new SaslStepResult(step.err(), step.token(), step.identities());
    }

    /**
     * Returns false if no custom provider has this scheme. Otherwise {@code later} gets the verdict in a later task of the loop.
     *
     * @param certificates supplies the client's verified chain
     */
    boolean tryAskProvider(
            String scheme,
            byte[] credentials,
            InetSocketAddress client,
            Supplier<List<X509Certificate>> certificates,
            List<AuthId> who,
            LoopServices loop,
            Consumer<Authenticator.Verdict> later) {
        if (!providers.has(scheme)) {
            return false;
        }
        var unused = providers
                .authenticate(scheme, credentials, client.getAddress(), certificates.get(), who)
                .thenAccept(decision -> loop.execute(() -> loop.guarded(serving -> {
                    later.accept(new Authenticator.Verdict(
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
