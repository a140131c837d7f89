package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Regulars;
import io.paddock.benchmarks.load.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** The lines of a follower carry nothing for a while that is well within {@code syncLimit}: what do its clients notice, who only read? */
final class Outage implements Workload {
    private static final Duration OUTAGE = Duration.ofSeconds(3);
    private static final long PEACE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int CLIENTS = 20;

    @Override
    public String name() {
        return "follower-cut-off";
    }

    @Override
    public List<Figure> measure(Options options) throws IOException {
        Readings readings = new Readings();
        Rounds.alternate(options.realServers(), options.rounds(), contender -> round(contender, options, readings));
        return readings.figures(name());
    }

    /** On a new ensemble each time: a server may learn from an outage. */
    private static void round(Contender contender, Options options, Readings readings) throws IOException {
        try (BenchedEnsemble ensemble = BenchedEnsemble.withLines(contender, options)) {
            ensemble.start();
            BenchedServer follower = ensemble.follower();
            try (Regulars clients = Regulars.of(Target.plain(follower.port()), CLIENTS, 30_000)) {
                read(clients, PEACE_NANOS);
                ensemble.cutOff(follower, OUTAGE);
                Histogram waits = read(clients, OUTAGE.toNanos() + PEACE_NANOS);
                readings.add(contender, "of 20 clients disconnected", clients.lost(), Aim.atMost(0));
                readings.add(contender, "reads answered", (double) waits.getTotalCount(), null);
                readings.add(contender, "longest wait for one, ms", waits.getMaxValue() / 1e6, null);
            }
        }
    }

    private static Histogram read(Regulars clients, long nanos) {
        byte[] read = Frames.exists("/", false);
        long end = System.nanoTime() + nanos;
        return clients.askUntil(() -> System.nanoTime() - end >= 0, connection -> read);
    }
}
