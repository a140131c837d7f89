package io.paddock.server.admin.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.admin.EmptyServerView;
import io.paddock.server.admin.Mode;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.storage.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryServiceTest {

    private static final Map<String, List<String>> ROOT = Map.of("path", List.of("/"));
    private static final Map<String, List<String>> EXPORT = Map.of("path", List.of("/"), "before", List.of("1"));

    @TempDir
    Path directory;

    private final CompletableFuture<Void> asked = new CompletableFuture<>();
    private final CompletableFuture<Mode> mode = new CompletableFuture<>();
    private Executor logThread = Runnable::run;
    private HistoryService history;

    @AfterEach
    void close() {
        mode.complete(Mode.NOT_SERVING);
        history.close();
    }

    @Test
    void oneSearchRunsAndFourWait() throws IOException {
        open();
        List<CompletableFuture<?>> searches = new ArrayList<>(List.of(history.search(ROOT)));
        asked.join();
        for (int i = 0; i < 5; i++) {
            searches.add(history.search(ROOT));
        }

        mode.complete(Mode.LEADER);

        assertThat(searches).map(HistoryServiceTest::status).containsExactly(200, 200, 200, 200, 200, 429);
    }

    @Test
    void thereIsOneExportAtATimeUntilItIsCancelled() throws IOException {
        open();
        CompletableFuture<?> first = history.export(EXPORT);
        assertThat(status(history.export(EXPORT))).isEqualTo(429);

        first.cancel(false);
        mode.complete(Mode.LEADER);

        assertThat(status(history.export(EXPORT))).as("there is no log").isEqualTo(409);
    }

    @Test
    void aServerInReadOnlyModeDoesNotKnowWhatIsCommitted() throws IOException {
        open();
        mode.complete(Mode.READ_ONLY);

        assertThat(status(history.search(ROOT))).isEqualTo(503);
    }

    @Test
    void aSearchAsksTheLogThreadAfterItKnowsWhatIsCommitted() throws IOException {
        CompletableFuture<Boolean> afterStatus = new CompletableFuture<>();
        logThread = task -> {
            afterStatus.complete(asked.isDone());
            task.run();
        };
        open();
        mode.complete(Mode.FOLLOWER);

        assertThat(status(history.search(ROOT))).isEqualTo(200);
        assertThat(afterStatus).isCompletedWithValue(true);
    }

    @Test
    @Tag("long")
    void aStalledLogFailsTheSearchInsteadOfHidingTheNewestChanges() throws IOException {
        logThread = neverRun -> {};
        open();
        mode.complete(Mode.FOLLOWER);

        assertThat(status(history.search(ROOT))).isEqualTo(503);
    }

    private void open() throws IOException {
        Files.createDirectory(directory.resolve("version-2"));
        Properties properties = new Properties();
        ConfigResult.Accepted accepted = (ConfigResult.Accepted) ServerConfigReader.embedded(directory, properties);
        EmptyServerView server = new EmptyServerView() {
            @Override
            public Mode mode() {
                asked.complete(null);
                return mode.join();
            }

            @Override
            public StatusView status() {
                return new StatusView(1, 0, 0, 0, -1, -1);
            }
        };
        history = new HistoryService(accepted.config(), server, logThread, new FileDisk(), 1 << 20);
    }

    private static int status(CompletableFuture<?> result) {
        return result.handle((value, failure) -> failure == null ? 200 : ((HistoryService.Refused) failure).status())
                .join();
    }
}
