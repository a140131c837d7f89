package io.paddock.testsupport;

import java.util.concurrent.TimeUnit;

/** Saves the coverage data of a process that a test no longer needs. JaCoCo writes the data in a shutdown hook, which SIGKILL skips. */
public final class Coverage {

    /** A process that the test has suspended does not react to SIGTERM. */
    private static final long EXIT_LIMIT_S = 10;

    private Coverage() {}

    /** With {@code -Dcoverage}, asks the process to exit and waits for a limited time. The caller must still kill it. */
    public static void saveBeforeKill(ProcessHandle process) {
        if (System.getProperty("coverage") != null && process.destroy()) {
            process.onExit()
                    .completeOnTimeout(process, EXIT_LIMIT_S, TimeUnit.SECONDS)
                    .join();
        }
    }
}
