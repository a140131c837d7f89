package io.paddock.cluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.common.wire.WireInput;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import io.paddock.testsupport.Requests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Leaks as fast as a server accepts it. Its sessions need no heartbeats, because their timeout is longer than the test. */
final class LeakingClient implements AutoCloseable {

    static final int SESSION_TIMEOUT_MS = 1_800_000;

    private final Leak leak;
    private final List<RawClient> sessions = new ArrayList<>();
    private int sent;
    private int accepted;
    private int overwritten;

    LeakingClient(Leak leak) {
        this.leak = leak;
    }

    int accepted() {
        return accepted;
    }

    /** Returns when the server refuses. One session may own only a part of the tree, so a leak of ephemerals opens further ones. */
    void leakUntilRefused(int port) throws IOException {
        int before;
        do {
            before = accepted;
            RawClient session = RawClient.open(port);
            sessions.add(session);
            assertThat(session.connect(Requests.connectNew(SESSION_TIMEOUT_MS))).isNotNull();
            int succeeded;
            do {
                succeeded = exchange(session, leak.op(), leak::request, sent);
                sent += leak.pipelined();
                accepted += succeeded;
            } while (succeeded == leak.pipelined());
        } while (leak == Leak.EPHEMERALS && accepted - before > leak.pipelined());
    }

    /** Sends one batch of writes that do not grow the tree. A running snapshot has to keep the values that they replace. */
    void overwrite(RawClient session) throws IOException {
        int first = overwritten % Math.max(1, accepted - 2 * leak.pipelined());
        overwritten += leak.pipelined();
        exchange(session, Op.SET_DATA, leak::overwrite, first);
    }

    /** Returns how many requests have succeeded. */
    private int exchange(RawClient session, int op, IntFunction<Requests.Body> requests, int first) throws IOException {
        session.sendAll(IntStream.range(first, first + leak.pipelined())
                .mapToObj(n -> Requests.frame(n + 1, op, requests.apply(n)))
                .toList());
        int succeeded = 0;
        for (int i = 0; i < leak.pipelined(); i++) {
            Reply reply = session.receiveReply();
            if (reply == null && leak == Leak.WATCHES) {
                break;
            }
            assertThat(reply).as("the connection is open").isNotNull();
            int err = op == Op.MULTI && reply.err() == 0 ? errorOfMulti(reply.in()) : reply.err();
            if (err == 0 || err == ErrorCode.NO_NODE.code()) {
                succeeded++;
            } else if (op == Op.SET_DATA || err != refusalOfLongCloseSession()) {
                assertThat(err).isEqualTo(op == Op.SET_DATA ? 0 : ErrorCode.API_ERROR.code());
            }
        }
        return succeeded;
    }

    private int refusalOfLongCloseSession() {
        return leak == Leak.EPHEMERALS ? ErrorCode.BAD_ARGUMENTS.code() : 0;
    }

    /** The first operation grows the tree, so a refusal is reported there. */
    private static int errorOfMulti(WireInput results) {
        results.int32();
        results.bool();
        return results.int32();
    }

    /** Closes all sessions at the same time, through that server. */
    void closeSessions(int port) throws IOException {
        List<RawClient> resumed = new ArrayList<>();
        for (RawClient session : sessions) {
            resumed.add(RawClient.resume(port, session.session(), 0));
        }
        sessions.addAll(resumed);
        for (RawClient session : resumed) {
            session.send(Op.CLOSE_SESSION, Requests.EMPTY);
        }
        for (RawClient session : resumed) {
            assertThat(session.receiveReply().err()).isZero();
        }
    }

    @Override
    public void close() throws IOException {
        for (RawClient session : sessions) {
            session.close();
        }
    }
}
