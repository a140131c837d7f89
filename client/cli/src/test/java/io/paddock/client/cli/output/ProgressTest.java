package io.paddock.client.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ProgressTest {

    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final Sink sink = new StreamSink(screen, screen, true, true);
    private long nowMs;
    private final Progress progress = new Progress(sink::err, () -> nowMs * 1_000_000);

    @Test
    void aQuickTaskPrintsNothingAndCountsNoZnodes() {
        progress.beginZnodes("du", () -> {
            throw new AssertionError("counted");
        });
        nowMs = 999;
        progress.advance(5);
        progress.end();
        nowMs = 5_000;
        progress.advance(1);
        assertThat(shown()).isEmpty();
    }

    @Test
    void theShareAppearsWhenTheServerHasCounted() {
        CompletableFuture<Long> total = new CompletableFuture<>();
        AtomicInteger requests = new AtomicInteger();
        progress.beginZnodes("du", () -> {
            requests.incrementAndGet();
            return total;
        });
        nowMs = 1_000;
        progress.advance(10);
        total.complete(100L);
        nowMs = 2_000;
        progress.advance(15);
        assertThat(shown()).isEqualTo("\rdu: 10 znodes, 1 s\rdu: 25 znodes, 25 %, 6 s left");
        assertThat(requests).hasValue(1);
    }

    @Test
    void aServerThatCannotCountLeavesOnlyTheShareOut() {
        progress.beginZnodes("du", () -> CompletableFuture.failedFuture(new IllegalStateException()));
        nowMs = 1_000;
        progress.advance(10);
        assertThat(shown()).isEqualTo("\rdu: 10 znodes, 1 s");
    }

    @Test
    void manyShortTasksInARowAreShown() {
        progress.begin("a", 2);
        nowMs = 600;
        progress.begin("b", 2);
        nowMs = 1_200;
        progress.at(1);
        assertThat(shown()).isEqualTo("\rb: 50 %, 1 s left");
    }

    @Test
    void otherOutputErasesTheLineAndDelaysIt() {
        Output output = new Output(sink, Format.TEXT, Style.PLAIN, false, progress);
        progress.begin("a", 2);
        nowMs = 1_000;
        progress.at(1);
        output.line("result");
        nowMs = 1_900;
        progress.at(1);
        output.error("error");
        assertThat(shown()).isEqualTo("\ra: 50 %, 1 s left\r" + " ".repeat(17) + "\rresult\nerror\n");
    }

    private String shown() {
        return screen.toString(UTF_8);
    }
}
