package io.paddock.simulation;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Zxid;
import io.paddock.common.protocol.ConnectResponse;

/**
 * Checks one connection to a server in read-only mode. The server accepts only a new or a local session of a client that allows the mode, and refuses writes
 * and syncs (RO1). It closes the connection before it shows anything that it has got from a leader (RO2).
 */
final class ReadOnlyChecker {
    private final ClientSession session;
    private final SimWorld world;
    /** The newest transaction of the server while the connection was opened. */
    private final long newestZxid;

    ReadOnlyChecker(ClientSession session, SimWorld world, long zxidAtConnect) {
        this.session = session;
        this.world = world;
        this.newestZxid = Math.max(zxidAtConnect, newestZxidOf(session.socket().peer()));
    }

    /** An observer may have no log. */
    static long newestZxidOf(SimPeer server) {
        return Math.max(server.logged().zxid, server.tree().lastZxid());
    }

    void onConnectResponse(ConnectResponse response, boolean allowed) {
        if (!allowed) {
            throw new Broken("RO1", session + " gets a read-only connection without having allowed it");
        } else if (response.isRefusal()) {
            throw new Broken("RO1", session + " is told that its session has expired, by a server that cannot know");
        } else if (world.workload().committed().isGlobal(response.sessionId())) {
            throw new Broken("RO1", session + " resumes a global session without a leader");
        }
    }

    void onZxid(long zxid) {
        if (world.witness().node(zxid).zxid > newestZxid) {
            throw new Broken(
                    "RO2",
                    session + " sees " + Zxid.toHex(zxid) + " on a read-only connection, which began at "
                            + Zxid.toHex(newestZxid));
        }
    }

    /** Returns true if the request needs a leader, and so was refused. */
    boolean isRefused(OpCode op, Response response) {
        boolean needsLeader = op == OpCode.SYNC || (op.kind() == OpCode.Kind.WRITE && op != OpCode.CLOSE_SESSION);
        if (needsLeader != (response.err() == ErrorCode.NOT_READ_ONLY.code())) {
            throw new Broken(
                    "RO1", session + " gets error " + response.err() + " for " + op + " from a read-only server");
        }
        world.workload().reached(needsLeader ? RarePath.READ_ONLY_REFUSAL : RarePath.READ_ONLY_READ);
        return needsLeader;
    }
}
