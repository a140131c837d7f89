package io.paddock.interop;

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
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More clients have a long reply waiting than the server has memory for. */
class ReplyFloodTest {

    private static final int READERS = 100;

    /** More than a socket holds. */
    private static final int READS_EACH = 6;

    private final List<RawClient> readers = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void disconnect() throws IOException {
        threads.shutdownNow();
        for (RawClient reader : readers) {
            reader.close();
        }
    }

    @Test
    void allAreAnsweredInTheEnd(@TempDir Path directory) throws Exception {
        try (ServerProcess server = ServerSetup.of(Installation.underTest(), directory)
                        .config("maxClientCnxns", "0")
                        .jvm("-Xmx64m")
                        .start();
                RawClient writer = RawClient.session(server.port())) {
            writer.call(Op.CREATE, Requests.create("/long", new byte[1_000_000], 0));
            List<Callable<Integer>> takers = new ArrayList<>();
            for (int i = 0; i < READERS; i++) {
                RawClient reader = RawClient.session(server.port());
                readers.add(reader);
                for (int read = 0; read < READS_EACH; read++) {
                    reader.send(Op.GET_DATA, Requests.read("/long", false));
                }
                takers.add(() -> bytesOfAllReplies(reader));
            }
            assertThat(writer.call(Op.EXISTS, Requests.read("/long", false)).err())
                    .isZero();

            for (Future<Integer> bytes : threads.invokeAll(takers)) {
                assertThat(bytes.get()).isGreaterThan(READS_EACH * 1_000_000);
            }
        }
    }

    private static int bytesOfAllReplies(RawClient reader) throws IOException {
        int bytes = 0;
        for (int read = 0; read < READS_EACH; read++) {
            bytes += reader.receive().length;
        }
        return bytes;
    }
}
