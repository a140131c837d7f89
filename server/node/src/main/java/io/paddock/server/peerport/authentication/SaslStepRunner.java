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

    /** A step that may block, mainly on a KDC. */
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
     * Takes a step.
     *
     * @param taken told of its result, which may be null
     * @param failed told why there is none, as a clause
     */
    <T> void take(Step<T> step, Consumer<T> taken, Consumer<String> failed) {
        try {
            threads.execute(() -> {
                try {
                    T result = step.take();
                    sockets.execute(() -> taken.accept(result));
                } catch (SaslException | RuntimeException refused) {
                    String why = SaslFailure.reason(refused);
                    sockets.execute(() -> failed.accept(why));
                }
            });
        } catch (RejectedExecutionException closed) {
            failed.accept("this server is shutting down");
        }
    }
}
