package io.paddock.cluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A leader, a follower and an observer whose {@code jute.maxbuffer} is more than their heap can hold. */
@Tag("long")
class LargeRequestsTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int HEAP_MIB = 128;

    /** No write at another server waits for it, and the leader disconnects it if it is a quarter of the heap behind. */
    private static final int OBSERVER = 3;

    /** Just below 1/12 of the heap. */
    private static final int LARGEST_BYTES = (HEAP_MIB << 20) / 12 - 1_000;

    /** Just below 1/10 of the heap that a full tree leaves. */
    private static final int LARGEST_BESIDE_FULL_TREE_BYTES = 7_400_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void theLargestRequestPassesEveryServerAlsoBesideAFullTreeAndALargerOneFails() throws IOException {
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                Collections.nCopies(3, Installation.paddock()),
                1,
                setup -> setup.jvm("-Xmx" + HEAP_MIB + "m", "-XX:+UseG1GC", "-XX:TieredStopAtLevel=1")
                        .property("jute.maxbuffer", "1000000000")
                        .config("forceSync", "no"))) {
            ensemble.start(LIMIT);
            try (RawClient client = RawClient.session(ensemble.server(1).port())) {
                client.ok(Op.CREATE, Requests.create("/large", null, 0));
            }
            for (long sid : ensemble.sids()) {
                writeAndRead(ensemble.server(sid), LARGEST_BYTES);
                awaitObserver(ensemble);
            }
            fillTree(ensemble.server(OBSERVER));
            for (long sid : ensemble.sids()) {
                writeAndRead(ensemble.server(sid), LARGEST_BESIDE_FULL_TREE_BYTES);
                awaitObserver(ensemble);
            }

            for (long sid : ensemble.sids()) {
                assertThat(ensemble.server(sid).log())
                        .contains("jute.maxbuffer is 1000000000, but this server can hold requests of at most")
                        .contains("Refused a request of ")
                        .doesNotContain("reads too slowly", "OutOfMemoryError");
            }
        }
    }

    private static void awaitObserver(TestEnsemble ensemble) throws IOException {
        try (RawClient client = RawClient.session(ensemble.server(OBSERVER).port())) {
            client.ok(Op.SYNC, Requests.path("/"));
        }
    }

    private static void fillTree(ServerProcess server) throws IOException {
        try (RawClient client = RawClient.session(server.port())) {
            int err = client.call(Op.SET_DATA, Requests.setData("/large", new byte[LARGEST_BESIDE_FULL_TREE_BYTES], -1))
                    .err();
            for (int i = 0; err == 0; i++) {
                err = client.call(Op.CREATE, Requests.create("/" + i, new byte[500_000], 0))
                        .err();
            }
            assertThat(err).isEqualTo(ErrorCode.API_ERROR.code());
        }
    }

    private static void writeAndRead(ServerProcess server, int bytes) throws IOException {
        byte[] data = new byte[bytes];
        new SplittableRandom(server.port()).nextBytes(data);
        try (RawClient client = RawClient.session(server.port())) {
            client.send(Op.SET_DATA, Requests.setData("/large", data, -1));
            client.send(Op.SET_DATA, Requests.setData("/large", data, -1));
            assertThat(client.receiveReply().err()).isZero();
            assertThat(client.receiveReply().err()).isZero();

            assertThat(client.call(Op.SET_DATA, Requests.setData("/large", new byte[bytes + 1_000_000], -1))
                            .err())
                    .isEqualTo(ErrorCode.MARSHALLING_ERROR.code());
            Reply read = client.call(Op.GET_DATA, Requests.read("/large", false));
            assertThat(Arrays.equals(read.in().buffer(), data)).isTrue();
        }
    }
}
