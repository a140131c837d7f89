package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameCountingClients;
import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;
import java.io.IOException;
import java.util.List;

/** One znode of many megabytes, on servers whose {@code jute.maxbuffer} is raised for it. */
final class HugeData {
    private static final int BYTES = 10_000_000;
    private static final int WRITTEN_BYTES = 200_000_000;
    private static final int READ_BYTES_EACH = 1_000_000_000;
    private static final int READERS = 4;

    private HugeData() {}

    static List<Workload> scales() {
        return List.of(new Scale("huge", BYTES, HugeData::alone), new Scale("three-huge", BYTES, HugeData::atFollower));
    }

    private static void alone(Trial trial) throws IOException {
        try (BenchedServer server = allow(new BenchedServer(trial.contender(), trial.options()))) {
            write(trial, server.start());
            try (FrameCountingClients readers = FrameCountingClients.of(server.port(), READERS)) {
                trial.time("read", server, () -> {
                    for (int i = 0; i < READ_BYTES_EACH / trial.size(); i++) {
                        readers.ask(Frames.getData(Paths.TOP), 1);
                    }
                });
            }
        }
    }

    private static void atFollower(Trial trial) throws IOException {
        try (BenchedEnsemble ensemble = new BenchedEnsemble(trial.contender(), trial.options())) {
            ensemble.members().forEach(HugeData::allow);
            ensemble.start();
            write(trial, ensemble.follower());
        }
    }

    private static BenchedServer allow(BenchedServer server) {
        return server.property("jute.maxbuffer", Integer.toString(2 * BYTES));
    }

    private static void write(Trial trial, BenchedServer server) throws IOException {
        byte[] write = Frames.setData(Paths.TOP, new byte[trial.size()]);
        try (FrameSocket writer = FrameSocket.withSession(server.port())) {
            writer.ask(Frames.create(Paths.TOP, new byte[0]));
            trial.time("write", server, () -> {
                for (int i = 0; i < WRITTEN_BYTES / trial.size(); i++) {
                    writer.ask(write);
                }
            });
        }
    }
}
