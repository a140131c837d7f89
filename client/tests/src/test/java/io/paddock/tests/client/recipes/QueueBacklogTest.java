package io.paddock.tests.client.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.NewNode;
import io.paddock.client.recipes.Queue;
import io.paddock.common.OpCode;
import io.paddock.tests.client.ClientSuite;
import io.paddock.tests.client.ServerKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cost of a take does not depend on the backlog, which here is longer than a page of children. */
@Tag("long")
class QueueBacklogTest extends ClientSuite {

    private static final int ITEMS = 2_500;

    private final String path = "/queue-" + UUID.randomUUID();
    private final AtomicInteger listings = new AtomicInteger();

    @BeforeEach
    void fill() throws Exception {
        Queue producer = new Queue(client().async(), path);
        producer.put(bytes("0")).get();
        for (int first = 1; first < ITEMS; first += 500) {
            CompletableFuture.allOf(IntStream.range(first, Math.min(first + 500, ITEMS))
                            .mapToObj(number -> producer.put(bytes(Integer.toString(number))))
                            .toArray(CompletableFuture<?>[]::new))
                    .get();
        }
    }

    /** ZooKeeper has no paging, so its listing must fit into one response. */
    @Test
    void aBacklogThatExceedsOneResponseDrainsInOrder() throws Exception {
        Queue queue = consumer(kind == ServerKind.APACHE ? builder() : builder().replyBytesMax(100_000));
        Queue.Item item = queue.take().get();
        for (int number = 0; number < ITEMS - 1; number++) {
            assertThat(numberOf(item)).isEqualTo(number);
            item = item.doneAndTake().get();
        }
        item.done().get();
        assertThat(queue.size().get()).isZero();
        assertThat(listings.get()).isLessThanOrEqualTo(3);
    }

    /** An import creates the items in the order of their random prefixes. Here the first items are in order nevertheless. */
    @ParameterizedTest
    @ValueSource(ints = {0, 999})
    void importedItemsDrainInTheOrderOfTheirNumbers(int inOrder) throws Exception {
        List<Integer> numbers =
                new ArrayList<>(IntStream.range(0, 1_200).boxed().toList());
        Collections.shuffle(numbers.subList(inOrder, numbers.size()), new Random(1));
        String copy = path + "/copy";
        Client importer = opened(builder());
        importer.create(NewNode.persistent(copy + "/items").withParents()).get();
        CompletableFuture.allOf(numbers.stream()
                        .map(number -> importer.create(NewNode.persistent(String.format(
                                        Locale.ROOT, "%s/items/_c_%s-item-%010d", copy, UUID.randomUUID(), number))
                                .data(Integer.toString(number))))
                        .toArray(CompletableFuture<?>[]::new))
                .get();
        Queue.Item item = consumer(builder(), copy).take().get();
        for (int number = 0; number < numbers.size() - 1; number++) {
            assertThat(numberOf(item)).isEqualTo(number);
            item = item.doneAndTake().get();
        }
        assertThat(listings.get()).isLessThanOrEqualTo(2);
    }

    @Test
    void theGapsThatConsumersLeaveDoNotCauseAFullListing() throws Exception {
        Queue busy = consumer(builder());
        busy.take().get();
        for (int number = 1; number < 20; number++) {
            busy.take().get().done().get();
        }
        assertThat(numberOf(consumer(builder()).take().get())).isEqualTo(20);
        assertThat(listings).hasValue(2);
    }

    @Test
    void twoConsumersListTheItemsOnceEach() throws Exception {
        List<Queue> consumers = List.of(consumer(builder()), consumer(builder()));
        Queue.Item held = consumers.get(0).take().get();
        for (int number = 1; number < 200; number++) {
            Queue.Item next = consumers.get(number % 2).take().get();
            assertThat(numberOf(next)).isEqualTo(number);
            held.done().get();
            held = next;
        }
        assertThat(listings).hasValue(2);
    }

    @Test
    void aConsumerThatWasAwayFindsAReleasedItemAndThenTheOldestItem() throws Exception {
        Queue away = consumer(builder());
        Queue busy = consumer(builder());
        away.take().get().done().get();
        Queue.Item released = busy.take().get();
        for (int number = 2; number < 300; number++) {
            busy.take().get().done().get();
        }
        released.release().get();
        assertThat(numberOf(away.take().get())).isEqualTo(1);
        assertThat(numberOf(away.take().get())).isEqualTo(300);
        assertThat(listings).hasValue(2);
    }

    @Test
    void aSmallRequestLimitDoesNotStopAConsumer() throws Exception {
        Queue queue = consumer(builder().requestBytesMax(900));
        for (int number = 0; number < 5; number++) {
            assertThat(numberOf(queue.take().get())).isEqualTo(number);
        }
    }

    @Test
    void concurrentConsumersGetEachItemOnce() throws Exception {
        List<CompletableFuture<List<Integer>>> consumers = IntStream.range(0, 5)
                .mapToObj(i -> consume(consumer(builder()), 100, new ArrayList<>()))
                .toList();
        assertThat(consumers.stream().flatMap(numbers -> numbers.join().stream()))
                .hasSize(500)
                .doesNotHaveDuplicates();
        assertThat(listings).hasValue(5);
    }

    private static CompletableFuture<List<Integer>> consume(Queue queue, int count, List<Integer> numbers) {
        return numbers.size() == count
                ? CompletableFuture.completedFuture(numbers)
                : queue.take()
                        .thenCompose(item -> {
                            numbers.add(numberOf(item));
                            return item.done();
                        })
                        .thenCompose(done -> consume(queue, count, numbers));
    }

    private Queue consumer(ClientBuilder builder) {
        return consumer(builder, path);
    }

    private Queue consumer(ClientBuilder builder, String queuePath) {
        Client client = opened(builder.requestListener((operation, znode) -> {
            if (operation == OpCode.GET_CHILDREN2 && znode.equals(queuePath + "/items")) {
                listings.incrementAndGet();
            }
            return null;
        }));
        return new Queue(client, queuePath);
    }

    private static int numberOf(Queue.Item item) {
        return Integer.parseInt(new String(item.data(), StandardCharsets.UTF_8));
    }
}
