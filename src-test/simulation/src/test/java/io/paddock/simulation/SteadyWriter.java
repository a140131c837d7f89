package io.paddock.simulation;

import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Delete;
import java.util.List;

/**
 * A client that creates and deletes one persistent znode again and again, and reconnects if it must. It knows nothing of disks or leaders: no create may
 * be refused, and its session must not expire (Q9).
 */
final class SteadyWriter {

    private static final Path PATH = Path.of("/steady");
    private static final long INTERVAL_MS = 20;
    private static final int TIMEOUT_MS = 8_000;

    private final Simulation simulation;
    private final Luck luck;
    private final ClientSession session;
    private boolean stopped;
    private long completed;
    /** A server with a full disk that cannot transfer its leadership, or null. */
    private SimPeer stuck;

    private boolean stuckHasLed;

    /** Starts at that server. */
    SteadyWriter(Simulation simulation, Luck luck, SimPeer server) {
        this.simulation = simulation;
        this.luck = luck;
        this.session = new ClientSession(
                "the steady writer", simulation.world(), luck.fork(), TIMEOUT_MS, ClientSession.ANYBODY);
        session.connect(server, 0);
        simulation.awaitResponses(List.of(session));
        next();
    }

    /** Accepts refusals for space once that server leads. The session must still survive, and each create still needs a response. */
    void allowRefusalsBy(SimPeer server) {
        stuck = server;
    }

    private void next() {
        stuckHasLed |= stuck != null && stuck.leads();
        if (stopped) {
            return;
        } else if (session.isExpired()) {
            throw new Broken("Q9", "the session of a client that writes steadily expires");
        } else if (session.socket() == null) {
            List<SimPeer> serving =
                    simulation.peers().values().stream().filter(SimPeer::serves).toList();
            if (!serving.isEmpty()) {
                session.connect(serving.get(luck.below(serving.size())), 0);
            }
        } else if (session.isEstablished() && session.unanswered() < 8) {
            session.send(ClientStage.createRequest(PATH), this::onCreateResponse);
            session.send(new Delete(PATH, -1));
        }
        simulation.agenda().after(INTERVAL_MS, this::next);
    }

    private void onCreateResponse(Response response) {
        if (response.err() == 0 || (stuckHasLed && response.err() == ErrorCode.QUOTA_EXCEEDED.code())) {
            completed++;
        } else if (response.err() != ErrorCode.NODE_EXISTS.code()) { // A reconnect may have lost the delete.
            throw new Broken("Q9", "a create fails with " + response.err() + " although a quorum has disk space");
        }
    }

    /** Writes for that long, and then until a further create succeeds or gets an allowed refusal. */
    void finishAfter(long ms) {
        simulation.run(ms);
        long before = completed;
        if (!simulation.runUntil(TIMEOUT_MS, () -> completed > before)) {
            throw new Broken("Q9", "no create succeeds although a quorum has disk space");
        }
        stopped = true;
        simulation.awaitResponses(List.of(session));
        session.disconnect();
    }
}
