package io.paddock.simulation;

import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.SetData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Lets writers saturate slow connections between the servers of a running ensemble, and checks L14: a slow link slows the writers and nobody
 * else. The limits depend on the time that the link needs for one write, and not on the writers' backlog.
 *
 * <ul>
 *   <li>An idle client of each server gets the responses to its pings at once, and keeps its connection.
 *   <li>There is no election.
 *   <li>A dead client's session expires in time.
 *   <li>A client can open a session and reconnect at each server.
 *   <li>Each writer makes progress, and together they use the link.
 * </ul>
 */
final class BusyLinks {
    /**
     * What holds for the whole run.
     *
     * @param delayMs one way between two servers
     * @param writersAt a server for each writer
     * @param inFlight the writes that each writer keeps in flight
     */
    record Conditions(long bytesPerSecond, long delayMs, List<Long> writersAt, int writeBytes, int inFlight) {

        /** The backlog is about 5 s. The links are very slow, because a run takes as long as its bytes. */
        static Conditions draw(Luck luck, int servers) {
            long bytesPerSecond = luck.between(150_000, 400_000);
            int writeBytes = (int) (bytesPerSecond * luck.between(20, 200) / 1_000);
            List<Long> writersAt = new ArrayList<>();
            for (long left = luck.between(1, 4); left > 0; left--) {
                writersAt.add(luck.between(1, servers));
            }
            int inFlight = (int) (5 * bytesPerSecond / writeBytes / writersAt.size());
            return new Conditions(
                    bytesPerSecond, luck.chance(0.5) ? 0 : luck.between(1, 25), writersAt, writeBytes, inFlight);
        }
    }

    private static final int IDLE_TIMEOUT_MS = 6_000;
    private static final int DEAD_TIMEOUT_MS = 4_000;
    private static final int WRITER_TIMEOUT_MS = 40_000;

    /** The promise of the manual: a queue holds 100 ms or 32 KiB, and one write. */
    private static final long QUEUE_MS = 100;

    private static final long QUEUE_BYTES = 32 << 10;

    private final Simulation simulation;
    private final SimWorld world;
    private final List<SimPeer> servers;
    private final Conditions conditions;
    private final Luck luck;

    private final List<ClientSession> idle = new ArrayList<>();
    private final List<ClientSession> writers = new ArrayList<>();
    private final long[] writes;
    private long leaders;
    private boolean writing = true;
    private boolean checking = true;

    /** The servers must have client ports, and those that are up must serve. */
    BusyLinks(Simulation simulation, Conditions conditions, Luck luck) {
        this.simulation = simulation;
        this.world = simulation.world();
        this.servers =
                simulation.peers().values().stream().filter(SimPeer::isUp).toList();
        this.conditions = conditions;
        this.luck = luck;
        this.writes = new long[conditions.writersAt().size()];
    }

    /** Slows all links. The caller may then give single links another bandwidth. */
    BusyLinks limitLinks() {
        world.trace().line(0, conditions::toString);
        world.network().lengthen(conditions.delayMs());
        servers.forEach(server -> world.network().limitLinksOf(server.sid(), conditions.bytesPerSecond()));
        return this;
    }

    /** Runs the writers and all checks. The writers continue afterwards. */
    void run() {
        servers.forEach(server -> idle.add(connect(server, IDLE_TIMEOUT_MS)));
        idle.forEach(client -> world.agenda().after(luck.between(0, IDLE_TIMEOUT_MS / 3), () -> ping(client)));
        ClientSession dead = connect(anyServer(), DEAD_TIMEOUT_MS);
        dead.disconnect();
        long diedMs = nowMs();
        startWriters();
        long expiryMs = DEAD_TIMEOUT_MS + world.zabOptions().tickMs() + commitMs();
        long startMs = nowMs();
        world.agenda()
                .at(
                        diedMs + expiryMs,
                        () -> require(
                                servers.stream()
                                        .noneMatch(server ->
                                                server.tree().sessions().containsKey(dead.id())),
                                "a dead session of " + DEAD_TIMEOUT_MS + " ms remains after " + expiryMs + " ms"));
        while (nowMs() <= diedMs + expiryMs) {
            pass(luck.between(200, 1_000));
            ClientSession visitor = connect(anyServer(), WRITER_TIMEOUT_MS);
            visitor.disconnect();
            connect(visitor, anyServer());
            visitor.disconnect();
        }
        for (int writer = 0; writer < writes.length; writer++) {
            require(writes[writer] > 0, "writer " + writer + " gets no response");
        }
        long capacityBytes = conditions.bytesPerSecond() * (nowMs() - startMs) / 1_000;
        // A follower's long write and its proposal take turns.
        require(
                writtenBytes() >= capacityBytes / 3,
                "only " + writtenBytes() + " of " + capacityBytes + " bytes are written");
        checking = false;
        idle.forEach(ClientSession::disconnect);
    }

    void startWriters() {
        leaders = world.witness().establishedCount();
        conditions.writersAt().forEach(sid -> writers.add(connect(simulation.peer(sid), WRITER_TIMEOUT_MS)));
        writers.get(0).send(ClientStage.createRequest(ClientStage.A));
        simulation.awaitResponses(writers);
        for (int writer = 0; writer < writes.length; writer++) {
            for (int i = 0; i < conditions.inFlight(); i++) {
                write(writer);
            }
        }
    }

    private void write(int writer) {
        writers.get(writer).send(new SetData(ClientStage.A, new byte[conditions.writeBytes()], -1), response -> {
            writes[writer]++;
            if (writing) {
                write(writer);
            }
        });
    }

    void stopWriters() {
        writing = false;
        writers.forEach(ClientSession::disconnect);
    }

    long writes() {
        return Arrays.stream(writes).sum();
    }

    private long writtenBytes() {
        return writes() * conditions.writeBytes();
    }

    private void ping(ClientSession client) {
        if (checking) {
            require(client.isEstablished(), client + " is disconnected");
            AtomicBoolean responded = new AtomicBoolean();
            client.send(new Ping(), response -> responded.set(true));
            world.agenda()
                    .after(
                            mutedMs(),
                            () -> require(responded.get() || !checking, client + " is muted for " + mutedMs() + " ms"));
            world.agenda().after(IDLE_TIMEOUT_MS / 3, () -> ping(client));
        }
    }

    /** A random run can delay the ping's packet and the event loop. */
    private long mutedMs() {
        return world.workload().isDisturbed() ? 700 : 50;
    }

    /** The longest wait in one queue, and the way. */
    private long queueMs() {
        long bytesPerSecond = conditions.bytesPerSecond();
        return Math.max(QUEUE_MS, 1_000 * QUEUE_BYTES / bytesPerSecond)
                + 1_000L * conditions.writeBytes() / bytesPerSecond
                + world.network().roundTripMsMax();
    }

    /** A request passes four queues: itself, its proposal, the ACK and the COMMIT. */
    private long commitMs() {
        return 4 * queueMs();
    }

    private SimPeer anyServer() {
        return servers.get(luck.below(servers.size()));
    }

    private ClientSession connect(SimPeer server, int timeoutMs) {
        ClientSession client = new ClientSession(
                "client of " + timeoutMs + " ms at " + server, world, luck.fork(), timeoutMs, ClientSession.ANYBODY);
        connect(client, server);
        return client;
    }

    private void connect(ClientSession client, SimPeer server) {
        client.connect(server, 0);
        // The limit is for the links between servers. A random run can also delay the client's own packet.
        long limitMs = client.socket().lastArrivalMs() - nowMs() + commitMs();
        simulation.expect("L14", limitMs, client::isEstablished, client + " gets no session under " + conditions);
    }

    private void pass(long ms) {
        simulation.run(ms);
        require(world.witness().establishedCount() == leaders, "there was an election");
    }

    private void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new Broken("L14", otherwise + " under " + conditions);
        }
    }

    private long nowMs() {
        return world.agenda().nowMs();
    }
}
