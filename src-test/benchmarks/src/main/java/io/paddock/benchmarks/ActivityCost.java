package io.paddock.benchmarks;

import io.paddock.benchmarks.load.LoadResult;
import io.paddock.benchmarks.load.Loader;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Measures the cost of tracking client activity, under the cheapest requests. Two runs differ by more than this cost,
 * so the figure comes from the profile of one run: the tracking code's share of the server's CPU time, including kernel
 * time. Needs Linux's {@code perf} and the permission to sample the kernel.
 */
public final class ActivityCost {

    private static final String ROOM = "io.paddock.server.runtime.clients.";
    private static final Duration WARM = Duration.ofSeconds(4);
    private static final Duration MEASURED = Duration.ofSeconds(10);

    private ActivityCost() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("paddock-activity");
        // A profile does not show what was inlined. The call makes it a little dearer than it is.
        String[] flags = {"--jvm", "-XX:CompileCommand=dontinline," + ROOM + "LoopActivity::served"};
        try (TrafficServers servers = new TrafficServers(Options.parse(flags, directory), false);
                Loader loader = Loader.connect(servers.target(Contender.PADDOCK), 50)) {
            BenchedServer server = servers.get(Contender.PADDOCK);
            String profile = directory.resolve("perf.data").toString();
            loader.run(Requests.getData(), 16, WARM.toNanos());
            Process recording = perf(
                    "record",
                    "-q",
                    "-e",
                    "cpu-clock",
                    "-o",
                    profile,
                    "-p",
                    Long.toString(server.pid()),
                    "sleep",
                    Long.toString(MEASURED.toSeconds()));
            LoadResult load = loader.run(Requests.getData(), 16, MEASURED.toNanos());
            if (recording.waitFor() != 0) {
                throw new IOException("perf could not record the server");
            }
            server.jcmd("Compiler.perfmap");
            try (BufferedReader samples =
                    perf("script", "-i", profile, "-F", "ip,sym").inputReader()) {
                report(samples.lines().toList(), load);
            }
        } finally {
            Directories.remove(directory);
        }
    }

    private static Process perf(String... arguments) throws IOException {
        ProcessBuilder perf = new ProcessBuilder("perf").redirectError(ProcessBuilder.Redirect.INHERIT);
        perf.command().addAll(List.of(arguments));
        return perf.start();
    }

    private static void report(List<String> samples, LoadResult load) {
        long hits = samples.stream()
                .filter(sample -> sample.contains(ROOM + "LoopActivity.") || sample.contains(ROOM + "WeightedSampler."))
                .count();
        System.out.printf(
                Locale.ROOT,
                "%,.0f reads/s; %d of %d samples: %.2f %%%n",
                load.perSecond(),
                hits,
                samples.size(),
                100.0 * hits / samples.size());
    }
}
