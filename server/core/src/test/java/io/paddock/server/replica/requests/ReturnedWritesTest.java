package io.paddock.server.replica.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.SetData;
import io.paddock.server.replica.connection.ResponseLease;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.replica.context.StepTime;
import io.paddock.server.replica.sessions.LocalSessions;
import io.paddock.server.replica.sessions.SessionClock;
import io.paddock.server.replica.stream.AppliedStream;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.txn.WriteResults;
import io.paddock.server.zab.wire.ForwardedRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Writes that an observer master returns, because their session has moved. */
class ReturnedWritesTest {

    private static final long MOVED = 7;
    private static final long OTHER = 8;
    private static final int XID = 1;
    private static final Path PATH = Path.of("/a");

    private final StepTime time = new StepTime();
    private final AppliedStream stream = new AppliedStream(0, new WriteResults(0, 0));
    private final LocalSessions locals = new LocalSessions(
            new ReplicaOptions(1, 2_000, 60_000, 10_000, 0, true, SessionScope.LOCAL_UNTIL_EPHEMERAL, true, false),
            stream,
            ReplicaListener.NONE,
            new SessionClock(time, 300));
    private final Attachments attachments = new Attachments(stream, time);
    private final PendingRequests requests = new PendingRequests(attachments, locals, stream);

    /** The protocol does not require a client to change its xid. */
    @Test
    void aReturnedWriteWithARepeatedXidDoesNotBlockTheWritesOfOtherSessions() {
        requests.resume(new Serving() {});
        attachments.attach(MOVED, new ResponseLease(), 10_000);
        attachments.attach(OTHER, new ResponseLease(), 10_000);
        send(MOVED, new Delete(PATH, -1));
        send(MOVED, new SetData(PATH, new byte[0], -1));
        send(OTHER, new Delete(PATH, -1));

        requests.onReturned(new ForwardedRequest(MOVED, XID, OpCode.SET_DATA.code(), new byte[0]));
        requests.take(deleteOf(MOVED, 1));

        assertThat(requests.take(deleteOf(OTHER, 2))).isNotNull();
        assertThat(requests.sentWrites()).isZero();
    }

    private void send(long sessionId, ClientRequest body) {
        requests.write(
                new WriteRequest(null, sessionId, XID, body.op(), body, List.of()),
                attachments.of(sessionId).connection());
    }

    private static LoggedTxn deleteOf(long sessionId, long zxid) {
        return new LoggedTxn(
                new TxnHeader(sessionId, XID, zxid, 0, OpCode.DELETE), new Txn.Delete(OpCode.DELETE, PATH), null);
    }
}
