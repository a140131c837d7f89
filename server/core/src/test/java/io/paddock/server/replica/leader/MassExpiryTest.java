package io.paddock.server.replica.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.Multi;
import io.paddock.server.replica.ReplicaBench;
import io.paddock.server.replica.connection.ClientConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** More sessions are due to expire than one step should close. */
class MassExpiryTest {

    private static final int TIMEOUT_MS = 4_000;

    private final ReplicaBench bench = new ReplicaBench();
    private final ClientConnection connection = new ClientConnection() {};

    @Test
    void eachPortionIsProposedWhenTheOneBeforeIsCommitted() {
        open(2 * Sequencer.PORTION_SESSIONS + 7);

        bench.pass(2 * TIMEOUT_MS);

        assertThat(bench.replica.outstanding()).isEqualTo(Sequencer.PORTION_SESSIONS);
        assertThat(bench.sync().closedSessions()).hasSize(Sequencer.PORTION_SESSIONS);
        assertThat(bench.sync().closedSessions()).hasSize(Sequencer.PORTION_SESSIONS);
        assertThat(bench.sync().closedSessions()).hasSize(7);
        assertThat(bench.tree.sessions()).isEmpty();
    }

    @Test
    void sessionsWithManyEphemeralsMakeSmallerPortions() {
        String name = "/" + "x".repeat(Sequencer.PORTION_BYTES / 2);
        for (long id : open(5)) {
            bench.write(
                    new ReplicaBench.Asker("owner"),
                    id,
                    connection,
                    ReplicaBench.create(name, CreateMode.EPHEMERAL_SEQUENTIAL));
        }
        bench.sync();

        bench.pass(2 * TIMEOUT_MS);

        assertThat(bench.sync().closedSessions()).hasSize(2);
        assertThat(bench.sync().closedSessions()).hasSize(2);
        assertThat(bench.sync().closedSessions()).hasSize(1);
    }

    @Test
    void sessionsWithManyShortPathsExpireOneCommitAtATime() {
        openWithManyEphemerals(3);

        bench.pass(2 * TIMEOUT_MS);

        assertClosedOneAtATime(3);
    }

    @Test
    void aWriteDoesNotWaitUntilAllSuchSessionsHaveExpired() {
        openWithManyEphemerals(3);
        long alive = bench.open(connection, 5 * TIMEOUT_MS);
        bench.pass(2 * TIMEOUT_MS);

        bench.write(
                new ReplicaBench.Asker("other"), alive, connection, ReplicaBench.create("/w", CreateMode.PERSISTENT));
        bench.sync();
        bench.sync();

        assertThat(bench.exists("/w")).isTrue();
        assertThat(bench.tree.ephemeralCount()).isEqualTo(10_000);
    }

    @Test
    void clientsCloseSuchSessionsOneCommitAtATime() {
        for (long id : openWithManyEphemerals(3)) {
            bench.write(new ReplicaBench.Asker("owner"), id, connection, OpCode.CLOSE_SESSION, null);
        }

        assertClosedOneAtATime(3);
    }

    private List<Long> openWithManyEphemerals(int sessions) {
        List<Long> ids = open(sessions);
        Multi creates =
                new Multi(Collections.nCopies(10_000, ReplicaBench.create("/", CreateMode.EPHEMERAL_SEQUENTIAL)));
        for (long id : ids) {
            bench.write(new ReplicaBench.Asker("owner"), id, connection, creates);
            bench.sync();
        }
        assertThat(bench.tree.ephemeralCount()).isEqualTo(sessions * 10_000);
        return ids;
    }

    private void assertClosedOneAtATime(int sessions) {
        for (int i = 0; i < sessions; i++) {
            assertThat(bench.sync().closedSessions()).hasSize(1);
        }
        assertThat(bench.tree.ephemeralCount()).isZero();
    }

    @Test
    void aServerPauseBetweenTwoPortionsExpiresNoLiveSession() {
        open(Sequencer.PORTION_SESSIONS + 1);
        long alive = bench.open(connection, 3 * TIMEOUT_MS);
        bench.pass(2 * TIMEOUT_MS);

        bench.stall(10 * TIMEOUT_MS);
        bench.sync();
        bench.sync();

        assertThat(bench.tree.sessions()).containsOnlyKeys(alive);
    }

    private List<Long> open(int sessions) {
        List<Long> ids = new ArrayList<>();
        for (int i = 0; i < sessions; i++) {
            ids.add(bench.open(connection, TIMEOUT_MS));
        }
        return ids;
    }
}
