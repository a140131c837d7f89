package io.paddock.server.replica.requests;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Sync;
import io.paddock.server.replica.connection.Attachment;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.CloseReason;
import io.paddock.server.replica.connection.Resumption;
import io.paddock.server.replica.connection.SessionMarker;
import io.paddock.server.replica.connection.SessionOwner;
import io.paddock.server.replica.context.StepTime;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.Following;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.ObserverMaster;
import io.paddock.server.zab.ages.ActivityTimes;
import io.paddock.server.zab.ages.AgeMessage;
import io.paddock.server.zab.learner.ActiveSessions;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.ForwardedRequest;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.Revalidation;
import io.paddock.server.zab.wire.Touch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A follower or an observer serves: what changes something is passed on to the leader of its link. An observer master passes
 * on what its observers ask for, too.
 *
 * <p>Owned by the replica thread.
 */
public final class ServingAsLearner implements Serving {

    private final RequestForwarder forwarded;
    private final ForwardingWindow window;
    private final boolean leaderIsOurs;
    private final boolean usesMarkers;
    private final boolean leaderTakesProbes;
    private final boolean leaderTakesEarlierActivity;

    private final boolean acceptsExtensions;
    private final boolean checksCzxid;
    private final Map<Long, Integer> sessions;
    private final ActiveSessions heard;

    /** Null at an observer, which nobody asks. */
    private final ObserverMaster observers;

    private final Attachments attachments;
    private final PendingRequests requests;
    private final EnsembleEffects effects;
    private final StepTime time;
    /**
     * By which connection or observer clients came back to their sessions. The leader knows only the server that a session is at: what an
     * older connection of it still brings must not get there behind the return.
     */
    private final Map<Long, SessionOwner> owners = new HashMap<>();

    /** @param sessions a view of those in the tree, with their timeouts in ms. That tree stays the peer's while it serves */
    public ServingAsLearner(
            InSync role,
            Map<Long, Integer> sessions,
            Attachments attachments,
            PendingRequests requests,
            EnsembleEffects effects,
            ZabOptions options,
            StepTime time) {
        this.window = new ForwardingWindow(role, options, time, effects);
        this.forwarded = new RequestForwarder(role.link());
        this.leaderIsOurs = role.leaderIsOurs();
        this.usesMarkers = role.leadership() != null;
        this.leaderTakesProbes = role.leaderTakesProbes();
        this.leaderTakesEarlierActivity = role.leaderTakesEarlierActivity();

        this.acceptsExtensions = role.leaderAcceptsExtensions();
        this.checksCzxid = role.leaderChecksCzxid();
        this.sessions = sessions;
        this.heard = role.heard();
        this.observers = role instanceof Following following ? following.observers() : null;
        this.attachments = attachments;
        this.requests = requests;
        this.effects = effects;
        this.time = time;
    }

    @Override
    public void openSession(long id, int timeoutMs, ClientConnection connection, boolean mayGoFirst) {
        send(forwarded.open(id, timeoutMs, mayGoFirst));
    }

    @Override
    public void resumeSession(Resumption resumption) {
        long id = resumption.sessionId();
        owners.put(id, resumption.attachment().connection());
        heard.resumed(id, resumption.timeoutMs(), sessions.get(id));
        send(forwarded.resume(resumption, usesMarkers, leaderTakesProbes));
        if (!usesMarkers) {
            // Such a leader answers at once. The sync waits for the session's earlier writes.
            sync(new WriteRequest(resumption, id, 0, OpCode.SYNC, new Sync(Path.ROOT), List.of()));
        }
    }

    @Override
    public void touched(long id, long heardMs) {
        Attachment attachment = attachments.of(id);
        report(id, attachment == null ? 0 : attachment.timeoutMs());
    }

    /** The message precedes the next response to a PING, so the confirmation of that response covers it. */
    @Override
    public void touchedEarlier(ActivityTimes times) {
        if (!leaderTakesEarlierActivity) {
            Serving.super.touchedEarlier(times);
        } else if (times.size() > 0) {
            new AgeMessage(AgeMessage.Kind.EARLIER_ACTIVITY, time.nowMs(), times)
                    .toPackets()
                    .forEach(this::send);
        }
    }

    /** A local session is not in the tree until its upgrade commits, but the leader can expire it before that. */
    private void report(long id, int connectionTimeoutMs) {
        heard.heard(id, sessions.getOrDefault(id, connectionTimeoutMs > 0 ? connectionTimeoutMs : null));
    }

    @Override
    public boolean usesMarkers() {
        return usesMarkers;
    }

    @Override
    public boolean acceptsExtensions() {
        return acceptsExtensions;
    }

    @Override
    public boolean checksCzxid() {
        return checksCzxid;
    }

    @Override
    public void write(WriteRequest request, ClientConnection connection, long token) {
        window.send(forwarded.packet(request, token));
    }

    @Override
    public boolean takesWrites() {
        return window.hasRoom();
    }

    @Override
    public void onTick() {
        window.onTick();
    }

    @Override
    public long idleMs() {
        return window.idleMs();
    }

    @Override
    public void sync(WriteRequest request) {
        send(forwarded.sync(request, leaderIsOurs));
    }

    @Override
    public void syncAll(WriteRequest.Origin origin) {
        send(forwarded.sync(new WriteRequest(origin, 0, 0, OpCode.SYNC, new Sync(Path.ROOT), List.of()), false));
    }

    private boolean mayWrite(long sessionId, SessionOwner asking) {
        SessionOwner owner = owners.get(sessionId);
        return owner == null || owner.equals(asking);
    }

    @Override
    public void onSessionClosed(long id) {
        heard.closed(id);
        owners.remove(id);
    }

    @Override
    public int pendingRevalidations() {
        return forwarded.resumptions();
    }

    @Override
    public int waitingSyncs() {
        return forwarded.waitingSyncs();
    }

    private void send(QuorumPacket packet) {
        effects.send(forwarded.link(), packet);
    }

    @Override
    public void onRequested(long link, QuorumPacket packet) {
        switch (packet.type()) {
            case PING -> Touch.readAll(packet.data()).forEach(touch -> report(touch.sessionId(), touch.timeoutMs()));
            case REVALIDATE -> relayRevalidation(link, packet);
            default -> relayRequest(link, packet);
        }
    }

    private void relayRevalidation(long link, QuorumPacket packet) {
        Revalidation.Question question = Revalidation.Question.read(packet.data());
        long id = question.sessionId();
        heard.resumed(id, question.timeoutMs(), sessions.get(id));
        SessionOwner observer = new SessionOwner.AtLearner(link);
        owners.put(id, observer);
        attachments.close(attachments.of(id), CloseReason.SESSION_MOVED);
        forwarded.relayedRevalidation(new RequestForwarder.OfObserver(link, id));
        send(packet);
    }

    private void relayRequest(long link, QuorumPacket packet) {
        ForwardedRequest request = ForwardedRequest.read(packet.data());
        OpCode type = OpCode.of(request.opCode());
        if (type == OpCode.SYNC) {
            forwarded.relayedSync(new RequestForwarder.OfObserver(link, request.sessionId()));
        } else if (type == OpCode.CREATE_SESSION) {
            // Read here: one that is malformed must cost the observer its link, not this follower.
            request.readBody().int32();
        } else if (type != OpCode.CLOSE_SESSION
                && packet.zxid() == SessionMarker.NO_TOKEN
                && !mayWrite(request.sessionId(), new SessionOwner.AtLearner(link))
                && observers.tryGiveBack(link, packet, effects)) {
            return;
        }
        send(packet);
    }

    @Override
    public void onAnswered(QuorumPacket packet) {
        switch (packet.type()) {
            case SYNC -> onSyncAnswered(packet);
            case REVALIDATE -> onRevalidated(packet);
            case PROBE -> {
                window.onProbeReturned(packet);
                requests.sendWaiting();
            }
            default -> requests.onReturned(ForwardedRequest.read(packet.data()));
        }
    }

    private void onSyncAnswered(QuorumPacket packet) {
        WriteRequest.Origin origin = forwarded.synced();
        if (origin instanceof RequestForwarder.OfObserver asker) {
            observers.answer(asker.link(), packet, effects);
        } else {
            requests.onSynced(origin);
        }
    }

    private void onRevalidated(QuorumPacket packet) {
        Revalidation.Answer answer = Revalidation.Answer.read(packet.data());
        if (!answer.valid()) {
            onSessionClosed(answer.sessionId());
        }
        WriteRequest.Origin origin = forwarded.revalidated(answer);
        if (origin instanceof RequestForwarder.OfObserver asker) {
            observers.answer(asker.link(), packet, effects);
        } else if (origin instanceof Resumption resumption && !answer.valid()) {
            attachments.refuse(resumption, sessions.containsKey(answer.sessionId()));
        } else if (origin instanceof Resumption resumption && usesMarkers) {
            attachments.grant(resumption, packet.zxid()); // The zxid of the marker.
        }
    }
}
