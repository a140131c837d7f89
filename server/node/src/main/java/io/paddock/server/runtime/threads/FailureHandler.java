package io.paddock.server.runtime.threads;

/** Told, by the thread that fails, that the server cannot go on. */
@FunctionalInterface
public interface FailureHandler {

    /**
     * Called as the last thing that the thread does.
     *
     * @param thread whose outermost loop met the cause
     */
    void failed(String thread, Throwable cause);
}
