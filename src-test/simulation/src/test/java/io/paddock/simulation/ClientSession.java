package io.paddock.simulation;

import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.Zxid;
import io.paddock.common.protocol.Auth;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.ConnectResponse;
import io.paddock.common.protocol.GetWriteResult;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.WatcherEvent;
import io.paddock.common.protocol.WriteTracking;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.simulation.CommittedHistory.Event;
import io.paddock.simulation.CommittedHistory.Write;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The client side of one session. Speaks the client protocol over one {@link SimSocket} at a time, and checks every frame that
 * it receives against the committed history.
 */
final class ClientSession implements SimSocket.Client {

    static final List<AuthId> ANYBODY = List.of(new AuthId("ip", "127.0.0.1"));
    static final List<AuthId> SUPER = List.of(new AuthId("super", ""));

    /**
     * @param write null for a read, a ping or a sync
     * @param caller the identities of the connection when this request was sent
     * @param floor the highest zxid of a write that any client had a response to when this request was sent
     */
    private record Request(
            int xid,
            ClientRequest body,
            Write write,
            Caller caller,
            long sentMs,
            long floor,
            Consumer<Response> callback) {
        @Override
        public String toString() {
            return body.op() + " " + xid;
        }
    }

    private final String name;
    private final SimWorld world;
    private final Luck luck;
    private final int timeoutMs;
    private final List<AuthId> identities;
    private final CommittedHistory history;
    private final WatchChecker watches;
    private final ResponseChecker responses;
    private final SessionTrust trust;
    private final SessionScopeChecker scope;
    private final ArrayDeque<Request> unanswered = new ArrayDeque<>();

    /** In the form {@code user:password}. Each new connection sends them again. */
    private final List<String> credentials = new ArrayList<>();

    private long id;
    private byte[] password = new byte[16];
    private boolean expired;
    private int lastXid;
    private boolean restartsXids;
    /** Whether a write may still commit after a reconnect. The checks identify such a write by its xid, so the xids no longer restart. */
    private boolean hasUnfencedWrites;

    private boolean authenticatesAfterWatches;
    private boolean allowsReadOnly;
    /** A read-only server has shown a state that is not committed. No history can check the rest of this session's responses. */
    private boolean sawUncommitted;
    /** Null unless the client tracks its writes. */
    private TrackedWrites tracked;
    /** The number of requests with an xid of their own, on all connections. It equals the last xid unless the xids restart. */
    private int requests;
    /** The highest zxid of any response or event. */
    private long seenZxid;

    private long ownWriteZxid;

    /** Null while the session has no connection. */
    private SimSocket socket;

    private boolean established;
    /** The identities with which the server checks the next request. */
    private Caller caller;

    /** Null unless the connection is read-only. */
    private ReadOnlyChecker readOnly;
    /** The newest transaction of the server when the client connected. */
    private long serverZxid;

    /** Whether a log has a marker of this session that was proposed after the client connected. */
    private Predicate<GhostNode> hasNewMarker;

    private Write lastWrite;
    /** The {@link #requests} of the earlier connections, until the first response on this connection; otherwise 0. */
    private int requestsBeforeReconnect;

    ClientSession(String name, SimWorld world, Luck luck, int timeoutMs, List<AuthId> identities) {
        this.name = name;
        this.world = world;
        this.luck = luck;
        this.timeoutMs = timeoutMs;
        this.identities = identities;
        this.history = world.workload().committed();
        this.watches = new WatchChecker(this, world.workload());
        this.responses = new ResponseChecker(this, world.workload());
        this.scope = new SessionScopeChecker(this, world, timeoutMs);
        this.trust = new SessionTrust(this, world, timeoutMs);
    }

    SessionTrust trust() {
        return trust;
    }

    int timeoutMs() {
        return timeoutMs;
    }

    /** 0 until a server has opened the session. */
    long id() {
        return id;
    }

    /** Whether the next connection needs a new session. */
    boolean isExpired() {
        return expired || sawUncommitted;
    }

    SessionScopeChecker scope() {
        return scope;
    }

    void allowReadOnly() {
        allowsReadOnly = true;
    }

    boolean isReadOnly() {
        return readOnly != null;
    }

    /** Null while the session has no connection. */
    SimSocket socket() {
        return socket;
    }

    boolean isEstablished() {
        return established;
    }

    /** Each connection starts at xid 1 and waits for its connect response, as those of kazoo and of Paddock's client do. */
    void restartXids() {
        restartsXids = true;
    }

    /** The client asks after each reconnect what became of its writes, as Paddock's client does. */
    TrackedWrites trackWrites() {
        tracked = new TrackedWrites(this, world.workload(), responses);
        return tracked;
    }

    List<TrackedWrites.Fate> fatesOfLostWrites() {
        return tracked.fates();
    }

    /** Authenticates the connection, and every later one, by the digest scheme. */
    void addCredentials(String userAndPassword) {
        credentials.add(userAndPassword);
        if (tracked != null) {
            tracked.ledger().onCredentialsAdded();
        }
        authenticate(userAndPassword);
    }

    /** Some clients restore their watches first on a new connection. */
    void authenticateAfterWatches(boolean whether) {
        authenticatesAfterWatches = whether;
    }

    /** The next connection starts without credentials. The client library never does this, so a client that tracks its writes keeps them. */
    void forgetCredentials() {
        if (tracked == null) {
            credentials.clear();
        }
    }

    int credentialCount() {
        return credentials.size();
    }

    private void authenticate(String userAndPassword) {
        caller = caller.with(userAndPassword);
        send(new Auth(0, "digest", userAndPassword.getBytes(StandardCharsets.UTF_8)));
    }

    Caller caller() {
        return caller;
    }

    /** A client that tracks its writes must track all of them, or a repeated write could follow a later one. */
    boolean mayWrite(ClientRequest body) {
        return tracked == null || GetWriteResult.canTrack(body);
    }

    /** A client that resumes its session need not wait for the connect response. */
    boolean maySend() {
        if (tracked != null) {
            return established && !tracked.ledger().hasLostWrites();
        }
        return restartsXids ? established : socket != null && id != 0;
    }

    int unanswered() {
        return unanswered.size();
    }

    /** Whether the client waits for nothing. */
    boolean isIdle() {
        return socket == null || (established && unanswered.isEmpty());
    }

    /** Opens or resumes the session at one event loop of a running server. */
    void connect(SimPeer peer, int loop) {
        world.trace().line(peer.sid(), () -> this + " connects to event loop " + loop);
        socket = new SimSocket(world, luck.fork(), peer, this);
        caller = new Caller(identities);
        scope.onConnecting(peer);
        hasNewMarker = history.hasMarkerFromNowOn(id);
        serverZxid = ReadOnlyChecker.newestZxidOf(peer);
        peer.process().clientPort().accept(socket, loop, identities);
        WireOutput out = new WireOutput();
        ConnectRequest request = new ConnectRequest(0, seenZxid, timeoutMs, id, password, true, allowsReadOnly);
        if (tracked == null) {
            request.write(out);
        } else {
            tracked.ledger().writeConnectRequest(request, out);
        }
        socket.write(out.toByteArray());
        // The old connection of a local session is not fenced, so its writes can still commit. The checks need their
        // xids.
        requestsBeforeReconnect = scope.wasGlobalAtConnect() ? requests : 0;
        lastXid = restartsXids && scope.wasGlobalAtConnect() && !hasUnfencedWrites ? 0 : lastXid;
        SetWatches setWatches = watches.onReconnect(luck.chance(0.5), caller);
        if (!authenticatesAfterWatches) {
            credentials.forEach(this::authenticate);
        }
        if (setWatches != null) {
            send(setWatches);
        }
        if (authenticatesAfterWatches) {
            credentials.forEach(this::authenticate);
        }
    }

    /** Closes the connection. Requests that were sent may still reach the server. */
    void disconnect() {
        if (socket != null) {
            socket.closeByClient();
            onDisconnected();
        }
    }

    /** Leaves the connection half-open. */
    void abandon() {
        socket.abandon();
        onDisconnected();
    }

    /** Another client with the id and password of this session. Its xids start at 1 again, as kazoo's do on each connection. */
    ClientSession twin(int twinTimeoutMs) {
        ClientSession twin = new ClientSession("twin of " + name, world, luck.fork(), twinTimeoutMs, identities);
        twin.id = id;
        twin.password = password;
        return twin;
    }

    @Override
    public void onDisconnected() {
        world.trace().line(socket.peer().sid(), () -> this + " is disconnected, without responses to " + unanswered);
        if (!established) {
            unanswered.forEach(request -> world.witness().abandonedBeforeHandshake(id, request.xid));
        }
        if (readOnly != null && socket.isClosedByServer() && socket.peer().isUp()) {
            world.workload().reached(RarePath.READ_ONLY_CONNECTION_CLOSED);
        }
        socket = null;
        readOnly = null;
        established = false;
        lastWrite = null;
        unanswered.clear();
        if (tracked != null) {
            tracked.ledger().onDisconnected();
        }
    }

    void send(ClientRequest body) {
        send(body, response -> {});
    }

    /** Returns the write, or null for any other request. */
    Write send(ClientRequest body, Consumer<Response> callback) {
        boolean isTracked = tracked != null && tracked.isOffered() && GetWriteResult.canTrack(body);
        int xid = switch (body.op()) {
            case PING -> RequestHeader.PING_XID;
            case AUTH -> RequestHeader.AUTH_XID;
            case SET_WATCHES2 -> RequestHeader.SET_WATCHES_XID;
            default -> {
                requests++;
                lastXid++;
                yield isTracked ? tracked.ledger().nextXid() : lastXid;
            }
        };
        Write write = null;
        if (body.op().kind() == OpCode.Kind.WRITE) {
            write = history.onSent(
                    id, xid, requests, lastWrite, body, caller, socket.peer().space());
            if (socket.wasOpenedEarly()) {
                write.followsOnly(hasNewMarker);
            }
            if (socket.peer().relaysWritesAsZooKeeper()) {
                hasUnfencedWrites = true;
                world.witness().sentPastUnfencedMaster(id, requests);
            }
            lastWrite = write;
            scope.onSent(body);
        }
        if (isTracked) {
            tracked.onSent(body, write, callback);
        }
        Request request = new Request(
                xid,
                body,
                write,
                caller,
                world.agenda().nowMs(),
                world.workload().highestAnswered(),
                callback);
        unanswered.add(request);
        world.trace().line(socket.peer().sid(), () -> this + " sends " + request + " " + body.path());
        WireOutput out = new WireOutput().int32(xid).int32(body.op().code());
        body.write(out);
        socket.write(out.toByteArray());
        return write;
    }

    @Override
    public void onTaken(SimSocket from) {
        trust.onRequest(from);
    }

    @Override
    public void onSending(SimPeer peer) {
        if (established) {
            trust.onFrame(peer);
        } else {
            trust.onConnectResponse(peer);
        }
    }

    @Override
    public void onFrame(byte[] frame) {
        WireInput in = new WireInput(frame);
        if (!established) {
            onConnectResponse(ConnectResponse.read(in));
            if (established && tracked != null) {
                tracked.onConnected(WriteTracking.readOffer(in));
            } else if (in.remaining() > 0) {
                throw new Broken("C12", this + " gets a longer connect response than it has asked for");
            }
            return;
        }
        ReplyHeader header = ReplyHeader.read(in);
        world.trace().mark(header.zxid() + frame.length);
        history.catchUp();
        if (readOnly != null) {
            readOnly.onZxid(header.zxid());
            if (!history.isCommitted(header.zxid())) {
                sawUncommitted = true;
                world.workload().reached(RarePath.READ_ONLY_UNCOMMITTED);
            }
        } else if (header.zxid() > 0 && header.xid() != RequestHeader.PING_XID && !history.isCommitted(header.zxid())) {
            throw new Broken("S13", this + " sees " + Zxid.toHex(header.zxid()) + ", which is not committed");
        }
        if (header.xid() == ReplyHeader.NOTIFICATION_XID) {
            WatcherEvent event = WatcherEvent.read(in);
            onEvent(new Event(header.zxid(), event.type(), event.path()));
        } else if (header.xid() == WriteTracking.CLOSING_XID && tracked != null) {
            unanswered.stream().filter(each -> each.write != null).forEach(each -> each.write.onReportedNotExecuted());
            tracked.ledger().onDiscarded();
        } else {
            onResponse(header, in);
        }
    }

    private void onConnectResponse(ConnectResponse response) {
        if (response.readOnly()) {
            history.catchUp();
            readOnly = new ReadOnlyChecker(this, world, serverZxid);
            readOnly.onConnectResponse(response, allowsReadOnly);
        }
        if (response.isRefusal()) {
            scope.onRefused();
            expired = true;
            world.workload().expired(id, world.agenda().nowMs());
            disconnect();
            return;
        }
        boolean isNew = id == 0;
        if (isNew) {
            world.workload().add(this, response.sessionId());
        }
        id = response.sessionId();
        scope.onAccepted(isNew, response.readOnly());
        if (isNew || scope.wasGlobalAtConnect()) {
            trust.onAccepted(isNew, response.timeoutMs());
        }
        password = response.password();
        established = true;
    }

    private void onEvent(Event event) {
        world.trace().line(socket.peer().sid(), () -> this + " receives " + event);
        if (sawUncommitted) {
            return;
        }
        watches.onEvent(event, caller);
        if (!watches.awaitsSetWatches() && event.zxid() >= 0) {
            see(event.zxid(), event);
        }
    }

    private void onResponse(ReplyHeader header, WireInput in) {
        long zxid = header.zxid();
        Request request = unanswered.poll();
        world.trace().line(socket.peer().sid(), () -> this + " receives " + header.xid() + " at " + Zxid.toHex(zxid));
        if (request == null || request.xid != header.xid()) {
            throw new Broken(
                    "C1", this + " gets the response to " + header.xid() + ", but its oldest request is " + request);
        }
        OpCode op = request.body.op();
        if (tracked != null) {
            tracked.ledger().onResponse(request.xid, op, zxid);
        }
        Response response = new Response(zxid, header.err(), header.err() == 0 ? ServerReply.read(op, in) : null);
        if (op == OpCode.AUTH) {
            onAuthenticated(request, response);
            return;
        }
        scope.onActive(request.sentMs);
        if (readOnly != null && readOnly.isRefused(op, response)) {
            if (request.write != null) {
                request.write.onRefusedAsReadOnly();
            }
        } else if (request.write != null && response.isRefusalWithoutTxn()) {
            request.write.onRefusedWithoutTxn();
        } else if (!sawUncommitted) {
            check(request, response, in);
        }
        request.callback.accept(response);
    }

    private void check(Request request, Response response, WireInput rest) {
        long zxid = response.zxid();
        boolean closesLocally = request.body instanceof CloseSession && history.txnOf(request.write, zxid) == null;
        if (request.write == null) {
            checkAgainstOwnWrites(request, zxid);
        }
        see(zxid, request);
        if (closesLocally) {
            scope.onClosedLocally();
        } else if (request.write != null) {
            checkAgainstOtherClients(request, zxid);
            responses.checkWrite(request.body, response, history.txnOf(request.write, zxid));
            scope.onWritten(request.body, response);
            ownWriteZxid = zxid;
            world.workload().answered(zxid);
        } else {
            checkAgainstOtherClients(request, zxid);
            responses.checkRead(id, request.caller, request.body, response);
        }
        if (!(request.body instanceof SetWatches)) {
            watches.onResponse(request.body, response, request.caller);
        } else if (watches.onWatchesSet(zxid, rest.remaining() > 0 && rest.int32() == 1, request.caller) > 0) {
            world.workload().reached(RarePath.EVENT_AFTER_RECONNECT);
        }
    }

    private void onAuthenticated(Request request, Response response) {
        if (response.err() != 0 || response.zxid() != 0) {
            throw new Broken("C4", this + " authenticates as " + request.caller + " and gets " + response);
        }
        watches.onAuthenticated(request.caller);
    }

    private void checkAgainstOwnWrites(Request read, long zxid) {
        if (zxid < ownWriteZxid) {
            throw new Broken(
                    "C3",
                    this + ": " + read + " shows " + Zxid.toHex(zxid) + " and misses the session's earlier write at "
                            + Zxid.toHex(ownWriteZxid));
        }
        if (read.body.op() == OpCode.SYNC) {
            return; // It shows no data.
        }
        for (Request later : unanswered) {
            if (later.write != null
                    && later.write.committed() != null
                    && later.write.committed().zxid() <= zxid) {
                throw new Broken(
                        "C3", this + ": " + read + " shows " + Zxid.toHex(zxid) + " and sees the later " + later);
            }
        }
    }

    private void see(long zxid, Object frame) {
        if (zxid < seenZxid) {
            throw new Broken(
                    "C5", this + " saw " + Zxid.toHex(seenZxid) + " and now gets " + Zxid.toHex(zxid) + " in " + frame);
        }
        seenZxid = zxid;
    }

    private void checkAgainstOtherClients(Request request, long zxid) {
        boolean stale = request.write != null
                ? zxid <= request.floor
                : request.body.op() == OpCode.SYNC && zxid < request.floor;
        if (stale) {
            throw new Broken(
                    "S10",
                    this + ": " + request + " gets " + Zxid.toHex(zxid) + ", but " + Zxid.toHex(request.floor)
                            + " had been answered before it was sent");
        }
        if (requestsBeforeReconnect != 0) {
            world.witness().returned(socket.peer(), id, requestsBeforeReconnect, zxid);
            requestsBeforeReconnect = 0;
        }
    }

    /** The server applied that zxid long ago, so its events must have arrived without any further request. */
    void requireEventsUpTo(long zxid) {
        history.catchUp();
        watches.requireAllUpTo(zxid, "C7", "is idle");
    }

    String describeUnanswered() {
        return this + " at " + socket.peer() + " waits for " + (established ? unanswered : "its connect response");
    }

    @Override
    public String toString() {
        return name;
    }
}
