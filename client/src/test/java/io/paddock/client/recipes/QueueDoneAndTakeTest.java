package io.paddock.client.recipes;

import static io.paddock.client.recipes.LostAnswersTest.bytes;
import static io.paddock.client.recipes.LostAnswersTest.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.DidNotHappenException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.client.recipes.FakeClient.Fate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each test starts with the items a, b and c, and with a claim on a. */
class QueueDoneAndTakeTest {

    private final FakeService service = new FakeService();
    private final FakeClient client = service.open();
    private final Queue queue = new Queue(client.client(), "/queue");
    private final Queue rival = new Queue(service.open().client(), "/queue");
    private Queue.Item first;

    @BeforeEach
    void claimTheFirstItem() throws Exception {
        for (String job : List.of("a", "b", "c")) {
            get(queue.put(bytes(job)));
        }
        first = get(queue.take());
    }

    @Test
    void eachClaimIsFollowedByTheReadForTheNextClaim() throws Exception {
        int before = client.requests().size();
        Queue.Item last = get(get(first.doneAndTake()).doneAndTake());
        assertThat(client.requests().stream().skip(before)).containsExactly("commit null", "read null", "commit null");
        assertThat(last.data()).asString().isEqualTo("c");
        assertItemsAndClaims(1, 1);
    }

    @Test
    void anItemThatWasClaimedAndReleasedAfterItsReadKeepsItsTurn() throws Exception {
        get(get(rival.take()).release());
        get(first.done());
        assertThat(get(queue.take()).data()).asString().isEqualTo("b");
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST_BEFORE", "LOST_AFTER"})
    void aClaimThatRestsOnAnEarlierReadSurvivesALostResponse(Fate fate) throws Exception {
        get(first.done());
        client.planNext("commit", fate);
        assertThat(get(queue.take()).data()).asString().isEqualTo("b");
        assertItemsAndClaims(2, 1);
    }

    @Test
    void theLastItemIsDoneBeforeTheWaitForTheNext() throws Exception {
        CompletableFuture<Queue.Item> next =
                get(get(first.doneAndTake()).doneAndTake()).doneAndTake();
        assertItemsAndClaims(0, 0);
        get(rival.put(bytes("d")));
        assertThat(get(next).data()).asString().isEqualTo("d");
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST_BEFORE", "LOST_AFTER", "UNCONNECTED", "THROTTLED"})
    void aFailedRequestNeitherLosesNorRepeatsAnItem(Fate fate) throws Exception {
        client.planNext("commit", fate);
        Queue.Item second = get(first.doneAndTake());
        assertThat(second.data()).asString().isEqualTo("b");
        assertItemsAndClaims(2, 1);
        get(second.done());
    }

    @Test
    void anItemThatAnotherConsumerWinsIsSkipped() throws Exception {
        onCommit(() -> assertThat(rival.take()).isCompleted(), Fate.LOST_BEFORE);
        assertThat(get(first.doneAndTake()).data()).asString().isEqualTo("c");
        assertItemsAndClaims(2, 2);
    }

    @Test
    void aLostClaimIsRefusedAndTakesNothing() throws Exception {
        client.renewUnheard();
        get(rival.take());
        assertThatThrownBy(() -> get(first.doneAndTake())).hasCauseInstanceOf(RefusedException.class);
        assertItemsAndClaims(3, 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"ANSWERED", "LOST_BEFORE", "LOST_AFTER"})
    void besideAnotherTakerTheItemIsDoneBeforeTheNextIsClaimed(Fate fate) throws Exception {
        Queue.Item second = takeBesideAnotherTicket();
        client.planNext("commit", fate);
        assertThat(get(second.doneAndTake()).data()).asString().isEqualTo("c");
        assertItemsAndClaims(1, 1);
        assertThat(service.names("/queue/takers")).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNCONNECTED", "THROTTLED"})
    void besideAnotherTakerAFailedDoneLeavesNoTicketAndNoNewClaim(Fate fate) throws Exception {
        Queue.Item second = takeBesideAnotherTicket();
        client.plan((operation, path) -> operation.equals("commit") ? fate : Fate.ANSWERED);
        assertThatThrownBy(() -> get(second.doneAndTake())).hasCauseInstanceOf(DidNotHappenException.class);
        assertItemsAndClaims(2, 1);
        assertThat(service.names("/queue/takers")).hasSize(1);
    }

    /** Returns b. A new {@link Queue} has no earlier read, so it sees the ticket. */
    private Queue.Item takeBesideAnotherTicket() throws Exception {
        get(first.done());
        get(client.client().create(NewNode.persistent("/queue/takers")));
        get(client.client().create(NewNode.ephemeral("/queue/takers/taker-").sequential()));
        return get(new Queue(client.client(), "/queue").take());
    }

    @Test
    void anUnknownOutcomeIsReported() {
        onCommit(() -> client.plan((operation, path) -> Fate.EXPIRED), Fate.LOST_AFTER);
        assertThatThrownBy(() -> get(first.doneAndTake())).hasCauseInstanceOf(MayHaveHappenedException.class);
    }

    /** Runs the action just before the next transaction, which then has this fate. */
    private void onCommit(Runnable action, Fate fate) {
        client.plan((operation, path) -> {
            if (!operation.equals("commit")) {
                return Fate.ANSWERED;
            }
            client.plan((next, where) -> Fate.ANSWERED);
            action.run();
            return fate;
        });
    }

    private void assertItemsAndClaims(int items, int claims) {
        assertThat(service.names("/queue/items")).hasSize(items);
        assertThat(service.names("/queue/claims")).hasSize(claims);
    }
}
