package io.paddock.tests.server.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One transaction with megabytes of events for each of its watchers. */
@Tag("long")
class EventFloodTest {

    private static final String LONG = "/" + "x".repeat(10_000);
    private static final int CHANGES = 90;
    private static final int RECURSIVE = 1;

    @TempDir
    private Path directory;

    private final List<RawClient> watchers = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        for (RawClient watcher : watchers) {
            watcher.close();
        }
    }

    @Test
    void everyWatcherGetsAllEventsWithoutAFurtherRequest() throws IOException {
        try (ServerProcess server = start("-Xmx512m");
                RawClient writer = RawClient.session(server.port())) {
            flood(server, writer, 20);

            for (RawClient watcher : watchers) {
                watcher.call(Op.EXISTS, Requests.read("/", false));
                assertThat(watcher.takeNotifications()).hasSize(CHANGES);
            }
        }
    }

    @Test
    void moreEventsThanTheHeapHoldsDoNotCrashTheServer() throws IOException {
        try (ServerProcess server = start("-Xmx128m");
                RawClient writer = RawClient.session(server.port())) {
            flood(server, writer, 200);

            writer.ok(Op.EXISTS, Requests.read(LONG, false));
        }
    }

    private ServerProcess start(String heap) throws IOException {
        return ServerSetup.of(Installation.underTest(), directory)
                .config("maxClientCnxns", "0")
                .jvm(heap)
                .start();
    }

    /** Returns with the answer, which comes behind the events of its loop. */
    private void flood(ServerProcess server, RawClient writer, int watcherCount) throws IOException {
        writer.call(Op.CREATE, Requests.create(LONG, null, 0));
        for (int i = 0; i < watcherCount; i++) {
            RawClient watcher = RawClient.session(server.port());
            watchers.add(watcher);
            watcher.call(Op.ADD_WATCH, Requests.pathAndNumber("/", RECURSIVE));
        }
        Requests.Part change = new Requests.Part(Op.SET_DATA, Requests.setData(LONG, new byte[1], -1));
        writer.ok(Op.MULTI, Requests.multi(Collections.nCopies(CHANGES, change)));
    }
}
