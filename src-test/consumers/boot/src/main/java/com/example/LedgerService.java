package com.example;

import io.micrometer.core.instrument.MeterRegistry;
import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.micrometer.ClientMetrics;
import io.paddock.client.recipes.Lock;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** A service whose web server runs on Spring Boot's version of Netty. */
@SpringBootApplication
public class LedgerService {

    @Bean
    Client client(@Value("${servers}") String servers, MeterRegistry meters) {
        ClientBuilder builder = Client.builder(servers);
        new ClientMetrics(meters, "ledger").on(builder);
        return builder.open();
    }

    @Bean
    RouterFunction<ServerResponse> routes(Client client) {
        Mono<String> result = Mono.fromCallable(() -> takeLock(client)).subscribeOn(Schedulers.boundedElastic());
        return RouterFunctions.route()
                .GET("/lock", request -> ServerResponse.ok().body(result, String.class))
                .build();
    }

    private static String takeLock(Client client) throws InterruptedException {
        try (Lock.Held held = new Lock(client, "/locks/ledger").acquire()) {
            return "held: " + held.isHeld();
        }
    }
}
