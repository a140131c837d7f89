package io.paddock.cluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("long")
class GreedyClientsTest {

    private static final byte[] MEGABYTE = new byte[1_000_000];

    @Test
    void serversWithASmallHeapAndAFullTreeAnswerAFloodOfLargeRequestsAndResponses(@TempDir Path directory)
            throws Exception {
        // On a busy machine, one multi of 20,000 operations takes longer than the default leader timeout.
        Consumer<ServerSetup> smallHeap = setup -> setup.jvm("-Xmx64m", "-XX:ActiveProcessorCount=8")
                .beginsWithAQuorum()
                .property("paddock.leaderSilenceMs", "10000");
        try (TestEnsemble ensemble = TestEnsemble.ofThree(directory, smallHeap)) {
            ensemble.startLedByTheThird(Duration.ofSeconds(60));
            int follower = ensemble.server(1).port();
            fill(follower);

            Requests.Part smallWrite = new Requests.Part(Op.SET_DATA, Requests.setData("/small", new byte[0], -1));
            Requests.Part largeRead = new Requests.Part(Op.GET_DATA, Requests.read("/large", false));
            flood(follower, 32, 2, Op.SET_DATA, Requests.setData("/large", MEGABYTE, -1));
            flood(follower, 12, 1, Op.MULTI, Requests.multi(Collections.nCopies(20_000, smallWrite)));
            flood(follower, 16, 2, Op.MULTI_READ, Requests.multi(Collections.nCopies(4, largeRead)));
            flood(follower, 16, 2, Op.GET_CHILDREN, Requests.read("/names", false));

            for (long sid : ensemble.sids()) {
                String log = ensemble.server(sid).log();
                assertThat(log).doesNotContain("OutOfMemoryError");
                assertThat(ensemble.mode(sid)).as("%s", log).isEqualTo(sid == 3 ? "leader" : "follower");
            }
        }
    }

    /** The names below /names take 6 MB. */
    private static void fill(int port) throws IOException {
        try (RawClient client = RawClient.session(port)) {
            client.call(Op.CREATE, Requests.create("/small", new byte[0], 0));
            client.call(Op.CREATE, Requests.create("/large", MEGABYTE, 0));
            client.call(Op.CREATE, Requests.create("/names", new byte[0], 0));
            for (int i = 0; i < 60; i++) {
                client.call(Op.CREATE, Requests.create("/names/" + i + "x".repeat(100_000), new byte[0], 0));
            }
            int err = 0;
            for (int i = 0; err == 0; i++) {
                err = client.call(Op.CREATE, Requests.create("/" + i, new byte[100_000], 0))
                        .err();
            }
            assertThat(err).isEqualTo(ErrorCode.API_ERROR.code());
        }
    }

    private static void flood(int port, int connections, int pipeline, int type, Requests.Body request)
            throws Exception {
        Callable<Integer> connection = () -> {
            try (RawClient client = RawClient.session(port)) {
                client.readLimit(Duration.ofMinutes(2)); // The last connection waits for the requests of all others.
                for (int i = 0; i < pipeline; i++) {
                    client.send(type, request);
                }
                int errors = 0;
                for (int i = 0; i < pipeline; i++) {
                    errors += client.receiveReply().err() == 0 ? 0 : 1;
                }
                return errors;
            }
        };
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Integer> errors = new ArrayList<>();
            for (Future<Integer> result : threads.invokeAll(Collections.nCopies(connections, connection))) {
                errors.add(result.get());
            }
            assertThat(errors).containsOnly(0);
        } finally {
            threads.shutdown();
        }
    }
}
