package io.paddock.benchmarks;

import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.NewNode;
import io.paddock.client.Reconfiguration;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * The three members of an ensemble are replaced one after the other, the leader too, while clients write at a steady pace: how long they
 * wait, in an ensemble of Paddock's and in one of Apache ZooKeeper's. Argument: writes per second (1000).
 */
public final class MemberReplacement {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(4);

    private MemberReplacement() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        int perSecond = args.length > 0 ? Integer.parseInt(args[0]) : 1_000;
        Samples calm = new Samples();
        Samples meanwhile = new Samples();
        Samples gap = new Samples();
        Samples lost = new Samples();
        Path directory = Files.createTempDirectory("replaced");
        try {
            for (Contender contender : Contender.REAL) {
                Installation installation =
                        contender == Contender.APACHE ? Installation.apache() : Installation.paddock();
                try (TestEnsemble ensemble = ensemble(directory.resolve(contender.name()), installation)) {
                    ensemble.start(LIMIT);
                    try (Client client = Client.open(ensemble.connectString())) {
                        client.blocking().create(NewNode.persistent("/paced"));
                        pause(); // The virtual machines warm up.
                        try (PacedWrites writes = new PacedWrites(client, perSecond)) {
                            pause();
                            pause();
                            writes.take();
                            pause();
                            calm.add(contender, writes.take().p99Millis());
                            replaceAll(ensemble, installation, client);
                            PacedWrites.Result result = writes.take();
                            meanwhile.add(contender, result.p99Millis());
                            gap.add(contender, result.longestGapMillis());
                            lost.add(contender, (double) result.failed());
                        }
                    }
                }
            }
        } finally {
            Directories.remove(directory);
        }
        FigureTable table = new FigureTable();
        String name = "3 members replaced, " + perSecond + " writes/s";
        table.add(calm.figure(name, "p99 before, ms", null));
        table.add(meanwhile.figure(name, "p99 meanwhile, ms", null));
        table.add(gap.figure(name, "longest without a write, ms", null));
        table.add(lost.figure(name, "writes that had to be repeated", null));
        System.out.println(table.markdown());
    }

    private static TestEnsemble ensemble(Path directory, Installation installation) throws IOException {
        Files.createDirectories(directory);
        return TestEnsemble.of(
                directory,
                List.of(installation, installation, installation),
                0,
                setup -> setup.jvm("-Xmx256m", "-XX:+UseSerialGC")
                        .config("reconfigEnabled", "true")
                        .config("skipACL", "yes")
                        .keepConfiguration());
    }

    private static void replaceAll(TestEnsemble ensemble, Installation installation, Client client)
            throws IOException, InterruptedException {
        TreeSet<Long> members = new TreeSet<>(ensemble.sids());
        for (long old : List.copyOf(members)) {
            long fresh = ensemble.addJoiner(installation);
            ensemble.server(fresh).begin();
            ensemble.awaitServing(fresh, LIMIT);
            members.add(fresh);
            members.remove(old);
            client.updateServers(members.stream()
                    .map(sid -> ensemble.server(sid).connectString())
                    .collect(Collectors.joining(",")));
            Reconfiguration change = Reconfiguration.incremental(
                    List.of(ensemble.memberLine(fresh, "participant")), List.of(Long.toString(old)));
            change(client, change);
            pause();
            ensemble.server(old).kill();
            pause();
        }
    }

    /** It may not have caught up yet, and the connection may end with the change. */
    private static void change(Client client, Reconfiguration change) throws InterruptedException {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            try {
                client.blocking().reconfig(change);
                return;
            } catch (ClientException notYet) {
                if (System.nanoTime() - end > 0) {
                    throw notYet;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
    }

    private static void pause() {
        LockSupport.parkNanos(CALM_NANOS);
    }
}
