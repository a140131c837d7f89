package io.paddock.server.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.paddock.server.admin.http.AdminHttpResponse;
import io.paddock.server.metrics.Family;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HealthEndpointsLimitTest {

    private final CompletableFuture<List<Family>> collected = new CompletableFuture<>();
    private final HealthEndpoints endpoints = new HealthEndpoints(new HealthSource() {
        @Override
        public Status liveness() {
            return new Status(true, "alive");
        }

        @Override
        public Status readiness(boolean allowReadOnly) {
            return liveness();
        }

        @Override
        public List<Family> metrics() {
            return collected.join();
        }
    });

    @Test
    void scrapesAboveTheLimitAreRefusedAtOnceAndOnlyWhileOthersWait() {
        try {
            List<CompletableFuture<AdminHttpResponse>> scrapes =
                    Stream.generate(this::scrape).limit(100).toList();
            assertThat(scrapes).filteredOn(scrape -> !scrape.isDone()).hasSize(32);
            assertThat(status(scrapes.get(99))).isEqualTo(503);

            collected.complete(List.of(Family.gauge("znode_count", 5)));
            assertThat(scrapes.subList(0, 32)).allMatch(scrape -> status(scrape) == 200);
            assertThat(status(scrape())).isEqualTo(200);
        } finally {
            collected.complete(List.of());
            endpoints.close();
        }
    }

    private CompletableFuture<AdminHttpResponse> scrape() {
        var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/metrics");
        return endpoints.answer(request, "/metrics", Map.of(), new EmbeddedChannel(), Runnable::run);
    }

    private static int status(CompletableFuture<AdminHttpResponse> scrape) {
        EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        var _ = scrape.join().send(channel.pipeline().firstContext(), true, true);
        return channel.<HttpResponse>readOutbound().status().code();
    }
}
