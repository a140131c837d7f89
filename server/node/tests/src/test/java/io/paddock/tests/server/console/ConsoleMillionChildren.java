package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Browses, searches, exports and deletes a znode with a million children in a browser, and prints the time of each step with the read latency of
 * another client. Enabled by {@code -Dconsole.million=true}.
 */
@EnabledIfSystemProperty(named = "console.million", matches = "true")
class ConsoleMillionChildren {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String DIALOG = "String(document.querySelector('dialog')?.innerText)";
    private static final String RESULTS = "document.querySelector('main').innerText";
    private static final String VISIBLE_ROWS = """
            [...document.querySelectorAll('.tree .row .name')]
              .filter(name => name.getBoundingClientRect().bottom <= innerHeight).map(name => name.textContent).join(' ')""";

    @TempDir
    private Path directory;

    @Test
    void everyViewWorks() throws Exception {
        try (ConsoleServer server = new ConsoleServer();
                Client other = Client.open(server.connectString());
                Browser browser = new Browser(directory.resolve("profile"))) {
            other.blocking().create(NewNode.persistent("/queue"));
            List<String> names = IntStream.range(0, 1_000_000)
                    .mapToObj(i -> "job-%06d".formatted(i * 7919L % 1_000_000))
                    .toList();
            server.createAll("/queue", names, 5000);
            browser.size(1200, 800);
            browser.downloadTo(directory);

            measure("browse", other, () -> {
                browser.open(server.url() + "#tree:/queue/job-777777");
                browser.sees(VISIBLE_ROWS, "job-777776 job-777777", LIMIT);
            });
            browser.size(390, 800); // With the taller rows, the list exceeds the height that a browser allows.
            browser.value("location.hash = '#tree'");
            browser.sees("document.querySelector('.tree').scrollTop = 1e9; " + VISIBLE_ROWS, "job-999999 zookeeper");
            browser.size(1200, 800);

            measure("search", other, () -> {
                browser.value("location.hash = '#search:/queue'");
                browser.fill(".query [name=text]", "job-12345");
                browser.press("Enter");
                browser.sees(RESULTS, "10 matches in ", LIMIT);
                // On a busy machine, the server stops the search after 30 seconds and says so.
                Eventually.eventually(
                        LIMIT,
                        () -> assertThat(browser.value(RESULTS))
                                .containsAnyOf(
                                        "10 matches in 1,000,001 znodes.", "The search reached its time limit."));
            });
            browser.value("location.hash = '#tree:/queue'");
            browser.sees("document.querySelector('.node').innerText", "1,000,000 children");
            measure("export", other, () -> {
                browser.click(".node button", "Export");
                browser.click("dialog button", "Export");
                browser.sees(DIALOG, "Exported 1,000,001 znodes", LIMIT);
            });
            browser.press("Enter");
            Eventually.eventually(
                    LIMIT,
                    () -> assertThat(lineCount(directory.resolve("queue.jsonl")))
                            .isEqualTo(1_000_002));

            browser.logIn();
            measure("delete", other, () -> {
                browser.click("button.danger", "Delete");
                browser.click("dialog button", "Delete 1,000,001 znodes");
                browser.sees(DIALOG, "undefined", LIMIT);
            });
            assertThat(other.blocking().exists("/queue")).isEmpty();
            assertThat(browser.complaints()).isEmpty();
        }
    }

    private static long lineCount(Path file) throws IOException {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.count();
        }
    }

    private static void measure(String name, Client other, Runnable step) throws InterruptedException {
        long startNanos = System.nanoTime();
        CompletableFuture<Void> running = CompletableFuture.runAsync(step, task -> new Thread(task, name).start());
        List<Long> latencies = new ArrayList<>();
        do {
            long sentNanos = System.nanoTime();
            other.blocking().getData("/");
            latencies.add(System.nanoTime() - sentNanos);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        } while (!running.isDone());
        running.join();
        latencies.sort(null);
        System.out.printf(
                "%s: %.1f s; reads of another client: median %.1f ms, p99 %.1f ms%n",
                name,
                (System.nanoTime() - startNanos) / 1e9,
                latencies.get(latencies.size() / 2) / 1e6,
                latencies.get(latencies.size() * 99 / 100) / 1e6);
    }
}
