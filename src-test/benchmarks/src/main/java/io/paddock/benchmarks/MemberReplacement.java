package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Work;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Reconfiguration;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Measures write latency while a Paddock or ZooKeeper ensemble changes. The three members are replaced one after the
 * other, and then the leadership is transferred repeatedly. For Paddock, the benchmark also covers zxid rollovers. It
 * also measures the time from a new server's start until that server is a voter, with a million znodes to transfer.
 *
 * <p>Argument: writes per second during the replacement. The default is half of ZooKeeper's throughput for one client
 * at a follower with 50 requests in flight.
 */
public final class MemberReplacement {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int HAND_OVERS = 7;
    private static final int EPOCHS = 10;
    private static final int ZNODES = 1_000_000;

    /** Often enough to see a pause to the millisecond. */
    private static final int PROBES_PER_SECOND = 1_000;

    private static final Aim BRIEF = Aim.atMost(50);

    private final Path directory;
    private final Options options;
    private final List<String> archive;
    private final Readings readings = new Readings();
    private int perSecond;

    private MemberReplacement(Path directory, int perSecond) throws IOException {
        this.directory = directory;
        this.perSecond = perSecond;
        this.options = Options.parse(new String[0], directory.resolve("prepared"));
        this.archive = ClassArchive.make(options);
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("replaced");
        try {
            new MemberReplacement(directory, args.length > 0 ? Integer.parseInt(args[0]) : 0).run();
        } finally {
            Directories.remove(directory);
        }
    }

    private void run() throws IOException, InterruptedException {
        for (Contender contender : Contender.REAL) {
            try (TestEnsemble ensemble = ensemble(contender, setup -> {});
                    Client client = start(ensemble)) {
                warmUp(ensemble);
                replaceAll(contender, ensemble, client);
                warmUp(ensemble); // The members are new.
                handOver(contender, ensemble, client);
            }
        }
        for (Contender contender : Contender.REAL) {
            joinLarge(contender);
        }
        endEpochs();
        FigureTable table = new FigureTable();
        readings.figures("three voters").forEach(table::add);
        System.out.println(table.markdown());
    }

    private TestEnsemble ensemble(Contender contender, Consumer<ServerSetup> more) throws IOException {
        boolean ours = contender == Contender.PADDOCK;
        List<String> jvm = new ArrayList<>(ours ? archive : List.of());
        jvm.add("-Xmx1g");
        return TestEnsemble.of(
                Files.createTempDirectory(directory, contender.name()),
                Collections.nCopies(3, ours ? Installation.paddock() : Installation.apache()),
                0,
                setup -> more.accept(setup.jvm(jvm.toArray(String[]::new))
                        .config("reconfigEnabled", "true")
                        .config("skipACL", "yes")
                        .keepConfiguration()));
    }

    private static Client start(TestEnsemble ensemble) throws IOException, InterruptedException {
        ensemble.start(LIMIT);
        Client client = Client.open(ensemble.connectString());
        client.blocking().create(NewNode.persistent(PacedWrites.PATH));
        return client;
    }

    private void warmUp(TestEnsemble ensemble) throws IOException {
        long follower = ensemble.sids().stream()
                .filter(sid -> "follower".equals(ensemble.mode(sid)))
                .findFirst()
                .orElseThrow();
        Work writes = connection -> Frames.setData(PacedWrites.PATH, new byte[100]);
        try (Loader loader = Loader.connect(ensemble.server(follower).port(), 1)) {
            loader.run(writes, 50, TimeUnit.SECONDS.toNanos(10));
            double most = loader.run(writes, 50, TimeUnit.SECONDS.toNanos(2)).perSecond();
            perSecond = perSecond == 0 ? (int) (most / 2) : perSecond;
        }
    }

    private void replaceAll(Contender contender, TestEnsemble ensemble, Client client)
            throws IOException, InterruptedException {
        try (PacedWrites writes = new PacedWrites(client, perSecond)) {
            writes.goOnFor(2);
            writes.take();
            writes.goOnFor(2);
            readings.add(contender, "writes/s", perSecond, null);
            readings.add(contender, "p99 before, ms", writes.take().p99Millis(), null);
            TreeSet<Long> members = new TreeSet<>(ensemble.sids());
            for (long old : List.copyOf(members)) {
                long fresh = ensemble.addJoiner(ensemble.server(old).installation());
                ensemble.server(fresh).begin();
                ensemble.awaitServing(fresh, LIMIT);
                members.add(fresh);
                members.remove(old);
                client.updateServers(members.stream()
                        .map(sid -> ensemble.server(sid).connectString())
                        .collect(Collectors.joining(",")));
                writes.goOnFor(2);
                change(client, List.of(ensemble.memberLine(fresh, "participant")), List.of(Long.toString(old)));
                writes.goOnFor(1.5);
                ensemble.server(old).kill();
            }
            PacedWrites.Result result = writes.take();
            readings.add(contender, "all replaced: p99, ms", result.p99Millis(), null);
            readings.add(contender, "all replaced: longest without a write, ms", result.longestGapMillis(), null);
            readings.add(contender, "all replaced: writes whose connection ended", (double) result.failed(), null);
        }
    }

    /** The leader takes itself out, and comes back as a follower. */
    private void handOver(Contender contender, TestEnsemble ensemble, Client client) throws IOException {
        try (PacedWrites writes = new PacedWrites(client, PROBES_PER_SECOND)) {
            for (int i = 0; i < HAND_OVERS; i++) {
                writes.goOnFor(1.5);
                long leader = ensemble.leader();
                writes.take();
                change(client, List.of(), List.of(Long.toString(leader)));
                writes.goOnFor(0.5);
                Eventually.eventually(
                        LIMIT, () -> client.blocking().setData(PacedWrites.PATH, new byte[1], Client.ANY_VERSION));
                readings.add(
                        contender,
                        "hand-over: without a write, ms",
                        writes.take().longestGapMillis(),
                        BRIEF);
                ensemble.awaitServing(LIMIT);
                change(client, List.of(ensemble.memberLine(leader, "participant")), List.of());
            }
        }
    }

    private void joinLarge(Contender contender) throws IOException, InterruptedException {
        try (TestEnsemble ensemble = ensemble(contender, setup -> {})) {
            for (long sid : ensemble.sids()) {
                Directories.copy(
                        LargeData.asSnapshot(options, ZNODES),
                        Files.createDirectories(ensemble.directoryOf(sid).resolve("data/version-2")));
            }
            try (Client client = start(ensemble)) {
                long fresh = ensemble.addJoiner(ensemble.server(1).installation());
                long startNanos = System.nanoTime();
                ensemble.server(fresh).begin();
                ensemble.awaitServing(fresh, LIMIT);
                change(client, List.of(ensemble.memberLine(fresh, "participant")), List.of());
                readings.add(
                        contender,
                        "a new member with 1,000,000 znodes votes, ms",
                        (System.nanoTime() - startNanos) / 1e6,
                        null);
            }
        }
    }

    /** An epoch lasts a second here. */
    private void endEpochs() throws IOException, InterruptedException {
        try (TestEnsemble ensemble = ensemble(
                        Contender.PADDOCK,
                        setup -> setup.property("paddock.epochNumbers", Integer.toString(PROBES_PER_SECOND)));
                Client client = start(ensemble);
                PacedWrites writes = new PacedWrites(client, PROBES_PER_SECOND)) {
            writes.goOnFor(4);
            writes.take();
            writes.goOnFor(EPOCHS);
            readings.add(
                    Contender.PADDOCK,
                    EPOCHS + " epochs end: longest without a write, ms",
                    writes.take().longestGapMillis(),
                    BRIEF);
        }
    }

    /** Who joins may not have caught up yet, and the connection may end with the change. */
    private static void change(Client client, List<String> joining, List<String> leaving) {
        Eventually.eventually(LIMIT, () -> client.blocking().reconfig(Reconfiguration.incremental(joining, leaving)));
    }
}
