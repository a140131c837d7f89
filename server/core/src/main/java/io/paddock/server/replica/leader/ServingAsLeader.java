package io.paddock.server.replica.leader;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.Resumption;
import io.paddock.server.replica.connection.SessionMarker;
import io.paddock.server.replica.connection.SessionOwner;
import io.paddock.server.replica.context.StepTime;
import io.paddock.server.replica.leader.HeldRequests.Kind;
import io.paddock.server.replica.requests.Attachments;
import io.paddock.server.replica.requests.PendingRequest;
import io.paddock.server.replica.requests.PendingRequests;
import io.paddock.server.replica.requests.Serving;
import io.paddock.server.replica.sessions.SessionTable;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.leader.SyncRounds;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.LinkWindow;
import io.paddock.server.zab.wire.ForwardedRequest;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.Revalidation;
import io.paddock.server.zab.wire.Touch;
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

    private final HeldRequests held;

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
        this.held = new HeldRequests(this::mayPropose, leading::linksHaveRoom);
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
        held.release();
        requests.sendWaiting();
    }

    private boolean mayPropose() {
        return leading.accepts() && leading.hasRoom() && !sequencer.isPaused();
    }

    /** While the connections are full, this server's clients get as much of the queue as a learner's smallest window. */
    @Override
    public boolean takesWrites() {
        return held.bytesFrom(SyncRounds.HERE) < LinkWindow.BYTES_MIN || leading.linksHaveRoom();
    }

    private void submitOwn(Kind kind, long sessionId, long bytes, Runnable action) {
        held.submit(new HeldRequests.Request(kind, SyncRounds.HERE, sessionId, bytes, action));
    }

    @Override
    public void openSession(long id, int timeoutMs, ClientConnection connection, boolean mayGoFirst) {
        Kind kind = mayGoFirst ? Kind.NEW_SESSION : Kind.ORDERED;
        submitOwn(kind, id, 1, () -> sequencer.openSession(id, timeoutMs, connection));
    }

    @Override
    public void resumeSession(Resumption resumption) {
        submitOwn(Kind.RECONNECT, resumption.sessionId(), 1, () -> resume(resumption));
    }

    /** Only a leader with a quorum may tell a client that its session has expired. */
    @Override
    public boolean letsReconnectWait(long id) {
        return leading.isNeededForQuorum() && sequencer.sessions().isOpen(id);
    }

    private void resume(Resumption resumption) {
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
        touched(id, heardMs, SessionTable.HERE);
    }

    @Override
    public void onEarlierActivity(long link, long id, long ageMs) {
        touched(id, time.nowMs() - ageMs, link);
    }

    private void touched(long id, long heardMs, long reporter) {
        sequencer.sessions().touch(id, sequencer.clock().fromStepTime(heardMs), reporter);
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
        submitOwn(
                Kind.WRITE,
                request.sessionId(),
                PendingRequest.bytesOf(request),
                () -> propose(request, connection, token));
    }

    private void propose(WriteRequest request, SessionOwner owner, long token) {
        reconnects.onWrite(request.sessionId());
        sequencer.write(request, owner, token);
    }

    @Override
    public void sync(WriteRequest request) {
        long id = request.sessionId();
        submitOwn(Kind.ORDERED, id, 1, () -> leading.onSessionSync(id, SyncRounds.HERE, request.origin(), effects));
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
    public long idleMs() {
        return held.size() == 0 && reconnects.isIdle() ? sequencer.idleMs() : 0;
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
            Touch.readAll(packet.data()).forEach(touch -> touched(touch.sessionId(), time.nowMs(), link));
            return;
        } else if (stopping) {
            return;
        }
        // Read now: whoever sends what is malformed loses this link, not a later one.
        switch (packet.type()) {
            case REVALIDATE -> onRevalidation(link, packet);
            case REQUEST -> onForwarded(link, packet);
            case PROBE -> onProbe(link, packet);
            default -> {}
        }
    }

    private void submit(Kind kind, long link, long sessionId, QuorumPacket packet, Runnable action) {
        long bytes = packet.data() == null ? 1 : packet.data().length;
        held.submit(new HeldRequests.Request(kind, link, sessionId, bytes, action));
    }

    /** A probe that follows no held request measures the bare round trip, so it must not wait for the requests of other servers. */
    private void onProbe(long link, QuorumPacket probe) {
        if (held.bytesFrom(link) == 0) {
            effects.send(link, probe);
        } else {
            submit(Kind.ORDERED, link, 0, probe, () -> effects.send(link, probe));
        }
    }

    private void onRevalidation(long link, QuorumPacket packet) {
        Revalidation.Question question = Revalidation.Question.read(packet.data());
        touched(question.sessionId(), time.nowMs(), link); // The rest may be held.
        boolean anyOrder = packet.zxid() == Revalidation.ACCEPTS_ANY_ORDER;
        submit(anyOrder ? Kind.RECONNECT : Kind.RECONNECT_IN_ORDER, link, question.sessionId(), packet, () -> {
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
                        anyOrder || packet.zxid() == Revalidation.ACCEPTS_EARLY_ANSWER,
                        respond);
            } else {
                reconnects.answerInOrder(link, () -> respond.accept(SessionMarker.NO_TOKEN));
            }
        });
    }

    /** Ignores what no client may ask for. */
    private void onForwarded(long link, QuorumPacket packet) {
        ForwardedRequest request = ForwardedRequest.read(packet.data());
        long id = request.sessionId();
        OpCode type = request.opCode() == ForwardedRequest.KEEPER_MULTI ? OpCode.MULTI : OpCode.of(request.opCode());
        if (type == OpCode.SYNC && packet.zxid() == ForwardedRequest.SESSION_SYNC) {
            submit(Kind.ORDERED, link, id, packet, () -> leading.onSessionSync(id, link, null, effects));
        } else if (type == OpCode.SYNC) {
            submit(Kind.ORDERED, link, id, packet, () -> leading.onSync(link, null, effects));
        } else if (type == OpCode.CREATE_SESSION) {
            int timeoutMs = request.readBody().int32();
            Kind kind = packet.zxid() == ForwardedRequest.MAY_GO_FIRST ? Kind.NEW_SESSION : Kind.ORDERED;
            submit(
                    kind,
                    link,
                    id,
                    packet,
                    () -> sequencer.openSession(id, timeoutMs, new SessionOwner.AtLearner(link)));
        } else if (type != null && (type.kind() == OpCode.Kind.WRITE || isRefusedToClients(type))) {
            // Decoded only when it is proposed: a held multi would take many times its size.
            Runnable write = () -> propose(
                    decode(type, request, packet),
                    new SessionOwner.AtLearner(link),
                    usesMarkers() ? packet.zxid() : SessionMarker.NO_TOKEN);
            submit(Kind.WRITE, link, id, packet, write);
        }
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
