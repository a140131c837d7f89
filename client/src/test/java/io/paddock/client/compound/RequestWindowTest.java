package io.paddock.client.compound;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.DidNotHappenException;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The test plays the server, and responds to one request at a time. */
class RequestWindowTest {

    private final RequestWindow window = new RequestWindow((Client) Proxy.newProxyInstance(
            Client.class.getClassLoader(), new Class<?>[] {Client.class}, (self, method, arguments) -> false));
    private final Deque<Sent> inFlight = new ArrayDeque<>();

    private record Sent(long bytes, CompletableFuture<Void> response) {}

    private CompletableFuture<Void> receive(long bytes) {
        Sent sent = new Sent(bytes, new CompletableFuture<>());
        inFlight.add(sent);
        return sent.response;
    }

    private CompletableFuture<Void> send(long bytes) {
        return window.send(bytes, () -> receive(bytes));
    }

    private long bytesInFlight() {
        return inFlight.stream().mapToLong(Sent::bytes).sum();
    }

    @Test
    void requestsAreSentInOrderAsSoonAsTheyFitAndAnOversizedRequestIsSentByItself() {
        Random random = new Random(1);
        List<Long> sizes = IntStream.range(0, 2_000)
                .mapToObj(i -> 1 + random.nextLong(1L << random.nextInt(23)))
                .toList();
        List<CompletableFuture<Void>> results = sizes.stream().map(this::send).toList();

        for (int answered = 0; answered < sizes.size(); answered++) {
            if (inFlight.size() > 1) {
                assertThat(bytesInFlight()).isLessThanOrEqualTo(RequestWindow.BYTES);
            }
            if (answered + inFlight.size() < sizes.size()) {
                assertThat(bytesInFlight() + sizes.get(answered + inFlight.size()))
                        .isGreaterThan(RequestWindow.BYTES);
            }
            Sent oldest = inFlight.remove();
            assertThat(oldest.bytes).isEqualTo(sizes.get(answered));
            oldest.response.complete(null);
            assertThat(results.get(answered)).isCompleted();
        }
    }

    @Test
    void listingsOfLongNamesStayWithinTheWindow() {
        List<CompletableFuture<Void>> results = list(100, "n".repeat(10_000));

        while (!inFlight.isEmpty()) {
            assertThat(bytesInFlight()).isLessThanOrEqualTo(RequestWindow.BYTES);
            inFlight.remove().response.complete(null);
        }
        assertThat(results).allMatch(CompletableFuture::isDone);
    }

    @Test
    void listingsOfShortNamesAreSoonPipelined() {
        list(300, "name");

        for (int i = 0; i < 30; i++) {
            inFlight.remove().response.complete(null);
        }
        assertThat(inFlight).hasSizeGreaterThan(200);
    }

    private List<CompletableFuture<Void>> list(int parents, String name) {
        List<String> names = Collections.nCopies(10, name);
        return IntStream.range(0, parents)
                .mapToObj(i -> window.list("/" + i, 10, () -> receive(10L * name.length()), done -> names))
                .toList();
    }

    @Test
    void aMissingConnectionFailsTheWaitingRequestsAtOnce() {
        List<CompletableFuture<Void>> results = List.of(send(RequestWindow.BYTES), send(1), send(1));

        inFlight.remove()
                .response
                .completeExceptionally(
                        new DidNotHappenException(ErrorCode.CONNECTION_LOSS, OpCode.GET_DATA, "/", "no connection"));

        assertThat(results).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(inFlight).isEmpty();
    }

    @Test
    void cancelledRequestsAreNotSent() {
        CompletableFuture<Void> first = send(RequestWindow.BYTES);
        send(1).cancel(false);
        CompletableFuture<Void> large = send(RequestWindow.BYTES);
        CompletableFuture<Void> last = send(2);

        inFlight.remove().response.complete(null);
        window.close();
        inFlight.remove().response.complete(null);

        assertThat(first).isCompleted();
        assertThat(large).isCompleted();
        assertThat(last).isCancelled();
        assertThat(send(3)).isCancelled();
        assertThat(inFlight).isEmpty();
    }

    @Test
    void requestsThatCompleteAtOnceDoNotRecurse() {
        List<CompletableFuture<Void>> results = new ArrayList<>(List.of(send(RequestWindow.BYTES)));
        for (int i = 0; i < 50_000; i++) {
            results.add(window.send(1, () -> CompletableFuture.completedFuture(null)));
        }

        inFlight.remove().response.complete(null);

        assertThat(results).allMatch(result -> result.isDone() && !result.isCompletedExceptionally());
    }
}
