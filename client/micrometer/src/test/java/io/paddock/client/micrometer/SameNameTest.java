package io.paddock.client.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.SessionState;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients with the same name share their meters, and each client counts in all of them. */
@PaddockTest
@Timeout(60)
class SameNameTest {

    enum Sharing {
        REGISTRY,
        METRICS,
        BUILDER
    }

    private final MeterRegistry registry = new SimpleMeterRegistry();
    private TestServer server;

    @ParameterizedTest
    @EnumSource
    void theGaugeIsOneWhileAnyClientIsConnected(Sharing sharing) throws Exception {
        Supplier<ClientBuilder> builders = builders(sharing);
        connect(builders.get()).close();
        assertThat(connected("ledger")).isZero();

        try (Client second = connect(builders.get())) {
            assertThat(connected("ledger")).isEqualTo(1);
            connect(builders.get()).close();
            assertThat(second.state()).isEqualTo(SessionState.CONNECTED);
            assertThat(connected("ledger")).isEqualTo(1);
        }
        assertThat(connected("ledger")).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void countersAndTimersAddUp(Sharing sharing) throws Exception {
        Supplier<ClientBuilder> builders = builders(sharing);
        CountDownLatch expired = new CountDownLatch(2);
        try (Client first = connect(builders.get());
                Client second = connect(builders.get())) {
            for (Client client : new Client[] {first, second}) {
                client.addListener(state -> {
                    if (state == SessionState.EXPIRED) {
                        expired.countDown();
                    }
                });
            }
            server.expireAll();
            expired.await();

            assertThat(registry.get("paddock.client.connections.lost").counter().count())
                    .isEqualTo(2);
            assertThat(registry.get("paddock.client.sessions.expired").counter().count())
                    .isEqualTo(2);
            assertThat(registry.get("paddock.client.requests")
                            .tag("operation", "exists")
                            .timer()
                            .count())
                    .isEqualTo(2);
            assertThat(connected("ledger")).isZero();
        }
    }

    @Test
    void otherNamesAndRegistriesHaveTheirOwnGauges() throws Exception {
        new ClientMetrics(registry, "ledger").onSession(SessionState.CONNECTING);
        new ClientMetrics(registry, "billing").onSession(SessionState.CONNECTED);
        new ClientMetrics(new SimpleMeterRegistry(), "ledger").onSession(SessionState.CONNECTED);

        assertThat(connected("billing")).isEqualTo(1);
        assertThat(connected("ledger")).isZero();
    }

    private Supplier<ClientBuilder> builders(Sharing sharing) {
        ClientMetrics metrics = new ClientMetrics(registry, "ledger");
        ClientBuilder builder = metrics.on(Client.builder(server.connectString()));
        return switch (sharing) {
            case REGISTRY -> () -> new ClientMetrics(registry, "ledger").on(Client.builder(server.connectString()));
            case METRICS -> () -> metrics.on(Client.builder(server.connectString()));
            case BUILDER -> () -> builder;
        };
    }

    /** Listeners have seen the connection when the first result arrives. */
    private static Client connect(ClientBuilder builder) throws InterruptedException {
        Client client = builder.open();
        client.blocking().exists("/");
        return client;
    }

    private double connected(String name) {
        return registry.get("paddock.client.connected")
                .tag("client", name)
                .gauge()
                .value();
    }
}
