package io.paddock.server.replica.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.Create;
import io.paddock.server.replica.ReplicaBench;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.ResponseLease;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.replica.context.StepTime;
import io.paddock.server.replica.sessions.LocalSessions;
import io.paddock.server.replica.sessions.SessionClock;
import io.paddock.server.replica.stream.AppliedStream;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.txn.WriteResults;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The upgrade of a local session during a hold. */
class PendingRequestsTest {

    private static final long SESSION = 7;

    private final ClientConnection connection = new ResponseLease();
    private final StepTime time = new StepTime();
    private final AppliedStream stream = new AppliedStream(0, new WriteResults(0, 0));
    private final LocalSessions locals = new LocalSessions(
            new ReplicaOptions(1, 2_000, 60_000, 10_000, 0, true, SessionScope.LOCAL_UNTIL_EPHEMERAL, true, false),
            stream,
            ReplicaListener.NONE,
            new SessionClock(time, 300));
    private final Attachments attachments = new Attachments(stream, time);
    private final PendingRequests requests = new PendingRequests(attachments, locals, stream);

    @BeforeEach
    void createEphemeralDuringHold() {
        locals.open(SESSION, 5_000, connection);
        attachments.attach(SESSION, connection, 5_000);
        requests.hold();
        Create create = ReplicaBench.create("/e", CreateMode.EPHEMERAL);
        requests.write(new WriteRequest(null, SESSION, 1, create.op(), create, List.of()), connection);
    }

    @Test
    void aSessionStaysLocalIfTheHoldFails() {
        requests.clear();

        assertThat(locals.contains(SESSION)).isTrue();
    }

    @Test
    void everyNewLeaderGetsTheUpgradeOnceAndBeforeTheWrite() {
        List<OpCode> sent = new ArrayList<>();
        Serving leader = new Serving() {
            @Override
            public void openSession(long id, int timeoutMs, ClientConnection from, boolean mayGoFirst) {
                sent.add(OpCode.CREATE_SESSION);
            }

            @Override
            public void write(WriteRequest request, ClientConnection from, long token) {
                sent.add(request.type());
            }
        };

        requests.resume(leader);
        requests.hold();
        requests.resume(leader);

        assertThat(sent).containsExactly(OpCode.CREATE_SESSION, OpCode.CREATE, OpCode.CREATE_SESSION, OpCode.CREATE);
        assertThat(locals.contains(SESSION)).isFalse();
    }
}
