package io.paddock.server.runtime.threads;

/** Handles a fatal error of the server. Called by the thread that failed. */
@FunctionalInterface
public interface FailureHandler {

    /**
     * Called as the thread's last action.
     *
     * @param thread the name of the thread whose outermost loop caught the exception
     */
    void failed(String thread, Throwable cause);
}
