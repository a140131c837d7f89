package io.paddock.benchmarks.sessions;

import io.paddock.benchmarks.sessions.IdleSessions.Library;
import io.paddock.benchmarks.sessions.Run.Fault;
import io.paddock.testsupport.Installation;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs one fault and judges its results. {@code src-test/benchmarks/session-survival} starts it once for each fault. */
public final class SessionSurvival {

    private SessionSurvival() {}

    /** Takes the directory for the servers, and the name of the fault. */
    public static void run(String[] args) throws Exception {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(2);
        });
        Fault fault = Fault.valueOf(args[1].toUpperCase(Locale.ROOT).replace('-', '_'));
        System.out.printf(
                "%n%s: lost sessions, of %d for each timeout in %s ms%n",
                args[1], IdleSessions.GROUP_SIZE, IdleSessions.TIMEOUTS_MS);
        Run build = new Run(fault, Installation.paddock(), Path.of(args[0], "build"));
        boolean passed = fault == Fault.FAILOVERS
                ? survivesFailovers(build)
                : losesNoMore(build, new Run(fault, Installation.release(), Path.of(args[0], "release")));
        System.out.println(passed ? "Passed" : "FAILED. The servers' logs are in " + args[0]);
        System.exit(passed ? 0 : 1);
    }

    private static boolean survivesFailovers(Run build) throws Exception {
        build.call();
        boolean passed = true;
        for (Library library : Library.values()) {
            System.out.printf("  %-7s  %s%n", library, format(build.lost(library)));
            passed &= sum(build.lost(library)) == 0;
        }
        return build.failovers.report() && passed;
    }

    private static boolean losesNoMore(Run build, Run release) throws Exception {
        for (Future<Void> run : Executors.newCachedThreadPool().invokeAll(List.of(build, release))) {
            run.get();
        }
        boolean passed = true;
        for (Library library : Library.values()) {
            int[] lost = build.lost(library);
            int[] baseline = release.lost(library);
            int limit = sum(baseline) + noise(lost, baseline);
            System.out.printf(
                    "  %-7s  this build %-36s  release %-36s  limit %3d%n",
                    library, format(lost), format(baseline), limit);
            passed &= sum(lost) <= limit;
        }
        return passed;
    }

    private static String format(int[] counts) {
        return "%3d %s".formatted(sum(counts), Arrays.toString(counts));
    }

    /**
     * Clients choose their servers and delays at random, so equal servers lose different numbers of sessions. Returns three standard deviations of that
     * difference, if both ensembles have the same probability of a loss for each timeout.
     */
    private static int noise(int[] build, int[] release) {
        int sessions = 2 * IdleSessions.GROUP_SIZE;
        double variance = 0;
        for (int i = 0; i < build.length; i++) {
            int lost = build[i] + release[i];
            variance += lost * (sessions - lost) / (sessions - 1.0);
        }
        return (int) (3 * Math.sqrt(variance));
    }

    private static int sum(int[] counts) {
        return Arrays.stream(counts).sum();
    }
}
