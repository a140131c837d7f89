package io.paddock.benchmarks;

import io.paddock.benchmarks.ObservedClient.Load;
import io.paddock.benchmarks.ObservedClient.Observations;
import io.paddock.benchmarks.ObservedSession.Library;
import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One ensemble that suffers one fault after the other, each under the load of new clients. Owned by {@link LeaderChangeBenchmark}. */
final class FaultedEnsemble implements AutoCloseable {

    enum Fault {
        SHORT_PAUSE("leader pauses for 1.5 s"),
        LONG_PAUSE("leader pauses for 3 s"),
        KILL("leader is killed"),
        STOP("leader is stopped"),
        ROLLING_RESTART("rolling restart"),
        ROLLING_RESTART_WITH_PADDOCK_CLIENT("rolling restart, Paddock's client");

        final String title;

        Fault(String title) {
            this.title = title;
        }
    }

    private static final int CLIENTS = 10;
    private static final Load PIPELINED = new Load(Library.ZOOKEEPER, 10_000, 8, 0);
    private static final Load PIPELINED_PADDOCK = new Load(Library.PADDOCK, 10_000, 8, 0);
    private static final Load SHORT_SESSION = new Load(Library.ZOOKEEPER, 4_000, 1, 100);
    private static final Load IDLE = new Load(Library.ZOOKEEPER, 10_000, 0, 0);
    private static final int IDLE_CLIENTS_PER_SERVER = 5;
    private static final Duration WARM_UP = Duration.ofSeconds(6);
    private static final Duration LOAD_BEFORE_FAULT = Duration.ofMillis(1500);
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(60);

    private final BenchedEnsemble ensemble;
    /** These clients outlive the faults, so that a fault meets them at any point between two pings. */
    private final Map<BenchedServer, List<ObservedClient>> idleClients = new HashMap<>();

    FaultedEnsemble(Contender contender, Options options) throws IOException {
        ensemble = new BenchedEnsemble(contender, options);
        ensemble.members().forEach(server -> idleClients.put(server, new ArrayList<>()));
    }

    /** Starts the servers and warms up their JIT compilers and that of the clients. */
    void start() throws IOException {
        ensemble.start();
        Iterator<byte[]> create =
                List.of(Frames.create(ObservedClient.PATH, new byte[0])).iterator();
        try (Loader loader = Loader.connect(ensemble.leader().port(), 1)) {
            loader.finish(connection -> create.hasNext() ? create.next() : null, 1);
        }
        List<ObservedClient> clients = connect(ensemble.members(), PIPELINED);
        sleep(WARM_UP);
        clients.forEach(ObservedClient::close);
    }

    /** Returns the figures by name. All servers serve again afterwards. */
    Map<String, Double> measure(Fault fault) throws IOException {
        BenchedServer leader = ensemble.leader();
        List<BenchedServer> followers = new ArrayList<>(ensemble.members());
        followers.remove(leader);
        boolean paddockClient = fault == Fault.ROLLING_RESTART_WITH_PADDOCK_CLIENT;
        boolean rolling = paddockClient || fault == Fault.ROLLING_RESTART;
        List<ObservedClient> clients =
                connect(rolling ? ensemble.members() : followers, paddockClient ? PIPELINED_PADDOCK : PIPELINED);
        List<ObservedClient> shortSessions = rolling ? List.of() : connect(followers, SHORT_SESSION);
        List<ObservedClient> busy =
                Stream.concat(clients.stream(), shortSessions.stream()).toList();
        replaceIdleClients();
        List<ObservedClient> idle = followers.stream()
                .flatMap(server -> idleClients.get(server).stream())
                .toList();
        await(idle, ObservedClient::isConnected);
        awaitWrites(busy);
        Stream.concat(busy.stream(), idle.stream()).forEach(ObservedClient::resetObservations);

        switch (fault) {
            case SHORT_PAUSE -> pause(leader, Duration.ofMillis(1500));
            case LONG_PAUSE -> pause(leader, Duration.ofSeconds(3));
            case KILL -> leader.kill();
            case STOP -> leader.stop();
            case ROLLING_RESTART, ROLLING_RESTART_WITH_PADDOCK_CLIENT -> {
                for (BenchedServer server :
                        Stream.concat(followers.stream(), Stream.of(leader)).toList()) {
                    server.stop();
                    restart(server);
                    awaitWrites(busy);
                }
            }
        }
        awaitWrites(busy);

        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put("disconnects", disconnects(clients));
        figures.put(
                "requests with unknown outcome",
                observations(clients).mapToDouble(Observations::failedRequests).sum());
        figures.put(
                "longest wait, ms",
                observations(clients)
                                .mapToLong(Observations::longestWaitNanos)
                                .max()
                                .orElseThrow()
                        / 1e6);
        if (!rolling) {
            figures.put("disconnects of idle clients", disconnects(idle));
            figures.put("disconnects with 4 s sessions", disconnects(shortSessions));
        }
        busy.forEach(ObservedClient::close);
        if (fault == Fault.KILL || fault == Fault.STOP) {
            restart(leader);
        }
        return figures;
    }

    private List<ObservedClient> connect(List<BenchedServer> servers, Load load) throws IOException {
        List<ObservedClient> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(new ObservedClient(servers.get(i % servers.size()), ensemble.members(), load));
        }
        return clients;
    }

    /** Takes {@link #LOAD_BEFORE_FAULT}. The new clients connect at different times, so they also ping at different times. */
    private void replaceIdleClients() throws IOException {
        for (int i = 0; i < IDLE_CLIENTS_PER_SERVER; i++) {
            for (BenchedServer server : ensemble.members()) {
                List<ObservedClient> clients = idleClients.get(server);
                clients.removeIf(ObservedClient::isExpired);
                if (clients.size() < IDLE_CLIENTS_PER_SERVER) {
                    clients.add(new ObservedClient(server, List.of(server), IDLE));
                }
            }
            sleep(LOAD_BEFORE_FAULT.dividedBy(IDLE_CLIENTS_PER_SERVER));
        }
    }

    private static void pause(BenchedServer server, Duration duration) throws IOException {
        server.signal("STOP");
        sleep(duration);
        server.signal("CONT");
        server.awaitServed();
    }

    private void restart(BenchedServer server) throws IOException {
        idleClients.get(server).forEach(ObservedClient::close);
        idleClients.get(server).clear();
        server.start();
    }

    private static void awaitWrites(List<ObservedClient> clients) throws IOException {
        long nowNanos = System.nanoTime();
        await(clients, client -> client.hasWrittenSince(nowNanos));
    }

    private static void await(List<ObservedClient> clients, Predicate<ObservedClient> condition) throws IOException {
        long startNanos = System.nanoTime();
        while (!clients.stream().allMatch(condition.or(ObservedClient::isExpired))) {
            if (System.nanoTime() - startNanos > RECOVERY_LIMIT.toNanos()) {
                throw new IOException("The clients have not recovered after " + RECOVERY_LIMIT.toSeconds() + " s");
            }
            sleep(Duration.ofMillis(10));
        }
    }

    private static double disconnects(List<ObservedClient> clients) {
        return observations(clients).mapToDouble(Observations::disconnects).sum();
    }

    private static Stream<Observations> observations(List<ObservedClient> clients) {
        return clients.stream().map(ObservedClient::observations);
    }

    private static void sleep(Duration duration) {
        long endNanos = System.nanoTime() + duration.toNanos();
        while (endNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(endNanos - System.nanoTime());
        }
    }

    @Override
    public void close() throws IOException {
        idleClients.values().forEach(clients -> clients.forEach(ObservedClient::close));
        ensemble.close();
    }
}
