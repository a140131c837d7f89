package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Target;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Both servers, running at the same time with the same small tree, for the workloads that only send requests: so each
 * server is warm when its turn comes, and the one that waits costs nothing. Started when first asked for. The load reaches them with
 * or without TLS.
 */
final class TrafficServers implements Servers, AutoCloseable {

    static final int DATA_BYTES = 100;
    static final Paths PATHS = new Paths(10_000, 100);

    private static final int FILL_OUTSTANDING = 100;
    private static final int WARM_CONNECTIONS = 50;
    private static final int WARM_OUTSTANDING = 16;
    private static final int WARM_PARTS = 10;
    private static final long WARM_NANOS = 5_000_000_000L;

    private final Options options;
    private final boolean encrypted;
    private final Map<Contender, BenchedServer> servers = new EnumMap<>(Contender.class);
    private final Map<Contender, Target> targets = new EnumMap<>(Contender.class);
    /** Null until it is needed. */
    private Encryption encryption;

    TrafficServers(Options options, boolean encrypted) {
        this.options = options;
        this.encrypted = encrypted;
    }

    @Override
    public List<Target> targets(Contender contender) throws IOException {
        return List.of(target(contender));
    }

    @Override
    public List<BenchedServer> processes(Contender contender) throws IOException {
        return List.of(get(contender));
    }

    /** What the load is sent to. */
    Target target(Contender contender) throws IOException {
        get(contender);
        return targets.get(contender);
    }

    BenchedServer get(Contender contender) throws IOException {
        BenchedServer server = servers.get(contender);
        if (server == null) {
            server = new BenchedServer(contender, options);
            servers.put(contender, server);
            Target target = target(contender, server);
            server.start();
            fill(server, PATHS);
            warm(List.of(target), Math.min(WARM_NANOS, options.warmNanos()));
            targets.put(contender, target);
        }
        return server;
    }

    private Target target(Contender contender, BenchedServer server) throws IOException {
        if (!encrypted) {
            return Target.plain(server.port());
        }
        if (encryption == null) {
            encryption = new Encryption(options.directory());
        }
        return new Target(encryption.configure(server, contender), encryption.client());
    }

    /** Parents come before their children, since there is one connection. */
    static void fill(BenchedServer server, Paths paths) throws IOException {
        byte[] data = new byte[DATA_BYTES];
        Iterator<String> all = paths.all().iterator();
        try (Loader loader = Loader.connect(server.port(), 1)) {
            loader.finish(connection -> all.hasNext() ? Frames.create(all.next(), data) : null, FILL_OUTSTANDING);
        }
    }

    /** Many requests of both kinds, so that the compilers of the virtual machine are done before anything is measured. */
    static void warm(List<Target> targets, long nanos) throws IOException {
        // In parts: sessions that come and go undo code that was compiled without them.
        for (int part = 0; part < WARM_PARTS; part++) {
            try (Loader loader = Loader.connect(targets, WARM_CONNECTIONS)) {
                loader.run(Requests.mixed(), WARM_OUTSTANDING, nanos / WARM_PARTS);
                loader.run(Requests.setData(), 1, nanos / WARM_PARTS);
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (BenchedServer server : servers.values()) {
            server.close();
        }
    }
}
