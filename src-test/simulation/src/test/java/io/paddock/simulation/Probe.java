package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Sync;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.WriteRequest;
import java.util.List;

/** Calls a replica directly, without a client port. Scenarios of the replication protocol use it for exact timing. */
final class Probe implements ClientConnection {

    private static final List<AuthId> NOBODY = List.of();

    /** One request and its answer. */
    static final class Request implements WriteRequest.Origin {
        private Answer answer;
        private SimPeer by;

        void onAnswer(SimPeer answerer, Answer given) {
            by = answerer;
            answer = given;
        }

        boolean answered() {
            return answer != null;
        }

        /** The error of the answer; 0 for none. */
        int err() {
            return answer.outcome().err();
        }

        long zxid() {
            return answer.zxid();
        }

        /** Null if the connection is to be closed instead. */
        Outcome outcome() {
            return answer.outcome();
        }

        SimPeer by() {
            return by;
        }
    }

    private final SimPeer peer;
    private SessionOpened opened;
    private int cxid;

    private Probe(SimPeer peer) {
        this.peer = peer;
    }

    /** Opens a session. */
    static Probe at(SimPeer peer) {
        return at(peer, 30_000);
    }

    static Probe at(SimPeer peer, int timeoutMs) {
        Probe probe = new Probe(peer);
        peer.deliver(() -> peer.replica().clients().onOpenSession(probe, timeoutMs));
        return probe;
    }

    /** Comes with a session that was opened elsewhere. */
    static Probe resume(Probe other, SimPeer peer) {
        return resume(other, peer, 30_000);
    }

    static Probe resume(Probe other, SimPeer peer, int timeoutMs) {
        Probe probe = new Probe(peer);
        peer.deliver(() -> peer.replica().clients().onResumeSession(probe, other.sessionId(), timeoutMs));
        return probe;
    }

    void onOpened(SessionOpened session) {
        opened = session;
    }

    boolean isOpen() {
        return opened != null && !opened.refused();
    }

    boolean isRefused() {
        return opened != null && opened.refused();
    }

    long sessionId() {
        return opened.sessionId();
    }

    Request create(String path) {
        return create(path, 0);
    }

    Request createEphemeral(String path) {
        return create(path, 1);
    }

    private Request create(String path, int flags) {
        return send(OpCode.CREATE, new Create(OpCode.CREATE, Path.of(path), new byte[] {1}, Acl.OPEN, flags, 0));
    }

    Request send(OpCode type, ClientRequest body) {
        return send(type, body, NOBODY);
    }

    Request send(OpCode type, ClientRequest body, List<AuthId> who) {
        Request origin = new Request();
        WriteRequest request = new WriteRequest(origin, sessionId(), ++cxid, type, body, who);
        peer.deliver(() -> peer.replica().clients().onWrite(request, this));
        return origin;
    }

    Request sync() {
        Request origin = new Request();
        WriteRequest request = new WriteRequest(origin, sessionId(), ++cxid, OpCode.SYNC, new Sync(Path.ROOT), NOBODY);
        peer.deliver(() -> peer.replica().clients().onWrite(request, this));
        return origin;
    }
}
