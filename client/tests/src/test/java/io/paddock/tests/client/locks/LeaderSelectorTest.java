package io.paddock.tests.client.locks;

import static io.paddock.tests.client.locks.Participant.SOON;
import static io.paddock.tests.client.locks.Participant.awaitChildren;
import static io.paddock.tests.client.locks.Participant.settle;
import static io.paddock.tests.client.locks.Participant.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.AccessList;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.client.recipes.LeaderSelector;
import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import io.paddock.testsupport.Eventually;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The leader selector, with the testing kit's faults. */
@PaddockTest
@Timeout(60)
@Tag("long")
class LeaderSelectorTest {

    private final BlockingQueue<Turn> turns = new LinkedBlockingQueue<>();
    private final List<Turn> started = new CopyOnWriteArrayList<>();
    private final BlockingQueue<OpCode> refusals = new LinkedBlockingQueue<>();

    private TestServer server;
    private Client client;
    private Client other;

    /** One run of a task, which ends only when the test completes {@code end}. */
    private record Turn(String name, long token, CompletableFuture<Void> interrupted, CompletableFuture<Void> end) {}

    @BeforeEach
    void connect() {
        client = Client.builder(server.connectString())
                .renewSession()
                .auth("digest", "app:secret")
                .defaultAcl(AccessList.empty().creator(Acl.ALL).anyone(Acl.ALL).toList())
                .requestListener((operation, path) -> failure -> {
                    if (failure instanceof RefusedException.NoAuth) {
                        refusals.add(operation);
                    }
                })
                .open();
        other = Client.open(server.connectString());
    }

    @AfterEach
    void close() {
        client.close();
        other.close();
        started.forEach(turn -> turn.end().complete(null));
    }

    @Test
    void candidatesTakeTurnsEvenIfATaskThrows() throws Exception {
        LeaderSelector a = stand(client, "a");
        Turn first = next("a");
        LeaderSelector b = stand(other, "b");
        awaitChildren(other, "/e", 2);
        assertThat(List.of(a.isLeader(), b.isLeader())).containsExactly(true, false);
        first.end().completeExceptionally(new IllegalStateException("a bug in the task"));
        Turn second = next("b");
        awaitChildren(other, "/e", 2);
        second.end().complete(null);
        Turn third = next("a");
        assertThat(List.of(first.token(), second.token(), third.token()))
                .isSorted()
                .doesNotHaveDuplicates();
        third.end().complete(null);
    }

    @Test
    void aLostConnectionInterruptsTheTaskAndTheNextLeaderWaitsForItsEnd() throws Exception {
        stand(client, "a");
        Turn first = next("a");
        stand(other, "b");
        awaitChildren(other, "/e", 2);
        server.breakConnections();
        soon(first.interrupted());
        awaitChildren(other, "/e", 2);
        Eventually.eventually(Participant.SOON, () -> settle(other)); // Its connection may break only now.
        assertThat(turns).isEmpty();
        first.end().complete(null);
        next("b").end().complete(null);
    }

    @Test
    void aLostSessionOrZnodeInterruptsTheTaskAndTheCandidateQueuesAgain() throws Exception {
        LeaderSelector selector = stand(client, "a");
        Turn first = next("a");
        server.expire(client.session().orElseThrow().id());
        soon(first.interrupted());
        assertThat(selector.isLeader()).isFalse();
        first.end().complete(null);

        Turn second = next("a");
        soon(other.delete(soon(client.getEphemerals("/")).get(0), Client.ANY_VERSION));
        soon(second.interrupted());
        second.end().complete(null);

        Turn third = next("a");
        assertThat(third.interrupted()).isNotDone();
        third.end().complete(null);
    }

    @Test
    void closeInterruptsTheTaskAndKeepsTheZnodeUntilItEnds() throws Exception {
        LeaderSelector leader = stand(client, "a");
        Turn turn = next("a");
        stand(other, "b").close();
        CompletableFuture<Void> closed = leader.closeAsync();
        soon(turn.interrupted());
        assertThat(soon(LeaderSelector.candidatesOf(other, "/e"))).containsExactly("a");
        assertThat(closed).isNotDone();
        turn.end().complete(null);
        soon(closed);
        assertThat(soon(LeaderSelector.leaderOf(other, "/e"))).isEmpty();
        assertThat(turns).isEmpty();
    }

    @Test
    void theThreadEndsWithTheClient() throws Exception {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        LeaderSelector.stand(client, "/e", "a", token -> {
            thread.complete(Thread.currentThread());
            Thread.currentThread().join();
        });
        soon(thread);
        soon(client.abandon());
        soon(thread).join(SOON.toMillis());
        assertThat(soon(thread).isAlive()).isFalse();
    }

    @Test
    void aRefusedCreateOrDeleteIsRepeated() throws Exception {
        List<Acl> closed = AccessList.empty().anyone(Acl.READ | Acl.ADMIN).toList();
        soon(other.create(NewNode.persistent("/e").acl(closed)));
        stand(client, "a");
        assertThat(refusals.poll(SOON.toSeconds(), TimeUnit.SECONDS)).isEqualTo(OpCode.CREATE2);
        soon(other.setAcl("/e", Acl.OPEN, Client.ANY_VERSION));
        Turn turn = next("a");
        assertThat(soon(other.getAcl(soon(client.getEphemerals("/")).get(0))).acl())
                .as("the default ACL")
                .hasSize(2);

        soon(other.setAcl("/e", closed, Client.ANY_VERSION));
        refusals.clear();
        turn.end().complete(null);
        assertThat(refusals.poll(SOON.toSeconds(), TimeUnit.SECONDS)).isEqualTo(OpCode.DELETE);
        soon(other.setAcl("/e", Acl.OPEN, Client.ANY_VERSION));
        next("a").end().complete(null);
    }

    private LeaderSelector stand(Client candidate, String name) {
        return LeaderSelector.stand(candidate, "/e", name, token -> {
            Turn turn = new Turn(name, token, new CompletableFuture<>(), new CompletableFuture<>());
            started.add(turn);
            turns.add(turn);
            try {
                turn.end().get();
            } catch (InterruptedException e) {
                turn.interrupted().complete(null);
                turn.end().join();
            }
        });
    }

    private Turn next(String name) throws InterruptedException {
        Turn turn = turns.poll(SOON.toSeconds(), TimeUnit.SECONDS);
        assertThat(turn).extracting(Turn::name).isEqualTo(name);
        return turn;
    }
}
