package io.paddock.simulation;

import io.paddock.common.Path;
import io.paddock.common.protocol.Exists;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;

/**
 * A client that reads at a steady pace on one connection, and checks that its server does not mute or close that connection without need (C13). It never
 * writes, so neither a disk nor another session is a reason to keep it waiting.
 */
final class SteadyReader {

    static final long INTERVAL_MS = 250;

    /** More than twice what a delayed packet and a late event loop take. */
    private static final long RESPONSE_MS_MAX = 1_000;

    private static final Exists READ = new Exists(Path.of("/q"), false);

    private final SimWorld world;
    private final ClientSession session;
    private final SimSocket socket;
    private final BooleanSupplier deservesService;
    /** When each unanswered read was sent. */
    private final ArrayDeque<Long> sentMs = new ArrayDeque<>();

    private long checkedFromMs;
    private boolean stopped;

    /**
     * Creates a reader for the session's present connection.
     *
     * @param deservesService asked once per interval: whether the server has had no excuse since the last call
     */
    SteadyReader(SimWorld world, ClientSession session, BooleanSupplier deservesService) {
        this.world = world;
        this.session = session;
        this.socket = session.socket();
        this.deservesService = deservesService;
    }

    void start() {
        next();
    }

    /** The session timeout of a reader. A third of it is enough for several heartbeats to pass between all servers. */
    static int timeoutMs(SimWorld world) {
        return (int) (3_000 + 15 * world.zabOptions().pingMs());
    }

    /** Disconnects, and leaves the session to expire. */
    void stop() {
        stopped = true;
        session.disconnect();
    }

    boolean isStopped() {
        return stopped;
    }

    private void next() {
        if (stopped) {
            return;
        }
        long nowMs = world.agenda().nowMs();
        if (!deservesService.getAsBoolean() || session.id() == 0) {
            checkedFromMs = nowMs + INTERVAL_MS + timeoutMs(world) / 3;
        } else if (nowMs >= checkedFromMs) {
            check(nowMs);
        }
        if (socket.isClosedByServer() || session.socket() == null) {
            stop();
            return;
        }
        if (session.isEstablished()) {
            sentMs.add(nowMs);
            session.send(READ, response -> sentMs.remove());
        }
        world.agenda().after(INTERVAL_MS, this::next);
    }

    private void check(long nowMs) {
        if (socket.isClosedByServer()) {
            throw new Broken("C13", socket + " is disconnected without need");
        }
        // As in ZooKeeper, the request throttle makes reads wait for the writes of other clients.
        boolean waits = !sentMs.isEmpty() && world.workload().budgets().throttle() == 0;
        if (waits && nowMs - Math.max(sentMs.peek(), checkedFromMs) >= RESPONSE_MS_MAX) {
            throw new Broken("C13", socket + " has waited " + (nowMs - sentMs.peek()) + " ms for a read without need");
        }
    }
}
