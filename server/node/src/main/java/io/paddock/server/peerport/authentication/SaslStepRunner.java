package io.paddock.server.peerport.authentication;

import io.paddock.common.login.SaslFailure;
import io.paddock.server.peerport.transport.Sockets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import javax.security.sasl.SaslException;

/**
 * Runs SASL steps on a thread that may block, and delivers their results on the event loop. Owned by the event loop.
 */
public final class SaslStepRunner {

    /** A step that may block, mainly while it waits for a Kerberos KDC. */
    interface Step<T> {
        T take() throws SaslException;
    }

    private final Sockets sockets;
    private final ExecutorService threads;

    public SaslStepRunner(Sockets sockets, ExecutorService threads) {
        this.sockets = sockets;
        this.threads = threads;
    }

    /**
     * Runs a step on a helper thread.
     *
     * @param onResult receives the result, which may be null
     * @param onFailure receives the reason for a failure, as a clause for a log message
     */
    <T> void take(Step<T> step, Consumer<T> onResult, Consumer<String> onFailure) {
        try {
            threads.execute(() -> {
                try {
                    T result = step.take();
                    sockets.execute(() -> onResult.accept(result));
                } catch (SaslException | RuntimeException refused) {
                    String reason = SaslFailure.reason(refused);
                    sockets.execute(() -> onFailure.accept(reason));
                }
            });
        } catch (RejectedExecutionException closed) {
            onFailure.accept("this server is shutting down");
        }
    }
}
