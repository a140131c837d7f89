package io.paddock.testsupport;

import io.paddock.testsupport.network.Network;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Servers of an ensemble, each a process of whatever release, in directories of their own. Owned by the test, which closes
 * it. A server that is replaced by another release keeps its directory, its number and its ports.
 */
public final class TestEnsemble implements AutoCloseable {

    private static final byte[] SRVR = "srvr".getBytes(StandardCharsets.US_ASCII);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(4);

    /** Apache's server never answers a question that it accepted while starting. */
    private static final Duration STARTING_ANSWER_LIMIT = Duration.ofMillis(500);

    private final Path directory;
    private final int observers;
    /** Those that it began with. */
    private final int members;

    private final Network network;
    private final Consumer<ServerSetup> more;
    private final TreeMap<Long, Ports> ports = new TreeMap<>();
    private final TreeMap<Long, ServerProcess> servers = new TreeMap<>();

    private record Ports(int quorum, int election, int client) {}

    private TestEnsemble(
            Path directory, List<Installation> voters, int observers, Network network, Consumer<ServerSetup> more)
            throws IOException {
        this.directory = directory;
        this.observers = observers;
        this.members = voters.size();
        this.network = network;
        this.more = more;
        List<Integer> free = FreePorts.some(3 * members);
        for (int i = 0; i < members; i++) {
            ports.put(i + 1L, new Ports(free.get(3 * i), free.get(3 * i + 1), free.get(3 * i + 2)));
        }
        for (int i = 0; i < members; i++) {
            servers.put(i + 1L, process(i + 1L, voters.get(i)));
        }
    }

    /** Voters of these releases, numbered from 1. Nothing runs yet. */
    public static TestEnsemble of(Path directory, Installation... voters) throws IOException {
        return of(directory, List.of(voters), 0, setup -> {});
    }

    /** Three voters of this build. */
    public static TestEnsemble ofThree(Path directory) throws IOException {
        return ofThree(directory, setup -> {});
    }

    public static TestEnsemble ofThree(Path directory, Consumer<ServerSetup> more) throws IOException {
        return of(directory, Collections.nCopies(3, Installation.paddock()), 0, more);
    }

    /**
     * @param observers how many of the last members do not vote
     * @param more settings for each server
     */
    public static TestEnsemble of(Path directory, List<Installation> members, int observers, Consumer<ServerSetup> more)
            throws IOException {
        return new TestEnsemble(directory, members, observers, Network.LOOPBACK, more);
    }

    /** Voters only, which find each other in this network. The network is not closed with the ensemble. */
    public static TestEnsemble in(
            Network network, Path directory, List<Installation> members, Consumer<ServerSetup> more)
            throws IOException {
        return in(network, directory, members, 0, more);
    }

    /** The same, where so many of the last members do not vote. */
    public static TestEnsemble in(
            Network network, Path directory, List<Installation> members, int observers, Consumer<ServerSetup> more)
            throws IOException {
        return new TestEnsemble(directory, members, observers, network, more);
    }

    private ServerProcess process(long sid, Installation installation) throws IOException {
        ServerSetup setup = ServerSetup.of(installation, directory.resolve("server" + sid));
        for (Map.Entry<Long, Ports> peer : ports.entrySet()) {
            if (peer.getKey() > members && peer.getKey() != sid) {
                continue; // Who wants to join is in no file but its own.
            }
            Ports at = peer.getValue();
            String line = network.line(sid, peer.getKey(), at.quorum(), at.election());
            setup.config("server." + peer.getKey(), line + (isObserver(peer.getKey()) ? ":observer" : ""));
        }
        if (isObserver(sid)) {
            setup.config("peerType", "observer");
        }
        setup.config("clientPortAddress", network.clientHost(sid));
        setup.wrappedIn(network.command(sid));
        more.accept(setup);
        setup.myid(sid);
        ClassArchives.ofServer(installation); // Now: members that are begun together must not wait for it in between.
        ServerProcess process = setup.prepared();
        process.usePort(ports.get(sid).client());
        return process;
    }

    private boolean isObserver(long sid) {
        return sid > members - observers;
    }

    /** A server that is no member yet, with the next number: its file names the members, and itself without a vote. */
    public long addJoiner(Installation installation) throws IOException {
        List<Integer> free = FreePorts.some(3);
        long sid = ports.lastKey() + 1;
        ports.put(sid, new Ports(free.get(0), free.get(1), free.get(2)));
        servers.put(sid, process(sid, installation));
        return sid;
    }

    /** How this server is named to those that it is to be a member of. */
    public String memberLine(long sid, String role) throws IOException {
        Ports at = ports.get(sid);
        String client = ";" + network.clientHost(sid) + ":" + at.client();
        return "server." + sid + "=" + network.line(sid, sid, at.quorum(), at.election()) + ":" + role + client;
    }

    public Collection<Long> sids() {
        return servers.keySet();
    }

    /** The IDs of the servers whose processes are alive. */
    public List<Long> running() {
        return sids().stream().filter(sid -> server(sid).isAlive()).toList();
    }

    public List<Long> othersThan(long sid) {
        if (!servers.containsKey(sid)) {
            throw new AssertionError("there is no server " + sid);
        }
        return sids().stream().filter(other -> other != sid).toList();
    }

    public ServerProcess server(long sid) {
        return servers.get(sid);
    }

    public Path directoryOf(long sid) {
        return directory.resolve("server" + sid);
    }

    /** The directory with the server's snapshots and transaction logs. */
    public Path dataOf(long sid) {
        return directoryOf(sid).resolve("data/version-2");
    }

    /** Starts these servers in order, without waiting until they serve. */
    public void begin(Collection<Long> sids) throws IOException {
        for (long sid : sids) {
            server(sid).begin();
        }
    }

    public void kill(Collection<Long> sids) throws IOException {
        for (long sid : sids) {
            server(sid).kill();
        }
    }

    /** Another release on the same data from the next start on. The server must not run. */
    public void replace(long sid, Installation installation) throws IOException {
        if (servers.get(sid).isAlive()) {
            throw new IllegalStateException("server " + sid + " still runs");
        }
        servers.put(sid, process(sid, installation));
    }

    public String connectString() {
        List<String> all = new ArrayList<>();
        servers.values().forEach(server -> all.add(server.connectString()));
        return String.join(",", all);
    }

    /** Begins all that do not run, and returns when every one of them serves. */
    public void start(Duration limit) throws IOException {
        for (ServerProcess server : servers.values()) {
            if (!server.isAlive()) {
                server.begin();
            }
        }
        awaitServing(limit);
    }

    /** As {@link #start} for three new voters, of which the third leads however slow it is: the second comes later. */
    public void startLedByTheThird(Duration limit) throws IOException {
        server(1).begin();
        server(3).begin();
        awaitServing(limit);
        start(limit);
    }

    /** Returns when every server that runs serves. */
    public void awaitServing(Duration limit) throws IOException {
        // In the first pass, a server may still report its role under a leader that has just been killed.
        for (int pass = 0; pass < 2; pass++) {
            for (Map.Entry<Long, ServerProcess> server : servers.entrySet()) {
                if (server.getValue().isAlive()) {
                    awaitServing(server.getKey(), limit);
                }
            }
        }
    }

    public void awaitServing(long sid, Duration limit) throws IOException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (mode(sid, STARTING_ANSWER_LIMIT) == null) {
            if (!servers.get(sid).isAlive()) {
                throw new IOException("server " + sid + " has ended:\n" + lastWords(sid));
            } else if (System.nanoTime() - deadline > 0) {
                StringBuilder all = new StringBuilder("server " + sid + " does not serve after " + limit);
                for (long each : servers.keySet()) {
                    all.append("\n--- server ").append(each).append('\n').append(lastWords(each));
                }
                throw new IOException(all.toString());
            }
            java.util.concurrent.locks.LockSupport.parkNanos(20_000_000);
        }
    }

    public String lastWords(long sid) throws IOException {
        // Apache's server logs each question of who waits for it.
        String log = servers.get(sid).log().replaceAll("(?m)^.*Processing srvr command.*\\n", "");
        return log.substring(Math.max(0, log.length() - 4_000));
    }

    /** {@code leader}, {@code follower}, {@code observer}, or null while the server does not serve. */
    public String mode(long sid) {
        return mode(sid, ANSWER_LIMIT);
    }

    private String mode(long sid, Duration limit) {
        try {
            String answer = servers.get(sid).ask(SRVR, limit);
            int at = answer.indexOf("Mode: ");
            return at < 0 ? null : answer.substring(at + 6).lines().findFirst().orElse(null);
        } catch (IOException notThere) {
            return null;
        }
    }

    /** The one that says so; 0 if none does. */
    public long leader() {
        for (long sid : servers.keySet()) {
            if ("leader".equals(mode(sid))) {
                return sid;
            }
        }
        return 0;
    }

    public long awaitLeader(Duration limit) {
        return Eventually.eventually(limit, () -> {
            long leader = leader();
            if (leader == 0) {
                throw new AssertionError("no server leads");
            }
            return leader;
        });
    }

    /** Waits until {@link #mode} returns this value, which may be null. */
    public void awaitMode(long sid, String expected, Duration limit) {
        Eventually.eventually(limit, () -> {
            String mode = mode(sid);
            if (!Objects.equals(mode, expected)) {
                throw new AssertionError("the mode of server " + sid + " is " + mode + ", expected " + expected);
            }
        });
    }

    @Override
    public void close() throws IOException {
        for (ServerProcess server : servers.values()) {
            server.close();
        }
    }
}
