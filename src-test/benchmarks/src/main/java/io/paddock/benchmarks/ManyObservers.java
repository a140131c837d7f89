package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.network.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * Measures what many observers cost the leader, with and without observer masters. The three voters are Paddock or
 * ZooKeeper processes. In both cases the observers are Paddock servers without a transaction log. They run in this
 * process, because one machine cannot run so many JVMs. Needs Linux's loopback addresses.
 *
 * <p>Arguments: observers (default 100), writes per second (default 100).
 */
public final class ManyObservers {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int VOTERS = 3;
    private static final int SECONDS = 6;
    private static final Duration WARM = Duration.ofSeconds(20);

    private final int count;
    private final int perSecond;
    private final Readings readings = new Readings();

    private ManyObservers(int count, int perSecond) {
        this.count = count;
        this.perSecond = perSecond;
    }

    public static void main(String[] args) throws IOException, InterruptedException, TimeoutException {
        ManyObservers benchmark = new ManyObservers(
                args.length > 0 ? Integer.parseInt(args[0]) : 100, args.length > 1 ? Integer.parseInt(args[1]) : 100);
        for (Contender contender : Contender.REAL) {
            benchmark.run(contender, false);
            benchmark.run(contender, true);
        }
        FigureTable table = new FigureTable();
        benchmark
                .readings
                .figures(benchmark.count + " observers, " + benchmark.perSecond + " writes/s")
                .forEach(table::add);
        System.out.println(table.markdown());
    }

    private void run(Contender contender, boolean masters) throws IOException, InterruptedException, TimeoutException {
        Path directory = Files.createTempDirectory("observers");
        Installation installation = contender == Contender.APACHE ? Installation.apache() : Installation.paddock();
        String masterPort = Integer.toString(FreePorts.one());
        List<EmbeddedServer> observers = new ArrayList<>();
        try (TestEnsemble ensemble = TestEnsemble.in(
                Network.LOOPBACK_APART, directory, Collections.nCopies(VOTERS + count, installation), count, setup -> {
                    setup.jvm("-Xmx512m").config("syncEnabled", "false");
                    if (masters) {
                        setup.config("observerMasterPort", masterPort);
                    }
                })) {
            for (long sid = 1; sid <= VOTERS; sid++) {
                ensemble.server(sid).begin();
            }
            ensemble.awaitServing(LIMIT);
            warmUp(ensemble.server(ensemble.leader()));
            for (long sid = VOTERS + 1; sid <= VOTERS + count; sid++) {
                observers.add(observer(ensemble, sid));
            }
            for (EmbeddedServer observer : observers) {
                observer.awaitServing(LIMIT);
            }
            measure(contender, masters ? "with masters: " : "without: ", ensemble);
        } finally {
            observers.forEach(EmbeddedServer::kill);
            Directories.remove(directory);
        }
    }

    /** At the pace that so many observers allow, the compilers would be what is measured. */
    private static void warmUp(ServerProcess leader) throws IOException, InterruptedException {
        try (Client client = Client.open(leader.connectString());
                Loader loader = Loader.connect(leader.port(), 4)) {
            client.blocking().create(NewNode.persistent(PacedWrites.PATH));
            loader.run(connection -> Frames.setData(PacedWrites.PATH, new byte[100]), 1, WARM.toNanos());
        }
    }

    private static EmbeddedServer observer(TestEnsemble ensemble, long sid) throws IOException {
        return EmbeddedServer.start(Configuration.of(ensemble.directoryOf(1).resolve("zoo.cfg"))
                .dataDir(ensemble.directoryOf(sid).resolve("data"))
                .clientPort(ensemble.server(sid).port())
                .set("nio.numSelectorThreads", "1"));
    }

    private void measure(Contender contender, String which, TestEnsemble ensemble)
            throws IOException, InterruptedException {
        ServerProcess leader = ensemble.server(ensemble.leader());
        ProcessHandle process = ProcessHandle.of(leader.pid()).orElseThrow();
        try (Client client = Client.open(leader.connectString())) {

            try (PacedWrites writes = new PacedWrites(client, perSecond)) {
                writes.goOnFor(SECONDS);
                writes.take();
                Duration before = process.info().totalCpuDuration().orElseThrow();
                writes.goOnFor(SECONDS);
                Duration used = process.info().totalCpuDuration().orElseThrow().minus(before);
                readings.add(contender, which + "CPU of the leader, ms/s", (double) used.toMillis() / SECONDS, null);
                readings.add(
                        contender,
                        which + "p99 of the writes, ms",
                        writes.take().p99Millis(),
                        null);
            }
        }
        String atLeader = leader.ask("mntr").replaceFirst("(?s).*zk_synced_observers\\t(\\d+).*", "$1");
        readings.add(contender, which + "observers at the leader", Integer.parseInt(atLeader), null);
    }
}
