package io.paddock.server.replica.leader;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.Resumption;
import io.paddock.server.replica.connection.SessionMarker;
import io.paddock.server.replica.connection.SessionOwner;
import io.paddock.server.replica.context.StepTime;
import io.paddock.server.replica.requests.Attachments;
import io.paddock.server.replica.requests.PendingRequests;
import io.paddock.server.replica.requests.Serving;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.leader.SyncRounds;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.ForwardedRequest;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.Revalidation;
import io.paddock.server.zab.wire.Touch;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * A leader serves: its own clients, and those of its learners, go through one {@link Sequencer}.
 *
 * <p>Owned by the replica thread.
 */
public final class ServingAsLeader implements Serving {

    private final Leading leading;
    private final Sequencer sequencer;
    private final Attachments attachments;
    private final PendingRequests requests;
    private final Map<Long, Integer> committedSessions;
    private final EnsembleEffects effects;
    private final StepTime time;

    private final Reconnects reconnects;

    /**
     * What came while there was no number to give or no room, and all that came behind it, in its order: a session has to find all that
     * it has asked for before. As much as the servers take from their clients.
     */
    private final ArrayDeque<Runnable> held = new ArrayDeque<>();

    /** The oldest of them is being carried out. */
    private boolean releasing;

    private boolean stopping;

    public ServingAsLeader(
            Leading leading,
            Sequencer sequencer,
            Attachments attachments,
            PendingRequests requests,
            Map<Long, Integer> committedSessions,
            EnsembleEffects effects,
            StepTime time,
            LongSupplier logDelayMs) {
        this.leading = leading;
        this.sequencer = sequencer;
        this.reconnects = new Reconnects(leading, sequencer, time, logDelayMs);
        this.attachments = attachments;
        this.requests = requests;
        this.committedSessions = committedSessions;
        this.effects = effects;
        this.time = time;
    }

    /** The first proposals of this leader: see {@link Sequencer#closeUnknownOwners}. */
    @Override
    public void begin() {
        sequencer.closeUnknownOwners();
    }

    /** The next epoch has begun. It may end while these are numbered. */
    @Override
    public void onNextEpoch() {
        release();
    }

    @Override
    public void afterCommits() {
        reconnects.answerDue();
        release(); // First, because the next portion of a mass expiry may begin another pause.
        if (!stopping) {
            sequencer.afterCommits();
        }
    }

    private void release() {
        while (!held.isEmpty() && mayPropose()) {
            releasing = true;
            held.remove().run();
            releasing = false;
        }
    }

    private boolean mayPropose() {
        return leading.accepts() && leading.hasRoom() && !sequencer.isPaused();
    }

    private boolean holds(Runnable request) {
        return !releasing && (!held.isEmpty() || !mayPropose()) && held.add(request);
    }

    @Override
    public void openSession(long id, int timeoutMs, ClientConnection connection) {
        if (holds(() -> openSession(id, timeoutMs, connection))) {
            return;
        }
        sequencer.openSession(id, timeoutMs, connection);
    }

    @Override
    public void resumeSession(Resumption resumption) {
        if (holds(() -> resumeSession(resumption))) {
            return;
        }
        long id = resumption.sessionId();
        if (!sequencer
                .sessions()
                .resume(id, resumption.timeoutMs(), resumption.attachment().connection(), sessionClockMs())) {
            leading.onSessionRefused(id);
            attachments.refuse(resumption, committedSessions.containsKey(id));
        } else if (usesMarkers()) {
            fence(SyncRounds.HERE, id, resumption.timeoutMs(), true, token -> attachments.grant(resumption, token));
        } else {
            leading.onSessionSync(id, SyncRounds.HERE, resumption, effects);
        }
    }

    private void fence(long link, long id, int timeoutMs, boolean acceptsEarlyAnswer, LongConsumer answer) {
        // A server refuses a session that is not in its tree, such as a local session whose upgrade is uncommitted.
        reconnects.fence(link, id, timeoutMs, acceptsEarlyAnswer && committedSessions.containsKey(id), answer);
    }

    @Override
    public boolean usesMarkers() {
        return leading.leadership() != null;
    }

    @Override
    public void touched(long id, long heardMs) {
        sequencer.sessions().touch(id, sequencer.clock().fromStepTime(heardMs));
    }

    @Override
    public long sessionClockMs() {
        return sequencer.clock().nowMs();
    }

    /** Heartbeats travel in real time. So with a manual clock, the inherited ages would differ from one run of a test to the next. */
    @Override
    public void inheritAges(LongUnaryOperator lastActiveMs) {
        if (!time.isManual()) {
            sequencer.sessions().inherit(lastActiveMs);
        }
    }

    @Override
    public void write(WriteRequest request, ClientConnection connection, long token) {
        if (!holds(() -> write(request, connection, token))) {
            propose(request, connection, token);
        }
    }

    private void propose(WriteRequest request, SessionOwner owner, long token) {
        reconnects.onWrite(request.sessionId());
        sequencer.write(request, owner, token);
    }

    @Override
    public void sync(WriteRequest request) {
        if (holds(() -> sync(request))) {
            return;
        }
        leading.onSessionSync(request.sessionId(), SyncRounds.HERE, request.origin(), effects);
    }

    @Override
    public SortedSet<Long> expiringSessions() {
        return sequencer.expiringSessions();
    }

    @Override
    public void onSessionClosed(long id) {
        sequencer.onClosed(id);
    }

    @Override
    public void onApplied(long zxid) {
        sequencer.onApplied(zxid);
    }

    @Override
    public void onTick() {
        if (!stopping && leading.accepts()) { // Nobody is heard any more then: no session's silence means anything.
            sequencer.onTick();
        }
    }

    @Override
    public void onStopping() {
        stopping = true;
    }

    @Override
    public int shortestSessionTimeoutMs() {
        return sequencer.sessions().shortestTimeoutMs();
    }

    @Override
    public void onSynced(WriteRequest.Origin origin) {
        requests.onSynced(origin);
    }

    @Override
    public void onRequested(long link, QuorumPacket packet) {
        if (packet.type() == PacketType.PING) {
            // A stopping leader still confirms these reports, so its successor must learn of them.
            Touch.readAll(packet.data()).forEach(touch -> touched(touch.sessionId(), time.nowMs()));
            return;
        } else if (stopping) {
            return;
        }
        // Read now: whoever sends what is malformed loses this link, not a later one.
        Runnable request = switch (packet.type()) {
            case REVALIDATE -> revalidation(link, packet);
            case REQUEST -> forwarded(link, packet);
            default -> null;
        };
        if (request != null && !holds(request)) {
            request.run();
        }
    }

    private Runnable revalidation(long link, QuorumPacket packet) {
        Revalidation.Question question = Revalidation.Question.read(packet.data());
        touched(question.sessionId(), time.nowMs()); // The rest may be held.
        return () -> {
            boolean valid = sequencer
                    .sessions()
                    .resume(
                            question.sessionId(),
                            question.timeoutMs(),
                            new SessionOwner.AtLearner(link),
                            sessionClockMs());
            if (!valid) {
                leading.onSessionRefused(question.sessionId());
            }
            byte[] answer = new Revalidation.Answer(question.sessionId(), valid).toBytes();
            LongConsumer respond = zxid -> effects.send(link, QuorumPacket.of(PacketType.REVALIDATE, zxid, answer));
            if (valid && usesMarkers()) {
                fence(
                        link,
                        question.sessionId(),
                        question.timeoutMs(),
                        packet.zxid() == Revalidation.ACCEPTS_EARLY_ANSWER,
                        respond);
            } else {
                reconnects.answerInOrder(link, () -> respond.accept(SessionMarker.NO_TOKEN));
            }
        };
    }

    /** Null for what no client may ask for. */
    private Runnable forwarded(long link, QuorumPacket packet) {
        ForwardedRequest request = ForwardedRequest.read(packet.data());
        OpCode type = request.opCode() == ForwardedRequest.KEEPER_MULTI ? OpCode.MULTI : OpCode.of(request.opCode());
        if (type == OpCode.SYNC && packet.zxid() == ForwardedRequest.SESSION_SYNC) {
            return () -> leading.onSessionSync(request.sessionId(), link, null, effects);
        } else if (type == OpCode.SYNC) {
            return () -> leading.onSync(link, null, effects);
        } else if (type == OpCode.CREATE_SESSION) {
            int timeoutMs = request.readBody().int32();
            return () -> sequencer.openSession(request.sessionId(), timeoutMs, new SessionOwner.AtLearner(link));
        } else if (type != null && (type.kind() == OpCode.Kind.WRITE || isRefusedToClients(type))) {
            // Decoded only when it is proposed: a held multi would take many times its size.
            return () -> propose(
                    decode(type, request, packet),
                    new SessionOwner.AtLearner(link),
                    usesMarkers() ? packet.zxid() : SessionMarker.NO_TOKEN);
        }
        return null;
    }

    /** ZooKeeper's learners forward these and wait for a transaction. It must be an error: no ZooKeeper can read a check outside a multi. */
    private static boolean isRefusedToClients(OpCode type) {
        return type == OpCode.CHECK || type == OpCode.DELETE_CONTAINER;
    }

    private static WriteRequest decode(OpCode type, ForwardedRequest request, QuorumPacket packet) {
        return new WriteRequest(
                null,
                request.sessionId(),
                request.cxid(),
                type,
                isRefusedToClients(type) ? null : body(type, request),
                packet.identities() == null ? List.of() : packet.identities());
    }

    private static ClientRequest body(OpCode type, ForwardedRequest request) {
        try {
            ClientRequest body = ClientRequest.read(type, request.readBody());
            return request.opCode() == OpCode.MULTI.code() && body.usesKeeperExtension() ? null : body;
        } catch (MalformedRecord e) {
            return null; // Becomes an error transaction, which the learner is waiting for.
        }
    }

    @Override
    public int heldRequests() {
        return held.size();
    }

    @Override
    public int waitingSyncs() {
        return leading.waitingSyncs();
    }
}
