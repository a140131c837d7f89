package io.paddock.tests.client.locks;

import static io.paddock.tests.client.locks.Participant.settle;
import static io.paddock.tests.client.locks.Participant.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.common.OpCode;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests for a hand-over do not depend on the number of participants. */
@PaddockTest
@Timeout(120)
@Tag("long")
class HandOverRequestsTest {

    private static TestServer server;

    /** The limits cover a whole turn: joining the queue, waiting, the hand-over and the release. */
    @ParameterizedTest
    @CsvSource({
        "LOCK, 6",
        "REENTRANT_LOCK, 6",
        "MULTI_LOCK, 13",
        "READ_LOCK, 6",
        "WRITE_LOCK, 6",
        "SEMAPHORE, 15",
        "SEMAPHORE_MUTEX, 11",
        "LEADER_ELECTION, 6",
        "LEADER_SELECTOR, 6"
    })
    void aHandOverTakesAFixedNumberOfRequests(Recipe recipe, int requestsMax) throws Exception {
        for (int waiters : List.of(20, 200)) {
            assertThat(requestsPerTurn(recipe, waiters))
                    .as("with %d waiters", waiters)
                    .isBetween(4.0, (double) requestsMax);
        }
    }

    private static double requestsPerTurn(Recipe recipe, int count) throws Exception {
        String path = "/" + recipe + "-" + count;
        AtomicInteger requests = new AtomicInteger();
        try (Client observer = Client.open(server.connectString());
                Client counted = Client.builder(server.connectString())
                        .requestListener((operation, _) -> {
                            if (operation != OpCode.SYNC) {
                                requests.incrementAndGet();
                            }
                            return null;
                        })
                        .open()) {
            Participant holder = Participant.start(recipe.rival().paddock(observer, path, "holder"));
            soon(holder.holding);
            List<Participant> waiters = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                waiters.add(Participant.start(recipe.paddock(counted, path, "waiter")));
                waiters.get(i).released.complete(null);
            }
            recipe.awaitWaiters(observer, path, count);
            settle(counted);
            holder.finish();
            for (Participant waiter : waiters) {
                waiter.finish();
            }
            return requests.get() / (double) count;
        }
    }
}
