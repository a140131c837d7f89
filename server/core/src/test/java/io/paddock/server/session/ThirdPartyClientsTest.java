package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.protocol.Auth;
import io.paddock.common.protocol.CloseSession;
import io.paddock.server.replica.Submission;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The behaviour of third-party client libraries that were written for ZooKeeper. */
class ThirdPartyClientsTest {

    private final ShardBench bench = new ShardBench();
    private final Client client = bench.connected();

    /** As ClickHouse's does when a request has taken too long. */
    @Test
    void aSessionClosesAlthoughItsClientDisconnectsWithRequestsInFlight() {
        client.send(Client.create("/a"));
        client.send(Client.getData("/a"));
        client.send(new CloseSession());
        client.endBurst();

        bench.shard.onEndOfInput(client.connection);
        client.disconnect();

        assertThat(bench.shard.deadlineNanos())
                .as("nothing else may wake the loop")
                .isNotZero();
        bench.shard.onDeadline();
        bench.settle();
        assertThat(bench.tree.sessions()).doesNotContainKey(client.session);
        assertThat(bench.shard.flow().outstanding()).isZero();
        assertThat(bench.shard.deadlineNanos()).isZero();
    }

    /** As Finagle's does. */
    @Test
    void missedEventsAreSentWhenAuthenticationFollowsSetWatches() {
        AuthId bob = new AuthId("digest", "bob:ikIaKsbtGweaHnb/jKn7OHqbunM=");
        bench.connected().ok(Client.create("/secret", List.of(new Acl(Acl.ALL, bob))));

        client.send(1, WatchEventsTest.setWatches(0, List.of("/secret"), List.of(), List.of()));
        client.send(2, login("ann:pw"));
        client.send(3, login("bob:pw"));
        client.send(4, login("bob:pw"));
        bench.settle();

        assertThat(client.taken()).containsExactly("1:OK", "2:OK", "3:OK", "NODE_DATA_CHANGED /secret", "4:OK");
    }

    private static Auth login(String userAndPassword) {
        return new Auth(0, "digest", userAndPassword.getBytes(StandardCharsets.US_ASCII));
    }

    /** One of Rust's pings at two thirds of the timeout. */
    @Test
    void activityAfterALongIdlePeriodIsReportedAtOnce() {
        bench.nowMs += 1_600;
        client.send(Client.getData("/"));
        client.endBurst();
        assertThat(bench.submitted).isEmpty();

        bench.nowMs += 3_300;
        client.send(Client.getData("/"));
        client.endBurst();
        assertThat(bench.submitted)
                .containsExactly(new Submission.Touched(List.of(client.session), List.of(bench.nowMs)));
    }

    /** A program closes its client behind asynchronous writes. The end of a local session needs no quorum, and would be there first. */
    @Test
    void withLocalSessionsCloseSessionWaitsForEarlierResponses() {
        ShardBench local = new ShardBench(new ShardSettings().localSessions(true));
        Client closing = local.connected();

        closing.send(1, Client.create("/a"));
        closing.send(2, new CloseSession());
        closing.endBurst();
        assertThat(local.submitted).hasSize(1);

        local.settle();
        assertThat(closing.taken()).containsExactly("1:OK", "2:OK");
        assertThat(local.tree.sessions()).doesNotContainKey(closing.session);
    }

    @Test
    void aSessionDoesNotExpireWhileAStoppingServerNoLongerReadsIt() {
        bench.shard.stopReading(() -> {});
        bench.pass(30_000);
        assertThat(bench.tree.sessions()).containsKey(client.session);
    }
}
