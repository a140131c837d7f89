package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameCountingClients;
import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Scaling workloads that fit in a heap of 1 GB only if the server keeps no second copy of the data. The znodes have
 * 100 KB each and fill more than half of the heap, so the space limit is off.
 */
final class HeapScales {
    private static final int ZNODES = 6_000;
    private static final byte[] DATA = new byte[100_000];
    private static final int WRITERS = 8;
    private static final int READS_EACH = 8;
    private static final int REWRITES = 4;
    private static final int PACKED_REWRITES_MAX = 20;

    private HeapScales() {}

    static List<Workload> all() {
        return List.of(
                new Scale("rewrite", ZNODES, HeapScales::rewrite),
                new Scale("packed", ZNODES, HeapScales::packed),
                new Scale("return", ZNODES, HeapScales::comeBack),
                new Scale("lag", ZNODES, HeapScales::lag),
                new Scale("readers", 2_000, HeapScales::readers));
    }

    /** All are written again and again, while one snapshot follows the other. */
    private static void rewrite(Trial trial) throws IOException {
        try (BenchedServer server = new BenchedServer(trial.contender(), trial.options())) {
            server.config("maxTreeBytes", "-1")
                    .config("snapCount", Integer.toString(trial.size()))
                    .start();
            write(server, trial.size(), trial.size(), Frames::create);
            trial.time("write", server, () -> write(server, trial.size(), REWRITES * trial.size(), Frames::setData));
        }
    }

    /** The same with snapshots in gzip and data that does not get shorter, until one has all of the znodes. */
    private static void packed(Trial trial) throws IOException {
        byte[] noise = new byte[DATA.length];
        new Random(1).nextBytes(noise);
        try (BenchedServer server = new BenchedServer(trial.contender(), trial.options())) {
            server.config("maxTreeBytes", "-1")
                    .config("snapCount", Integer.toString(trial.size()))
                    .config("snapshot.compression.method", "gz")
                    .start();
            write(server, trial.size(), trial.size(), (path, zeros) -> Frames.create(path, noise));
            trial.time("write", server, () -> {
                for (int round = 0; !hasWholeSnapshot(server, trial.size()); round++) {
                    if (round == PACKED_REWRITES_MAX) {
                        throw new IOException("no snapshot was finished");
                    }
                    write(server, trial.size(), trial.size(), (path, zeros) -> Frames.setData(path, noise));
                }
            });
        }
    }

    /** Apache's server gives a file its name when it begins it, so only the length tells: the data does not get shorter. */
    private static boolean hasWholeSnapshot(BenchedServer server, int znodes) throws IOException {
        try (Stream<Path> files = Files.list(server.dataDirectory())) {
            return files.filter(file -> file.getFileName().toString().startsWith("snapshot."))
                    .anyMatch(file -> file.toFile().length() >= (long) znodes * DATA.length);
        }
    }

    /** A follower has missed a write of each, and is sent the leader's tree. */
    private static void comeBack(Trial trial) throws IOException {
        try (BenchedEnsemble ensemble = new BenchedEnsemble(trial.contender(), trial.options())) {
            ensemble.config("maxTreeBytes", "-1");
            ensemble.start();
            BenchedServer leader = ensemble.leader();
            BenchedServer follower = ensemble.follower();
            write(leader, trial.size(), trial.size(), Frames::create);
            follower.kill();
            write(leader, trial.size(), trial.size(), Frames::setData);
            trial.time("until it serves", leader, follower::start);
        }
    }

    /** It has missed a write of every sixth: more than a leader keeps in memory, and what its log is good for. */
    private static void lag(Trial trial) throws IOException {
        try (BenchedEnsemble ensemble = new BenchedEnsemble(trial.contender(), trial.options())) {
            ensemble.config("maxTreeBytes", "-1");
            ensemble.start();
            BenchedServer leader = ensemble.leader();
            BenchedServer follower = ensemble.follower();
            write(leader, trial.size(), trial.size(), Frames::create);
            follower.kill();
            write(leader, trial.size(), trial.size() / 6, Frames::setData);
            trial.time("until it serves", leader, follower::start);
        }
    }

    /** That many clients ask eight times for one znode of 1 MB, and take nothing before all have asked. */
    private static void readers(Trial trial) throws IOException {
        try (BenchedServer server = trial.startServer();
                FrameSocket writer = FrameSocket.withSession(server.port());
                FrameCountingClients readers = FrameCountingClients.of(server.port(), trial.size())) {
            writer.ask(Frames.create(Paths.TOP, new byte[1_000_000]));
            trial.time("read", server, () -> readers.ask(Frames.getData(Paths.TOP), READS_EACH));
        }
    }

    private static void write(BenchedServer server, int znodes, int writes, BiFunction<String, byte[], byte[]> request)
            throws IOException {
        try (Loader writers = Loader.connect(server.port(), WRITERS)) {
            writers.finish(Work.counted(writes, i -> request.apply("/" + i % znodes, DATA)), 1);
        }
    }
}
