package io.paddock.testing;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.SessionState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The clients of one test, with the session states that they have reported. Owned by the test. */
final class Clients implements AutoCloseable {

    private static final long LIMIT_S = 60;

    /** A client and its reported session states. */
    record One(Client client, BlockingQueue<SessionState> states) {

        BlockingClient now() {
            return client.blocking();
        }

        long session() {
            return client.session().orElseThrow().id();
        }

        /** Returns when it was told of that state. */
        void await(SessionState wanted) throws InterruptedException {
            for (SessionState state = null; state != wanted; ) {
                state = states.poll(LIMIT_S, TimeUnit.SECONDS);
                if (state == null) {
                    throw new AssertionError("the client did not report " + wanted);
                }
            }
        }
    }

    private final List<Client> open = new ArrayList<>();

    /** Returns when it is connected. */
    One connect(String servers) throws InterruptedException {
        return connect(servers, Duration.ofSeconds(10));
    }

    One connect(String servers, Duration sessionTimeout) throws InterruptedException {
        BlockingQueue<SessionState> states = new LinkedBlockingQueue<>();
        Client client = Client.builder(servers)
                .sessionTimeout(sessionTimeout)
                .connectionWait(Duration.ofSeconds(LIMIT_S))
                .listener(states::add)
                .open();
        open.add(client);
        One one = new One(client, states);
        one.await(SessionState.CONNECTED);
        return one;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // They never fail.
    public void close() {
        open.forEach(Client::abandon);
    }
}
