package io.paddock.server.replica.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.CreateMode;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Multi;
import io.paddock.server.replica.ReplicaBench;
import io.paddock.server.replica.ReplicaBench.Asker;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.space.SpaceOptions;
import io.paddock.server.tree.Tree;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Local sessions (server semantics, section 6.7). */
class LocalSessionsTest {

    private final ClientConnection connection = new ClientConnection() {};
    private final ReplicaBench bench = bench(SessionScope.LOCAL);

    private static ReplicaBench bench(SessionScope scope) {
        return new ReplicaBench(
                new Tree(4), new ReplicaOptions(1, ReplicaBench.TICK_MS, 60_000, 10_000, 0, true, scope, true, false));
    }

    @Test
    void clientsMayTrackTheirWritesOnlyWithoutLocalSessions() {
        for (SessionScope scope : SessionScope.values()) {
            assertThat(bench(scope).sync().offersTracking()).isEqualTo(scope == SessionScope.GLOBAL);
        }
    }

    @Test
    void openingAndClosingALocalSessionLogsNoTransaction() {
        long session = bench.open(connection, 5000);
        assertThat(bench.tree.sessions()).isEmpty();
        bench.write(new Asker("end"), session, connection, OpCode.CLOSE_SESSION, null);
        Applied end = bench.sync();
        assertThat(end.closedSessions()).containsExactly(session);
        assertThat(end.answers().get(0).outcome().err()).isZero();
        assertThat(bench.log).isEmpty();
    }

    @Test
    void aServerPauseRestartsTheTimeoutOfALocalSession() {
        long session = bench.open(connection, 5000);
        bench.stall(60_000);
        bench.pass(4000);
        assertThat(bench.sync().closedSessions()).isEmpty();
        bench.pass(3000);
        assertThat(bench.sync().closedSessions()).containsExactly(session);
    }

    @Test
    void advancingTheSessionClockExpiresALocalSession() {
        long session = bench.open(connection, 5000);
        bench.replica.at(bench.nowMs, bench.nowMs + 60_000, bench.wallMs + 60_000);
        bench.replica.onTick();
        assertThat(bench.sync().closedSessions()).containsExactly(session);
    }

    @Test
    void aFullTreeLeavesLocalSessionsOnlyTheirShare() {
        ReplicaOptions options =
                new ReplicaOptions(1, ReplicaBench.TICK_MS, 60_000, 10_000, 0, true, SessionScope.LOCAL, true, false);
        ReplicaBench full =
                new ReplicaBench(new Tree(4), options, new SpaceOptions(1, 1 << 20, 1, 1, ErrorCode.QUOTA_EXCEEDED));
        for (int i = 0; i < 2_000; i++) {
            full.replica.clients().onOpenSession(connection, 5000);
        }
        assertThat(full.replica.status().localSessions()).isEqualTo(1_024);
    }

    @Test
    void aLocalSessionCanWrite() {
        long session = bench.open(connection, 5000);
        assertThat(create(bench, session, "/a", CreateMode.PERSISTENT)).isZero();
        assertThat(bench.exists("/a")).isTrue();
    }

    @Test
    void aLocalSessionCannotCreateAnEphemeral() {
        long session = bench.open(connection, 5000);
        assertThat(create(bench, session, "/e", CreateMode.EPHEMERAL))
                .isEqualTo(ErrorCode.EPHEMERAL_ON_LOCAL_SESSION.code());
        assertThat(bench.exists("/e")).isFalse();
        assertThat(create(bench, session, "/a", CreateMode.PERSISTENT))
                .as("the session stays open")
                .isZero();
    }

    @Test
    void anEphemeralUpgradesALocalSessionIfUpgradingIsEnabled() {
        ReplicaBench upgrading = bench(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        long session = upgrading.open(connection, 5000);
        ClientRequest ephemeral = ReplicaBench.create("/e", CreateMode.EPHEMERAL);
        upgrading.write(new Asker("multi"), session, connection, new Multi(List.of(ephemeral)));
        assertThat(upgrading.sync().answers().get(0).outcome().err()).isZero();
        assertThat(upgrading.tree.sessions()).containsEntry(session, 5000);
        assertThat(upgrading.replica.status().localSessions()).isZero();
        upgrading.write(new Asker("end"), session, connection, OpCode.CLOSE_SESSION, null);
        upgrading.sync();
        assertThat(upgrading.exists("/e")).isFalse();
    }

    @Test
    void aLocalSessionExpiresAfterItsTimeoutAndNotBefore() {
        long session = bench.open(connection, 5000);
        bench.pass(4000);
        bench.replica.clients().onTouched(session, bench.nowMs);
        bench.pass(4000);
        assertThat(bench.sync().closedSessions()).isEmpty();
        bench.pass(3000);
        assertThat(bench.sync().closedSessions()).containsExactly(session);
        bench.replica.clients().onResumeSession(connection, session, 5000);
        assertThat(bench.sync().opened().get(0).refused()).isTrue();
    }

    @Test
    void aClientResumesALocalSessionOnTheSameServer() {
        long session = bench.open(connection, 5000);
        ClientConnection other = new ClientConnection() {};
        bench.replica.clients().onResumeSession(other, session, 6000);
        assertThat(bench.sync().opened()).containsExactly(new SessionOpened(other, session, 6000));
    }

    private int create(ReplicaBench at, long session, String path, CreateMode mode) {
        at.write(new Asker(path), session, connection, ReplicaBench.create(path, mode));
        return at.sync().answers().get(0).outcome().err();
    }
}
