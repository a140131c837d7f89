package io.paddock.simulation;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.ConnectResponse;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.TrackedXid;
import io.paddock.common.protocol.WatcherEvent;
import io.paddock.common.protocol.WriteTracking;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.txn.Txn;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A client that an access policy confines to some subtrees, its homes. The checks do not know which operation needs which permission:
 *
 * <ul>
 *   <li>A4: no frame carries the {@link #mark} of a foreign subtree, no event concerns one, and a response does not depend on which foreign path was
 *       asked for.
 *   <li>A5: the session's committed transactions change only its homes.
 *   <li>A6: a request within the homes is not refused.
 * </ul>
 */
final class Tenant implements SimSocket.Client {
    static final List<String> HOMES = List.of("/apps/a", "/apps/ab", "/shared/lent");
    private static final Pattern MARK = Pattern.compile("<<([a-z+]+)>>");

    private record Sent(int xid, ClientRequest body, String kind, Path path) {}

    final List<String> events = new ArrayList<>();
    /** The error code, and the body in hexadecimal digits. */
    String lastResponse;

    private final SimWorld world;
    private final Luck luck;
    private final AuthId identity;
    private final ArrayDeque<Sent> unanswered = new ArrayDeque<>();
    private final Map<String, String> foreignResponses = new HashMap<>();

    /** While a reload spreads, the tenant has at least its certain homes, and at most its possible ones. */
    private Set<String> certain = Set.of();

    private Set<String> possible = Set.of();

    private SimSocket socket;
    private boolean established;
    private long id;
    private byte[] password = new byte[16];
    private long seenZxid;
    private int requests;

    Tenant(SimWorld world, Luck luck, AuthId identity) {
        this.world = world;
        this.luck = luck;
        this.identity = identity;
    }

    /** Every value, and some names, at this path contain this text. */
    static String mark(String path) {
        String home =
                HOMES.stream().filter(each -> contains(each, path)).findFirst().orElse("/operator");
        return "<<" + home.replace('/', '+') + ">>";
    }

    private static boolean contains(String subtree, String path) {
        return subtree.equals("/") || (path + "/").startsWith(subtree + "/");
    }

    private boolean mayOwn(String path) {
        return possible.stream().anyMatch(home -> contains(home, path));
    }

    private boolean isForeign(Path path) {
        return !path.isRoot()
                && !mayOwn(path.toString())
                && possible.stream().noneMatch(home -> contains(path.toString(), home));
    }

    void expect(Set<String> certainHomes, Set<String> possibleHomes) {
        certain = certainHomes;
        possible = possibleHomes;
    }

    boolean isConnected() {
        return socket != null;
    }

    boolean isIdle() {
        return socket == null || (established && unanswered.isEmpty());
    }

    long seenZxid() {
        return seenZxid;
    }

    void connect(SimPeer peer) {
        if (socket != null) {
            socket.closeByClient();
            onDisconnected();
        }
        socket = new SimSocket(world, luck.fork(), peer, this);
        peer.process().clientPort().accept(socket, 0, List.of(identity));
        WireOutput out = new WireOutput();
        WriteTracking.writeAsking(new ConnectRequest(0, seenZxid, 60_000, id, password, true, false), out);
        socket.write(out.toByteArray());
    }

    /** Any client can do this, because a password follows from the session ID. */
    void resumeSessionOf(Tenant owner, SimPeer peer) {
        id = owner.id;
        password = owner.password;
        connect(peer);
    }

    /** Returns the xid. */
    int send(ClientRequest body) {
        return send(body, null, null);
    }

    /** Requests of one kind differ only in their path, and in the mark that follows from it. */
    int send(ClientRequest body, String kind, Path path) {
        int xid = TrackedXid.of(requests++, 0);
        if (socket != null) {
            unanswered.add(new Sent(xid, body, kind, path));
            WireOutput out = new WireOutput().int32(xid).int32(body.op().code());
            body.write(out);
            socket.write(out.toByteArray());
        }
        return xid;
    }

    @Override
    public void onDisconnected() {
        socket = null;
        established = false;
        unanswered.clear();
    }

    @Override
    public void onFrame(byte[] frame) {
        WireInput in = new WireInput(frame);
        if (!established) {
            ConnectResponse response = ConnectResponse.read(in);
            require(!response.isRefusal(), "L6", "loses its session");
            id = response.sessionId();
            password = response.password();
            established = true;
            return;
        }
        MARK.matcher(new String(frame, StandardCharsets.ISO_8859_1))
                .results()
                .forEach(mark -> require(
                        mayOwn(mark.group(1).replace('+', '/')),
                        "A4",
                        "sees " + mark.group() + " while it waits for " + unanswered.peek()));
        ReplyHeader header = ReplyHeader.read(in);
        if (header.xid() == ReplyHeader.NOTIFICATION_XID) {
            WatcherEvent event = WatcherEvent.read(in);
            require(!isForeign(event.path()), "A4", "gets " + event);
            events.add(event.type() + " " + event.path());
        } else if (header.xid() == RequestHeader.SET_WATCHES_XID) {
            require(
                    header.err() == ErrorCode.NO_AUTH.code() && in.remaining() == 0,
                    "C1",
                    "gets a malformed notice of dropped events");
        } else {
            onResponse(header, in.copyOfNext(in.remaining()));
        }
    }

    private void onResponse(ReplyHeader header, byte[] body) {
        Sent request = unanswered.remove();
        OpCode op = request.body.op();
        require(header.xid() == request.xid || op == OpCode.PING, "C1", "gets a response out of order");
        require(header.zxid() >= seenZxid || op == OpCode.AUTH, "C5", "sees the zxid go back");
        seenZxid = Math.max(seenZxid, header.zxid());
        String response = header.err() + " " + HexFormat.of().formatHex(body);
        lastResponse = response;
        if (request.path != null && isForeign(request.path)) {
            require(
                    foreignResponses
                            .computeIfAbsent(request.kind, first -> response)
                            .equals(response),
                    "A4",
                    "learns something from " + request);
        } else if (request.path != null && certain.stream().anyMatch(home -> request.path.startsWith(home + "/"))) {
            ServerReply parts =
                    op == OpCode.MULTI && header.err() == 0 ? ServerReply.read(op, new WireInput(body)) : null;
            require(
                    new Response(0, header.err(), parts).errOfAnyPart() != ErrorCode.NO_AUTH.code(),
                    "A6",
                    "is refused " + request);
        }
    }

    void onCommitted(long sessionId, Txn txn) {
        Path changed = null;
        if (txn instanceof Txn.Create create) {
            changed = create.path();
        } else if (txn instanceof Txn.Delete delete) {
            changed = delete.path();
        } else if (txn instanceof Txn.SetData set) {
            changed = set.path();
        } else if (txn instanceof Txn.SetAcl set) {
            changed = set.path();
        }
        require(
                sessionId != id || sessionId == 0 || changed == null || mayOwn(changed.toString()),
                "A5",
                "changes " + changed);
    }

    private void require(boolean condition, String property, String otherwise) {
        if (!condition) {
            throw new Broken(property, this + " " + otherwise);
        }
    }

    @Override
    public String toString() {
        return "tenant " + identity.scheme() + ":" + identity.id();
    }
}
