package io.paddock.server.replica;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.SetData;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.space.SpaceOptions;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.PrepareOptions;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.wire.Proposal;
import java.util.ArrayList;
import java.util.List;

/** A replica with a log in memory and a clock that stands still until it is told the time. */
public final class ReplicaBench {

    public static final int TICK_MS = 1000;
    static final ReplicaOptions OPTIONS = new ReplicaOptions(1, TICK_MS, 60_000, 10_000, 0, true);
    static final List<AuthId> ANYBODY = List.of(new AuthId("ip", "127.0.0.1"));

    /** Who waits for an answer. */
    public record Asker(String name) implements WriteRequest.Origin {}

    public final Tree tree;
    public final Replica replica;
    public final List<Proposal> log = new ArrayList<>();
    public long nowMs = 50_000;
    public long wallMs = 1_700_000_000_000L;
    private int cxid;

    public ReplicaBench() {
        this(new Tree(4), OPTIONS);
    }

    public ReplicaBench(Tree tree, ReplicaOptions options) {
        this(tree, options, SpaceOptions.UNLIMITED);
    }

    public ReplicaBench(Tree tree, ReplicaOptions options, SpaceOptions space) {
        this.tree = tree;
        PrepareOptions prepare = new PrepareOptions(true, false, false, true, true, 1 << 20, space);
        replica = Replica.standalone(
                tree,
                new AccessRules(AuthOptions.DEFAULT),
                prepare,
                options,
                log::add,
                ReplicaListener.NONE,
                Beginning.at(nowMs, wallMs));
    }

    /** Time passes, tick by tick. */
    public void pass(long ms) {
        for (long end = nowMs + ms; nowMs < end; ) {
            long step = Math.min(ReplicaDriver.tickIntervalMs(TICK_MS, false), end - nowMs);
            nowMs += step;
            wallMs += step;
            replica.at(nowMs, wallMs);
            replica.onTick();
        }
    }

    /** The process stands still. */
    public void stall(long ms) {
        nowMs += ms;
        wallMs += ms;
        replica.at(nowMs, wallMs);
    }

    /** Everything that was appended is on disk; answers what the step has done. */
    public Applied sync() {
        if (!log.isEmpty()) {
            replica.onLogSynced(log.get(log.size() - 1).zxid());
        }
        return replica.applyCommitted();
    }

    public long open(ClientConnection connection, int timeoutMs) {
        replica.clients().onOpenSession(connection, timeoutMs);
        return sync().opened().get(0).sessionId();
    }

    public void write(Asker asker, long session, ClientConnection connection, ClientRequest body) {
        write(asker, session, connection, body.op(), body);
    }

    public void write(Asker asker, long session, ClientConnection connection, OpCode type, ClientRequest body) {
        replica.clients().onWrite(new WriteRequest(asker, session, ++cxid, type, body, ANYBODY), connection);
    }

    public static Create create(String path, CreateMode mode) {
        OpCode op = mode == CreateMode.CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE;
        return new Create(op, Path.of(path), new byte[1], Acl.OPEN, mode);
    }

    public static Create ttl(String path, long ttlMs) {
        return new Create(
                OpCode.CREATE_TTL, Path.of(path), null, Acl.OPEN, CreateMode.PERSISTENT_WITH_TTL.flags(), ttlMs);
    }

    public static SetData setData(String path) {
        return new SetData(Path.of(path), new byte[2], -1);
    }

    public boolean exists(String path) {
        return tree.find(Path.of(path)) != Tree.NONE;
    }
}
