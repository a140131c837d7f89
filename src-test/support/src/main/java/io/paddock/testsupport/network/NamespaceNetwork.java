package io.paddock.testsupport.network;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A network namespace for each server, with two cables: one to the other servers, one to the clients. Whoever makes it
 * must be in a namespace of its own, where it may do as it likes; see {@link Namespaces}. Nothing is left when the
 * processes in the namespaces have ended.
 *
 * <p>A server is made silent towards another by a wrong hardware address for it: its packets are sent and nobody takes
 * them. That works in one direction too, and both ends keep their connections. Owned by the test.
 */
public final class NamespaceNetwork implements FragileNetwork {

    private static final String NOBODY = "02:00:00:00:00:01";

    private static final AtomicInteger NETWORKS = new AtomicInteger();

    /** A namespace lives as long as this process is in it; it ends with its input. */
    private record Server(long sid, Process process) {

        String[] inside(String... command) {
            List<String> all = new ArrayList<>(List.of("nsenter", "-t", Long.toString(process.pid()), "-n"));
            all.addAll(List.of(command));
            return all.toArray(String[]::new);
        }
    }

    private record Silence(Server from, long to) {}

    /** Gives each network of this process its own bridges and subnets. */
    private final int number = NETWORKS.getAndIncrement();

    private final List<Server> servers = new ArrayList<>();
    private final List<Silence> silences = new ArrayList<>();
    private boolean dropping;
    private boolean droppingAtClients;
    private boolean limited;

    public NamespaceNetwork(int size) throws IOException {
        run("ip", "link", "set", "lo", "up");
        addBridge("peers", peerHost(0));
        addBridge("clients", clientHost(0));
        for (long sid = 1; sid <= size; sid++) {
            Server server = new Server(sid, inNewNamespace());
            servers.add(server);
            run(server.inside("ip", "link", "set", "lo", "up"));
            cable(server, "peers", peerHost(sid));
            cable(server, "clients", clientHost(sid));
        }
    }

    private void addBridge(String bridge, String address) throws IOException {
        run("ip", "link", "add", "name", bridge + number, "type", "bridge");
        run("ip", "addr", "add", address + "/24", "dev", bridge + number);
        run("ip", "link", "set", bridge + number, "up");
    }

    private static Process inNewNamespace() throws IOException {
        Process process = new ProcessBuilder("unshare", "--net", "cat")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        process.getOutputStream().write('x');
        process.getOutputStream().flush();
        if (process.getInputStream().read() != 'x') { // It has come so far that it repeats: it is in its namespace.
            throw new IOException("there is no other network namespace to be had");
        }
        return process;
    }

    private void cable(Server server, String bridge, String address) throws IOException {
        String near = bridge + number + "-" + server.sid();
        String pid = Long.toString(server.process().pid());
        run("ip", "link", "add", near, "type", "veth", "peer", "name", bridge, "netns", pid);
        run("ip", "link", "set", near, "master", bridge + number, "up");
        run(server.inside("ip", "addr", "add", address + "/24", "dev", bridge));
        run(server.inside("ip", "link", "set", bridge, "up"));
    }

    /** The address at which the other servers reach this server. Sid 0 is this process. */
    String peerHost(long sid) {
        return host(1, sid);
    }

    private String host(int subnet, long sid) {
        return "10." + (number / 256 * 2 + subnet) + "." + number % 256 + "." + (10 + sid);
    }

    @Override
    public String clientHost(long sid) {
        return host(2, sid);
    }

    @Override
    public String line(long at, long peer, int quorumPort, int electionPort) {
        return peerHost(peer) + ":" + quorumPort + ":" + electionPort;
    }

    @Override
    public String[] command(long sid) {
        return servers.get((int) sid - 1).inside();
    }

    @Override
    public void silence(long from, long to) throws IOException {
        Silence silence = new Silence(servers.get((int) from - 1), to);
        silences.add(silence);
        run(silence.from()
                .inside("ip", "neigh", "replace", peerHost(to), "lladdr", NOBODY, "dev", "peers", "nud", "permanent"));
    }

    /** Drops this share of the packets between the servers, chosen at random. Needs {@code nft}. */
    public void dropPackets(int percent) throws IOException {
        drop(percent == 100 ? "" : "numgen random mod 100 < " + percent);
    }

    /** Drops the SYNs between the servers, so only established connections work. Needs {@code nft}. */
    public void dropNewConnections() throws IOException {
        drop("tcp flags & (syn | ack) == syn");
    }

    /** Drops all packets between the servers, and between them and their clients. Needs {@code nft}. */
    public void dropAllPackets() throws IOException {
        dropping = true;
        droppingAtClients = true;
        nftOnAllServers(dropRule("iifname { peers, clients }"));
        run("nft", dropRule("iifname clients" + number));
    }

    /**
     * Limits what each server can send to each other server. Like a router, each link queues at most 100 ms, so the rest of a backlog waits at its
     * sender and does not delay other connections. Needs {@code tc}.
     */
    public void limitBandwidth(int bytesPerSecond) throws IOException {
        limited = true;
        StringBuilder batch = new StringBuilder("qdisc add dev peers root handle 1: htb\n");
        for (Server to : servers) {
            batch.append("""
                    class add dev peers parent 1: classid 1:%1$d htb rate %2$dbps
                    qdisc add dev peers parent 1:%1$d tbf rate %2$dbps burst 5kb latency 100ms
                    filter add dev peers parent 1: protocol ip u32 match ip dst %3$s flowid 1:%1$d
                    """.formatted(to.sid(), bytesPerSecond, peerHost(to.sid())));
        }
        for (Server from : servers) {
            runWithInput(batch.toString(), from.inside("tc", "-batch", "-"));
        }
    }

    /** The receiver drops, because a drop at the sender would be reported to its TCP. ARP still works. */
    private void drop(String match) throws IOException {
        dropping = true;
        nftOnAllServers(dropRule("iifname peers " + match));
    }

    private String dropRule(String match) {
        return "add table %1$s; add chain %1$s incoming { type filter hook input priority 0; }; add rule %1$s incoming %2$s drop"
                .formatted(table(), match);
    }

    /** The clients of all networks share a namespace, so each network has its own table. */
    private String table() {
        return "ip faults" + number;
    }

    private void nftOnAllServers(String commands) throws IOException {
        for (Server server : servers) {
            run(server.inside("nft", commands));
        }
    }

    @Override
    public void heal() throws IOException {
        if (dropping) {
            nftOnAllServers("flush table " + table());
            dropping = false;
        }
        if (droppingAtClients) {
            run("nft", "flush table " + table());
            droppingAtClients = false;
        }
        if (limited) {
            for (Server server : servers) {
                run(server.inside("tc", "qdisc", "del", "dev", "peers", "root"));
            }
            limited = false;
        }
        for (Silence silence : silences) {
            run(silence.from().inside("ip", "neigh", "del", peerHost(silence.to()), "dev", "peers"));
        }
        silences.clear();
    }

    @Override
    public void close() {
        servers.forEach(server -> server.process().destroyForcibly());
    }

    private static void run(String... command) throws IOException {
        runWithInput("", command);
    }

    private static void runWithInput(String input, String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (var writer = process.outputWriter(StandardCharsets.UTF_8)) {
            writer.write(input);
        }
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.onExit().join().exitValue();
        if (code != 0) {
            throw new IOException(String.join(" ", command) + " ended with code " + code + ": " + said.strip());
        }
    }
}
