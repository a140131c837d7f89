package io.paddock.server.runtime.threads;

/** Handles a fatal error of the server. Called by the thread that failed. */
@FunctionalInterface
public interface FailureHandler {

    /**
     * Called as the last thing that the thread does.
     *
     * @param thread whose outermost loop met the cause
     */
    void failed(String thread, Throwable cause);
}
