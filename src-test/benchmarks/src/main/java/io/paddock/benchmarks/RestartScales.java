package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Scaling workloads for restarts whose duration depends on the bytes to load, rather than on the number of znodes. */
final class RestartScales {
    private static final int WRITERS = 8;
    private static final int LOGGED_ZNODES = 100;
    private static final long POLL_NANOS = 100_000_000;

    private RestartScales() {}

    static List<Workload> all() {
        return List.of(
                new Scale("long-log", 150_000, RestartScales::longLog),
                new Scale("snappy", 4_000, RestartScales::snappy));
    }

    /** So many writes of 10 KB, and no snapshot. */
    private static void longLog(Trial trial) throws IOException {
        byte[] data = text(10_000);
        try (BenchedServer server = new BenchedServer(trial.contender(), trial.options())) {
            server.config("snapCount", "10000000").start();
            write(server, Work.counted(LOGGED_ZNODES, i -> Frames.create("/" + i, data)));
            write(server, Work.counted(trial.size(), i -> Frames.setData("/" + (i % LOGGED_ZNODES), data)));
            server.kill();
            trial.time("restart", server::start);
        }
    }

    /** So many znodes of 100 KB. Both servers write a snapshot of them when they have replayed their log, and the next start reads that. */
    private static void snappy(Trial trial) throws IOException {
        byte[] data = text(100_000);
        try (BenchedServer server = new BenchedServer(trial.contender(), trial.options())) {
            server.config("snapCount", "10000000")
                    .config("snapshot.compression.method", "snappy")
                    .start();
            write(server, Work.counted(trial.size(), i -> Frames.create("/" + i, data)));
            server.kill();
            server.start();
            awaitSnapshot(server);
            server.kill();
            trial.time("restart", server::start);
        }
    }

    /** Apache's server serves when it is whole, and Paddock names it then. */
    private static void awaitSnapshot(BenchedServer server) throws IOException {
        while (true) {
            try (Stream<Path> files = Files.list(server.dataDirectory())) {
                if (files.anyMatch(file -> file.getFileName().toString().matches("snapshot\\.[1-9a-f].*"))) {
                    return;
                }
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Records in JSON, which Snappy packs to less than a third. */
    private static byte[] text(int bytes) {
        Random random = new Random(1);
        StringBuilder text = new StringBuilder();
        while (text.length() < bytes) {
            text.append("{\"core\":\"shard").append(random.nextInt(500));
            text.append("\",\"host\":\"10.0.0.").append(random.nextInt(255));
            text.append(":8983\",\"state\":\"active\",\"type\":\"replica\",\"id\":")
                    .append(random.nextLong())
                    .append("},");
        }
        return Arrays.copyOf(text.toString().getBytes(StandardCharsets.US_ASCII), bytes);
    }

    private static void write(BenchedServer server, Work work) throws IOException {
        try (Loader writers = Loader.connect(server.port(), WRITERS)) {
            writers.finish(work, WRITERS);
        }
    }
}
