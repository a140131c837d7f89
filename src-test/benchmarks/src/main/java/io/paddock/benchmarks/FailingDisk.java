package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Stalls or slows the disk of one server, while clients of another server send writes of 100 KB. The two healthy
 * servers form a quorum. The size of the {@link Scale} is the fault's duration in milliseconds. Needs Linux and a C
 * compiler.
 */
final class FailingDisk {

    /** Less than {@code syncLimit}, after which both kinds give a member up. */
    private static final int STALL_MS = 9_000;

    private static final int CRAWL_MS = 60_000;
    private static final int WRITERS = 8;
    private static final int OUTSTANDING = 4;
    private static final int WARMING_WRITES = 3_000;
    private static final byte[] DATA = new byte[100_000];

    /** A file with the constant's name in the server's directory triggers the fault. */
    private enum Fault {
        /** No force ends. */
        STALLS,
        /** It takes 10 MB a second. */
        CRAWLS
    }

    private FailingDisk() {}

    static List<Workload> scales() {
        return List.of(
                new Scale("disk-stalls-follower", STALL_MS, trial -> play(trial, Fault.STALLS, false)),
                new Scale("disk-stalls-leader", STALL_MS, trial -> play(trial, Fault.STALLS, true)),
                new Scale("disk-crawls-follower", CRAWL_MS, trial -> play(trial, Fault.CRAWLS, false)),
                new Scale("disk-crawls-leader", CRAWL_MS, trial -> play(trial, Fault.CRAWLS, true)));
    }

    private static void play(Trial trial, Fault fault, boolean atLeader) throws IOException {
        String library = SlowDisk.compile("failing-disk", trial.options()).toString();
        try (BenchedEnsemble ensemble = new BenchedEnsemble(trial.contender(), trial.options())) {
            ensemble.members().forEach(member -> member.environment("LD_PRELOAD", library));
            ensemble.start();
            BenchedServer failing = atLeader ? ensemble.leader() : ensemble.follower();
            BenchedServer entrance = atLeader ? ensemble.follower() : ensemble.leader();
            try (Loader writers = Loader.connect(entrance.port(), WRITERS)) {
                writers.finish(Work.counted(WARMING_WRITES, i -> Frames.setData("/", DATA)), OUTSTANDING);
            }
            Path cause = Files.createFile(failing.directory().resolve(fault.name()));
            CompletableFuture<Boolean> mended = CompletableFuture.supplyAsync(
                    cause.toFile()::delete, CompletableFuture.delayedExecutor(trial.size(), TimeUnit.MILLISECONDS));
            write(trial, entrance, mended);
            try {
                if (!failing.ranOutOfMemory()) {
                    trial.time("until it serves afterwards", failing::awaitServed);
                }
            } finally { // It may have been in its last collections.
                trial.note("members out of memory", failing.ranOutOfMemory() ? 1 : 0);
            }
        }
    }

    private static void write(Trial trial, BenchedServer entrance, CompletableFuture<?> until) throws IOException {
        long[] sent = {0};
        int breaks = 0;
        while (!until.isDone()) {
            try (Loader writers = Loader.connect(entrance.port(), WRITERS)) {
                writers.finish(
                        connection -> {
                            if (until.isDone()) {
                                return null;
                            }
                            sent[0]++;
                            return Frames.setData("/", DATA);
                        },
                        OUTSTANDING);
            } catch (IOException disconnected) {
                breaks++;
                entrance.awaitServed();
            }
        }
        trial.note("writes sent/s", 1e3 * (double) sent[0] / trial.size());
        trial.note("times that the writers were disconnected", breaks);
    }
}
