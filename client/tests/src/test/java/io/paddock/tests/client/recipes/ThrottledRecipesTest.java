package io.paddock.tests.client.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.RetryPolicy;
import io.paddock.client.recipes.Counter;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.Queue;
import io.paddock.client.recipes.Semaphore;
import io.paddock.common.OpCode;
import io.paddock.tests.client.ClientSuite;
import io.paddock.tests.client.ServerKind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A retry policy also covers the writes that a recipe follows with further requests. */
class ThrottledRecipesTest extends ClientSuite {

    /** More than the one repetition that a recipe makes itself. */
    private static final int REFUSALS = 3;

    private final String path = "/throttled-" + UUID.randomUUID();
    private final AtomicInteger attempts = new AtomicInteger();
    private ThrottlingProxy proxy;
    private Client throttled;
    private BlockingClient other;

    public static List<ServerKind> kinds() {
        return List.of(ServerKind.PADDOCK);
    }

    @BeforeEach
    void connect() throws IOException {
        other = client();
        proxy = new ThrottlingProxy(server.port());
        throttled = opened(Client.builder(proxy.connectString())
                .trackWrites(false)
                .retry(RetryPolicy.within(SOON).backoff(Duration.ofMillis(1), Duration.ofMillis(5))));
    }

    @AfterEach
    void disconnect() throws IOException {
        throttled.close();
        proxy.close();
    }

    @Test
    void aThrottledClaimIsRepeated() throws Exception {
        Queue queue = filledQueue();
        throttle(OpCode.MULTI, "/claims/");
        assertThat(queue.take().get().data()).asString().isEqualTo("a");
        assertThat(attempts).hasValueGreaterThan(REFUSALS);
        assertThat(childrenOf("/claims")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true", "true, true"})
    void besideAnotherTakerAThrottledDoneAndTicketAreRepeated(boolean done, boolean ticket) throws Exception {
        Queue queue = filledQueue();
        other.create(NewNode.ephemeral(path + "/takers/taker-").sequential().withParents());
        Queue.Item first = queue.take().get();
        AtomicInteger tickets = new AtomicInteger();
        proxy.throttle((op, request) -> (done && op == OpCode.MULTI && attempts.incrementAndGet() <= REFUSALS)
                || (ticket && op == OpCode.CREATE2 && tickets.incrementAndGet() <= REFUSALS));
        assertThat(first.doneAndTake().get().data()).asString().isEqualTo("b");
        assertThat(done ? attempts : tickets).hasValueGreaterThan(REFUSALS);
        assertThat(childrenOf("/items")).hasSize(2);
        assertThat(childrenOf("/claims")).hasSize(1);
        assertThat(childrenOf("/takers")).hasSize(1);
    }

    @Test
    void aCountersWriteThatIsThrottledAfterAConflictIsMadeOnce() throws Exception {
        Counter rival = new Counter(other.async(), path);
        rival.add(1).get();
        proxy.throttle((op, request) -> {
            if (op != OpCode.SET_DATA) {
                return false;
            }
            int earlier = attempts.getAndIncrement();
            if (earlier == 0) {
                rival.add(1).join();
            }
            return earlier > 0 && earlier <= REFUSALS;
        });
        assertThat(new Counter(throttled, path).add(100).get()).isEqualTo(102);
        assertThat(attempts).hasValue(REFUSALS + 2);
        assertThat(rival.get().get()).isEqualTo(102);
    }

    @Test
    void theThrottledCreateOfALockIsRepeated() throws Exception {
        throttle(OpCode.CREATE2, "-lock-");
        new Lock(throttled, path).acquireAsync().get();
        assertThat(attempts).hasValueGreaterThan(REFUSALS);
        assertThat(childrenOf("")).hasSize(1);
    }

    @Test
    void theThrottledCreateOfALeaseIsRepeated() throws Exception {
        throttle(OpCode.CREATE2, "-lease-");
        new Semaphore(throttled, path, 2).leases(1).acquireAsync().get();
        assertThat(attempts).hasValueGreaterThan(REFUSALS);
        assertThat(childrenOf("/leases")).hasSize(1);
    }

    @Test
    void aThrottledParentThatWasSentTogetherWithItsChildIsRepeated() throws Exception {
        proxy.throttle((op, request) ->
                request.contains("/parent") && !request.contains("/child") && attempts.incrementAndGet() <= REFUSALS);
        throttled
                .create(NewNode.persistent(path + "/parent/child").withParents())
                .get();
        assertThat(attempts).hasValueGreaterThan(REFUSALS);
        assertThat(childrenOf("/parent")).containsExactly("child");
    }

    private void throttle(OpCode operation, String text) {
        proxy.throttle(
                (op, request) -> op == operation && request.contains(text) && attempts.incrementAndGet() <= REFUSALS);
    }

    private Queue filledQueue() throws Exception {
        Queue queue = new Queue(throttled, path);
        for (String job : List.of("a", "b", "c")) {
            queue.put(bytes(job)).get();
        }
        return queue;
    }

    private List<String> childrenOf(String child) throws InterruptedException {
        return other.getChildren(path + child).names();
    }
}
