package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.LatencyProbeClients;
import io.paddock.benchmarks.load.Target;
import io.paddock.benchmarks.load.TlsConnectBurst;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.HdrHistogram.Histogram;

/**
 * Thousands of clients connect at once, as after a network outage, each with a TLS handshake and a new session.
 * Measures the server's CPU time per handshake, the time until all clients have a session, and the effect on clients
 * that were already connected.
 */
final class TlsStorm implements Workload {

    private static final int CLIENTS = 5_000;
    private static final int REGULARS = 20;

    /** So many at once overload no server: nothing that it calculates for them is in vain. */
    private static final int GROUP = 100;

    private static final int GROUPS = 10;

    @Override
    public String name() {
        return "tls-storm";
    }

    @Override
    public List<Figure> measure(Options options) throws IOException {
        Readings readings = new Readings();
        Encryption encryption = new Encryption(options.directory());
        Rounds.alternate(options.servers(), options.rounds(), contender -> {
            TlsConnectBurst crowd;
            // One for each round: a server may go on calculating for clients that have left.
            try (BenchedServer server = new BenchedServer(contender, options)) {
                Target target = new Target(encryption.configure(server, contender), encryption.client());
                server.start();
                groups(target); // Not counted: the virtual machines warm up.
                long cpuBefore = server.cpuNanos();
                groups(target);
                double cpuMs = (server.cpuNanos() - cpuBefore) / 1e6 / (GROUPS * GROUP);
                readings.add(contender, "server CPU, ms/client, 100 at once", cpuMs);
                crowd = storm(contender, server, target, readings);
            }
            crowd.close();
        });
        return readings.figures(name());
    }

    private static void groups(Target target) throws IOException {
        for (int i = 0; i < GROUPS; i++) {
            TlsConnectBurst.come(target, GROUP).close();
        }
    }

    private static TlsConnectBurst storm(Contender contender, BenchedServer server, Target target, Readings readings)
            throws IOException {
        try (LatencyProbeClients regulars = LatencyProbeClients.of(target, REGULARS)) {
            long cpuBefore = server.cpuNanos();
            long start = System.nanoTime();
            CompletableFuture<TlsConnectBurst> coming = CompletableFuture.supplyAsync(() -> come(target));
            Histogram latencies = regulars.askUntil(coming::isDone, connection -> Frames.getData("/zookeeper"));
            double served = (double) (CLIENTS - coming.join().unserved());
            readings.add(contender, "served within a minute", served);
            readings.add(contender, "until then, s", (System.nanoTime() - start) / 1e9);
            readings.add(
                    contender,
                    "server CPU, ms/client served",
                    (server.cpuNanos() - cpuBefore) / 1e6 / Math.max(1, served));
            readings.add(contender, "median latency of others, ms", latencies.getValueAtPercentile(50) / 1e6);
            readings.add(contender, "p99 latency of others, ms", latencies.getValueAtPercentile(99) / 1e6);
            readings.add(contender, "sessions of others lost", regulars.lost());
            return coming.join();
        }
    }

    private static TlsConnectBurst come(Target target) {
        try {
            return TlsConnectBurst.come(target, CLIENTS);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }
}
