package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ten {@link OrderedWriter}s lose their own server again and again. No outcome is unknown, and no write is lost, doubled or reordered. {@code
 * -Dfaults=50} sets the number of kills and stops. After every ten of them, a server also hangs until its clients have left.
 */
@Tag("long")
class KnownOutcomesTest {

    private static final int FAULTS = Integer.getInteger("faults", 3);
    private static final int CLIENTS = 10;
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    private Path directory;

    private final List<OrderedWriter> writers = new ArrayList<>();
    private TestEnsemble ensemble;

    @AfterEach
    void stopAll() throws IOException {
        writers.forEach(OrderedWriter::close);
        if (ensemble != null) {
            ensemble.close();
        }
    }

    @Test
    void killsStopsAndARollingRestartLeaveNoOutcomeUnknown() throws Exception {
        ensemble = TestEnsemble.ofThree(directory);
        ensemble.start(LIMIT);
        startWriters(ensemble.connectString());

        for (int fault = 1; fault <= FAULTS; fault++) {
            restart(busiestServer(), /* kill= */ fault % 2 == 1);
            if (fault % 10 == 0) {
                hang(ensemble.server(busiestServer()));
            }
        }
        for (long sid : ensemble.sids()) {
            restart(sid, /* kill= */ false);
        }

        finish(FAULTS);
    }

    private void startWriters(String connectString) throws Exception {
        for (int i = 0; i < CLIENTS; i++) {
            writers.add(new OrderedWriter(connectString, "/writer" + i, Duration.ZERO));
        }
        awaitProgress();
    }

    private long busiestServer() {
        return ensemble.sids().stream()
                .max(Comparator.comparingLong(sid -> writers.stream()
                        .filter(writer ->
                                writer.serverPort() == ensemble.server(sid).port())
                        .count()))
                .orElseThrow();
    }

    private void restart(long sid, boolean kill) throws Exception {
        if (kill) {
            ensemble.server(sid).kill();
        } else {
            ensemble.server(sid).stop();
        }
        ensemble.start(LIMIT);
        awaitProgress();
    }

    private void hang(ServerProcess server) throws Exception {
        server.hang();
        try {
            awaitProgress();
        } finally {
            server.goOn();
        }
        ensemble.awaitServing(LIMIT);
        awaitProgress();
    }

    /** Returns when each writer has the result of a write that it has sent after this call. */
    private void awaitProgress() throws Exception {
        List<Integer> targets = new ArrayList<>();
        for (OrderedWriter writer : writers) {
            targets.add(writer.completed() + 2 * OrderedWriter.IN_FLIGHT);
        }
        for (int i = 0; i < CLIENTS; i++) {
            writers.get(i).awaitMoreThan(targets.get(i), LIMIT);
        }
    }

    private void finish(int faults) throws Exception {
        int reconnects = 0;
        long writes = 0;
        for (OrderedWriter writer : writers) {
            writer.finish();
            reconnects += writer.reconnects();
            writes += writer.completed();
        }
        System.out.println(
                faults + " kills and stops, " + reconnects + " reconnects, " + writes + " writes, no unknown outcome");
        assertThat(reconnects)
                .as("each fault hits a third of the clients or more")
                .isGreaterThanOrEqualTo(faults * CLIENTS / 3);
    }
}
