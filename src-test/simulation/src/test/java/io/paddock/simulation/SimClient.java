package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.RemoveWatches;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.Sync;
import io.paddock.common.protocol.WatchType;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.testsupport.history.Call;
import io.paddock.testsupport.history.History;
import io.paddock.testsupport.history.Operation;
import io.paddock.testsupport.history.Result;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * A client that sends random pipelines of requests, moves between servers, and sometimes reads slowly or not at all. Its {@link
 * ClientSession} checks the responses. The client records its operations for the linearizability check.
 */
final class SimClient {

    static final int VALUE_BYTES_MAX = 70 << 10;

    private static final String[] ZNODES = {"/r0", "/r1", "/r2", "/lock", "/m0", "/m1"};
    private static final String[] WATCHED = {"/r0", "/r1", "/r2", "/lock", "/m0", "/m1", "/q", "/e0", "/"};
    private static final int PIPELINE_MAX = 16;
    private static final int FILLERS = 24;
    private static final int CONTAINER = 4;

    private final int number;
    private final SimWorld world;
    private final History history;
    private final Luck luck;
    private final int timeoutMs;
    private final double largeValueChance;
    private final boolean readsBadly;
    private final boolean restartsXids;
    private final boolean tracksWrites;
    /** Null if the client sends only ZooKeeper's operations. */
    private final ExtensionRequests extensions;
    /** Null if the client uses only open ACLs. */
    private final AclRequests acls;

    private final boolean allowsReadOnly;
    /** The versions that this client read last, for compare-and-set. */
    private final TreeMap<String, Integer> versions = new TreeMap<>();

    private ClientSession session;
    /** Whether the history knows that this session can end. */
    private boolean sessionRecorded;

    private boolean closingSession;
    private boolean stopped;
    private boolean fillsTree;
    private double sendChance = 1;
    /** When the session sent the newest write that has a transaction and a response. */
    private long loggedWriteMs;

    /** During faults, the client does not reconnect before this time. */
    private long awayUntilMs;

    private long answers;
    private int values;

    SimClient(int number, SimWorld world, Luck luck, double largeValueChance) {
        this.number = number;
        this.world = world;
        this.history = world.workload().history();
        this.luck = luck;
        this.largeValueChance = largeValueChance;
        this.timeoutMs = (int) luck.between(Math.max(800, world.sessionTimeoutMsMin()), 8_000);
        this.readsBadly = luck.chance(0.4);
        this.restartsXids = luck.chance(0.5);
        this.tracksWrites = luck.chance(0.4);
        if (tracksWrites && luck.chance(0.3)) { // Room for 3 to 10 results of a session.
            world.workload()
                    .peers()
                    .values()
                    .forEach(peer -> peer.storage().limitWriteResults(luck.between(6_400, 20_000)));
        }
        this.extensions = luck.chance(0.6) ? new ExtensionRequests(luck.fork()) : null;
        this.acls = luck.chance(0.6) ? new AclRequests(luck.fork(), world.workload()) : null;
        this.allowsReadOnly = luck.chance(0.6);
        newSession();
    }

    private void newSession() {
        session = new ClientSession(
                "client " + number,
                world,
                luck.fork(),
                timeoutMs,
                acls == null ? ClientSession.ANYBODY : acls.identities());
        if (allowsReadOnly) {
            session.allowReadOnly();
        }
        if (restartsXids) {
            session.restartXids();
        }
        if (tracksWrites) {
            session.trackWrites();
        }
        sessionRecorded = false;
        closingSession = false;
        loggedWriteMs = Long.MIN_VALUE;
    }

    ClientSession session() {
        return session;
    }

    void start() {
        world.agenda().after(luck.between(0, 500), this::next);
        world.agenda().after(timeoutMs / 4, this::ping);
    }

    /** Half of the writes create, resize and delete znodes of all kinds, so that the tree reaches its limits. */
    void fillTree() {
        fillsTree = true;
    }

    /** Sends only this share of its usual pipelines. */
    void sendWithChance(double chance) {
        sendChance = chance;
    }

    /** Sends nothing more, but keeps its connection. */
    void stop() {
        stopped = true;
    }

    void readNormally() {
        if (session.socket() != null) {
            session.socket().readSlowly(false);
            session.socket().stopReading(0);
        }
    }

    /** Responses to writes and syncs. */
    long answers() {
        return answers;
    }

    private void ping() {
        if (stopped) {
            return;
        }
        if (session.maySend() && !closingSession) {
            session.send(new Ping());
        }
        world.agenda().after(timeoutMs / 4, this::ping);
    }

    private void next() {
        if (stopped) {
            return;
        }
        if (session.socket() == null) {
            connect();
        } else if (luck.chance(0.02)) {
            misbehave();
        } else if (session.maySend()
                && !closingSession
                && session.unanswered() < 3
                && (sendChance == 1 || luck.chance(sendChance))) {
            sendPipeline();
        }
        world.agenda().after(luck.between(5, 200), this::next);
    }

    private void connect() {
        if (now() < awayUntilMs && world.workload().isDisturbed()) {
            return;
        }
        if (session.isExpired() || closingSession) {
            newSession();
        }
        SimPeer peer = chooseServer();
        if (peer == null) {
            return;
        }
        if (allowsReadOnly && isReadOnly(peer) && luck.chance(0.3)) {
            newSession(); // A global session cannot continue there.
        }
        if (acls != null) {
            acls.beforeConnect(session);
        }
        session.connect(peer, luck.below(world.workload().budgets().loops()));
        if (session.maySend() && luck.chance(0.3)) {
            sendPipeline();
        }
    }

    /** Returns null if no server suits. A local session usually returns to its own server, where it can continue. */
    private SimPeer chooseServer() {
        boolean anyServer = world.workload().isDisturbed() && luck.chance(0.1);
        List<SimPeer> peers = world.workload().peers().values().stream()
                .filter(anyServer ? SimPeer::isUp : peer -> peer.serves() || (allowsReadOnly && isReadOnly(peer)))
                .toList();
        if (!session.scope().isGlobal() && peers.stream().anyMatch(session.scope()::isHome) && luck.chance(0.8)) {
            peers = peers.stream().filter(session.scope()::isHome).toList();
        }
        return peers.isEmpty() ? null : peers.get(luck.below(peers.size()));
    }

    private static boolean isReadOnly(SimPeer peer) {
        return peer.isUp() && peer.process().clientPort().periods().isReadOnly();
    }

    /** A client gives up a connection only here, and only during faults: a timeout would hide a request without a response. */
    private void misbehave() {
        if (!world.workload().isDisturbed()) {
            return;
        }
        if (readsBadly && luck.chance(0.6)) {
            session.socket().readSlowly(luck.chance(0.5));
            session.socket().stopReading(luck.between(0, 1_500));
            return;
        }
        if (session.isEstablished() && luck.chance(0.3)) {
            session.socket().stall(luck.between(0, 6_000));
        }
        if (session.maySend() && !closingSession && luck.chance(0.5)) {
            sendPipeline();
        }
        session.disconnect();
        if (luck.chance(0.15)) {
            awayUntilMs = now() + luck.between(0, timeoutMs * 3L / 2); // It misses events, or loses its session.
        } else if (luck.chance(0.7)) {
            connect(); // At once, as client libraries do: the last requests may still be in flight.
        }
    }

    private void sendPipeline() {
        if (!sessionRecorded) {
            sessionRecorded = true;
            history.invoke(session.id(), new Call.EndSession(), now());
        }
        if (luck.chance(0.002)) { // More than the read quota.
            for (int i = 0; i < 300; i++) {
                session.send(new Exists(Path.of("/q"), false));
            }
        }
        int requests = luck.chance(0.15) ? (int) luck.between(2, PIPELINE_MAX) : 1;
        for (int i = 0; i < requests; i++) {
            if (acls != null && luck.chance(0.4)) {
                acls.send(session, !fillsTree);
            } else if (extensions != null && luck.chance(0.35)) {
                sendExtension();
            } else if (luck.chance(0.5)) {
                sendWrite();
            } else {
                sendRead();
            }
        }
        if (luck.chance(0.005)) {
            closingSession = true;
            write(new CloseSession(), new Call.EndSession());
            if (luck.chance(0.5)) {
                session.disconnect();
            }
        }
    }

    /** The check of refusals for space knows only ZooKeeper's writes. */
    private void sendExtension() {
        if (!fillsTree && luck.chance(0.6)) {
            extensions.sendWrite(session);
        } else {
            extensions.sendRead(session);
        }
    }

    private void sendFillingWrite() {
        int index = luck.below(FILLERS);
        String path = "/f" + index;
        String value = value();
        byte[] text = bytes(value, 0);
        byte[] data = Arrays.copyOf(text, text.length + luck.below(luck.chance(0.5) ? 50 : 3_000));
        List<Acl> acl =
                luck.chance(0.7) ? Acl.OPEN : List.of(Acl.OPEN.get(0), new Acl(Acl.READ, new AuthId("digest", value)));
        int flags = new int[] {0, 1, 1, CONTAINER}[luck.below(4)];
        Create create = new Create(
                flags == CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE, Path.of(path), data, acl, flags, 0);
        Call.Create created = new Call.Create(path, value, flags == 1, false);
        switch (luck.below(10)) {
            case 0, 1 -> delete(path);
            case 2, 3 -> write(new SetData(Path.of(path), data, -1), new Call.SetData(path, value, -1));
            case 4 -> session.send(new SetAcl(Path.of(path), acl, -1));
            case 5 -> {
                String other = "/f" + (index ^ 1); // Pairs keep the search for a linearization small.
                write(
                        new Multi(List.of(create, new Delete(Path.of(other), -1))),
                        new Call.Multi(List.of(created, new Call.Delete(other, -1))));
            }
            default -> write(create, created);
        }
    }

    private void sendWrite() {
        if (fillsTree && luck.chance(0.5)) {
            sendFillingWrite();
            return;
        }
        switch (luck.below(12)) {
            case 0 -> create(register(), 0);
            case 1 -> create("/e" + number, 1);
            case 2 -> create("/q/s", luck.chance(0.5) ? 2 : 3);
            case 3 -> create("/q", 0);
            case 4 -> delete("/e" + number);
            case 5 -> multi();
            case 6 -> create("/lock", 1);
            case 7 -> {
                String path = register();
                setData(path, versions.getOrDefault(path, 0));
            }
            case 8 -> delete(luck.chance(0.2) ? register() : "/lock");
            default -> setData(register(), -1);
        }
    }

    private void sendRead() {
        boolean watch = luck.chance(0.5);
        Path watched = Path.of(WATCHED[luck.below(WATCHED.length)]);
        switch (luck.below(14)) {
            case 0, 1 -> sync();
            case 2, 3 -> session.send(new Exists(watched.isRoot() ? Path.of("/q") : watched, watch));
            case 4 -> session.send(new GetChildren(Path.of(luck.chance(0.5) ? "/q" : "/lock"), watch));
            case 5 ->
                session.send(
                        new MultiRead(List.of(new GetData(Path.of("/m0"), false), new GetData(Path.of("/m1"), false))));
            case 6 -> session.send(luck.chance(0.5) ? new Ping() : new GetEphemerals(Path.ROOT));
            case 7 ->
                session.send(
                        luck.chance(0.3)
                                ? new AddWatch(
                                        watched, watch ? AddWatchMode.PERSISTENT : AddWatchMode.PERSISTENT_RECURSIVE)
                                : new RemoveWatches(watched, WatchType.ANY));
            default -> {
                String path = ZNODES[luck.below(ZNODES.length)];
                getData(path, watch, invokePlainRead(new Call.Get(path)));
            }
        }
    }

    /**
     * A read cannot always rely on the writes that have no response. A write that is refused without a transaction does not bring its server up to date, and neither does the
     * reconnect of a local session.
     */
    private Operation invokePlainRead(Call call) {
        return fillsTree || !session.scope().isGlobal() || world.workload().sessionScope() != SessionScope.GLOBAL
                ? history.invokeReadBehindSync(session.id(), call, loggedWriteMs, now())
                : history.invokePlainRead(session.id(), call, now());
    }

    private void sync() {
        session.send(new Sync(Path.ROOT), response -> answers += session.isReadOnly() ? 0 : 1);
        String path = ZNODES[luck.below(ZNODES.length)];
        getData(path, false, history.invokeReadBehindSync(session.id(), new Call.Get(path), now(), now()));
    }

    private void getData(String path, boolean watch, Operation operation) {
        session.send(new GetData(Path.of(path), watch), response -> {
            if (session.isReadOnly() || world.workload().committed().hasEnded(operation.session(), response.zxid())) {
                // The search knows no stale servers, and puts the end of a session after all its operations. C4 has
                // checked this response.
                history.forget(operation);
            } else if (response.body() instanceof ServerReply.DataReply read) {
                versions.put(path, read.stat().version());
                history.answer(
                        operation, Result.read(valueOf(read.data()), read.stat().version()), now());
            } else {
                history.answer(operation, Result.failed(response.err()), now());
            }
        });
    }

    private String register() {
        return "/r" + luck.below(3);
    }

    private String value() {
        return number + ":" + ++values;
    }

    /** A large value is padded with zeros, to just over 16 KiB or 64 KiB. */
    private byte[] bytes(String value, double largeChance) {
        byte[] text = value.getBytes(StandardCharsets.US_ASCII);
        if (!luck.chance(largeChance)) {
            return text;
        }
        return Arrays.copyOf(text, (luck.chance(0.5) ? 20 << 10 : VALUE_BYTES_MAX) - luck.below(3 << 10));
    }

    private static String valueOf(byte[] data) {
        int length = 0;
        while (length < data.length && data[length] != 0) {
            length++;
        }
        return new String(data, 0, length, StandardCharsets.US_ASCII);
    }

    private void create(String path, int flags) {
        String value = value();
        write(
                new Create(OpCode.CREATE, Path.of(path), bytes(value, 0), Acl.OPEN, flags, 0),
                new Call.Create(path, value, (flags & 1) != 0, (flags & 2) != 0));
    }

    private void setData(String path, int version) {
        String value = value();
        write(
                new SetData(Path.of(path), bytes(value, largeValueChance), version),
                new Call.SetData(path, value, version));
    }

    private void delete(String path) {
        write(new Delete(Path.of(path), -1), new Call.Delete(path, -1));
    }

    private void multi() {
        String value = value();
        boolean first = luck.chance(0.1);
        List<ClientRequest> parts = new ArrayList<>();
        List<Call> calls = new ArrayList<>();
        for (String path : new String[] {"/m0", "/m1"}) {
            byte[] data = bytes(value, largeValueChance / 2);
            parts.add(
                    first
                            ? new Create(OpCode.CREATE, Path.of(path), data, Acl.OPEN, 0, 0)
                            : new SetData(Path.of(path), data, -1));
            calls.add(first ? new Call.Create(path, value, false, false) : new Call.SetData(path, value, -1));
        }
        write(new Multi(parts), new Call.Multi(calls));
    }

    private void write(ClientRequest body, Call call) {
        Operation operation = history.invoke(session.id(), call, now());
        long sentMs = now();
        CommittedHistory.Write write = session.send(body, response -> {
            if (session.isReadOnly()) {
                return;
            }
            answers++;
            loggedWriteMs = response.isRefusalWithoutTxn() ? loggedWriteMs : sentMs;
            int err = response.errOfAnyPart();
            if (err == ErrorCode.SESSION_EXPIRED.code()
                    || err == ErrorCode.EPHEMERAL_ON_LOCAL_SESSION.code()
                    || err == ErrorCode.QUOTA_EXCEEDED.code()) {
                history.forget(operation);
            } else {
                history.answer(operation, result(response), now());
            }
        });
        world.workload().recorded(write, operation);
    }

    private static Result result(Response response) {
        if (response.errOfAnyPart() != 0) {
            return Result.failed(response.errOfAnyPart());
        } else if (response.body() instanceof ServerReply.CreateReply created) {
            return Result.created(created.path().toString());
        } else if (response.body() instanceof ServerReply.StatReply written) {
            return Result.written(written.stat().version());
        }
        return Result.done();
    }

    private long now() {
        return world.agenda().nowMs();
    }
}
