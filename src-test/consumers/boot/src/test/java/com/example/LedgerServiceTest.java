package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

@PaddockTest
@ExtendWith(OutputCaptureExtension.class)
class LedgerServiceTest {

    @Test
    void aRequestTakesALockWithMetricsAndLogging(TestServer server, CapturedOutput log) {
        try (ConfigurableApplicationContext service = SpringApplication.run(
                LedgerService.class,
                "--servers=" + server.connectString(),
                "--server.address=127.0.0.1",
                "--server.port=0")) {
            String url = "http://127.0.0.1:" + service.getEnvironment().getProperty("local.server.port") + "/lock";
            Mono<String> response = WebClient.create(url).get().retrieve().bodyToMono(String.class);

            assertThat(response.block()).isEqualTo("held: true");
            assertThat(service.getBean(MeterRegistry.class).getMeters())
                    .anyMatch(meter -> meter.getId().getName().startsWith("paddock.client."));
            assertThat(log.getOut()).contains("Connected to " + server.connectString());
        }
    }
}
