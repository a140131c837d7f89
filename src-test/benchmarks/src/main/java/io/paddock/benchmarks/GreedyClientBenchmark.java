package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;
import io.paddock.testsupport.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Measures what one {@link GreedyClient} costs the other clients of three servers. A polite client at each server writes and reads 100 bytes, one
 * request at a time. A monitor asks each server for its health.
 */
public final class GreedyClientBenchmark {

    private static final long POLITE_PAUSE_NANOS = 2_000_000;
    private static final long PROBE_PAUSE_NANOS = 20_000_000;
    private static final List<String> PROBES = List.of("ruok", "srvr", "mntr", "isro");

    private final Options options;
    private final Map<BenchedServer, Integer> adminPorts = new HashMap<>();
    private final Map<GreedyClient, Map<String, Samples>> samples = new EnumMap<>(GreedyClient.class);

    private GreedyClientBenchmark(Options options) {
        this.options = options;
    }

    public static void run(String[] args) throws IOException {
        Options options;
        try {
            options = Options.parse(args, ServerBenchmark.besideClasses());
            if (options == null || !options.works().isEmpty()) {
                throw new IllegalArgumentException("This benchmark has no workloads to choose");
            }
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.err.println(
                    "Usage: src-test/benchmarks/run greedy-client [--seconds N] [--rounds N] [--servers apache,paddock,other]");
            System.exit(2);
            return;
        }
        System.out.println(new GreedyClientBenchmark(options).run().markdown());
    }

    private FigureTable run() throws IOException {
        SlowDisk.prepare(options);
        for (Contender contender : options.servers()) {
            try (BenchedEnsemble ensemble = new BenchedEnsemble(contender, options)) {
                start(contender, ensemble);
                measure(GreedyClient.WRITES_AT_FOLLOWER, ensemble); // The warm-up.
                measure(GreedyClient.LISTS, ensemble);
                for (int round = 0; round < options.rounds(); round++) {
                    for (GreedyClient greedy : GreedyClient.values()) {
                        Map<String, Double> figures = measure(greedy, ensemble);
                        System.err.println(contender + ", " + greedy.title() + ": " + figures);
                        Map<String, Samples> byName = samples.computeIfAbsent(greedy, key -> new LinkedHashMap<>());
                        figures.forEach((name, value) -> byName.computeIfAbsent(name, key -> new Samples())
                                .add(contender, value));
                    }
                }
            }
        }
        FigureTable table = new FigureTable(options.servers());
        samples.forEach(
                (greedy, byName) -> byName.forEach((name, values) -> table.add(values.figure(greedy.title(), name))));
        return table;
    }

    private void start(Contender contender, BenchedEnsemble ensemble) throws IOException {
        for (BenchedServer server : ensemble.members()) {
            server.config("4lw.commands.whitelist", "*");
            if (contender != Contender.APACHE) { // ZooKeeper's AdminServer needs Jetty, which is not on the class path.
                adminPorts.put(server, FreePorts.one());
                server.config("admin.enableServer", "true")
                        .config("admin.serverAddress", "127.0.0.1")
                        .config("admin.serverPort", adminPorts.get(server).toString());
            }
        }
        ensemble.start();
        try (FrameSocket client = FrameSocket.withSession(ensemble.leader().port())) {
            client.ask(Frames.create("/polite", new byte[0]));
            GreedyClient.prepare(client);
        }
    }

    private Map<String, Double> measure(GreedyClient greedy, BenchedEnsemble ensemble) throws IOException {
        for (BenchedServer server : ensemble.members()) {
            server.awaitServed(); // The previous case may have caused an election.
        }
        int greedyPort = (greedy.isAtLeader() ? ensemble.leader() : ensemble.follower()).port();
        long endNanos = System.nanoTime() + options.roundNanos();
        AtomicInteger failures = new AtomicInteger();
        List<Histogram> writes = new ArrayList<>();
        Histogram probes = new ConcurrentHistogram(2);
        List<CompletableFuture<Void>> others = new ArrayList<>();
        for (BenchedServer server : ensemble.members()) {
            Histogram micros = new Histogram(2);
            writes.add(micros);
            others.add(Trial.meanwhile(() -> bePolite(server, endNanos, micros, failures)));
            others.add(Trial.meanwhile(() -> probe(server, endNanos, probes)));
        }
        long responses = greedy.run(greedyPort, endNanos);
        others.forEach(CompletableFuture::join);

        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put("polite median, ms", worstMs(writes, 50));
        figures.put("polite p99, ms", worstMs(writes, 99));
        figures.put("polite failures", (double) failures.get());
        figures.put("slowest probe, ms", probes.getMaxValue() / 1e3);
        figures.put("greedy responses/s", responses / options.seconds());
        return figures;
    }

    private static double worstMs(List<Histogram> ofServers, double percentile) {
        return ofServers.stream()
                .mapToDouble(micros -> micros.getValueAtPercentile(percentile) / 1e3)
                .max()
                .orElseThrow();
    }

    /** A write and the read after it count as one request, because fast reads would hide slow writes in a percentile. */
    private static void bePolite(BenchedServer server, long endNanos, Histogram micros, AtomicInteger failures) {
        byte[] write = Frames.setData("/polite", new byte[100]);
        byte[] read = Frames.getData("/polite");
        while (System.nanoTime() < endNanos) {
            try (FrameSocket client = FrameSocket.withSession(server.port())) {
                while (System.nanoTime() < endNanos) {
                    long startNanos = System.nanoTime();
                    client.ask(write);
                    client.ask(read);
                    micros.recordValue((System.nanoTime() - startNanos) / 1000);
                    LockSupport.parkNanos(POLITE_PAUSE_NANOS);
                }
                client.ask(Frames.closeSession());
            } catch (IOException failed) {
                failures.incrementAndGet();
                LockSupport.parkNanos(PROBE_PAUSE_NANOS);
            }
        }
    }

    private void probe(BenchedServer server, long endNanos, Histogram micros) throws IOException {
        Integer adminPort = adminPorts.get(server);
        int kinds = PROBES.size() + (adminPort == null ? 0 : 1);
        for (int kind = 0; System.nanoTime() < endNanos; kind = (kind + 1) % kinds) {
            long startNanos = System.nanoTime();
            if (kind < PROBES.size()) {
                server.word(PROBES.get(kind));
            } else {
                try (InputStream response = URI.create("http://127.0.0.1:" + adminPort + "/commands/monitor")
                        .toURL()
                        .openStream()) {
                    response.readAllBytes();
                }
            }
            micros.recordValue((System.nanoTime() - startNanos) / 1000);
            LockSupport.parkNanos(PROBE_PAUSE_NANOS);
        }
    }
}
