package io.paddock.faults;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with little direct memory. Such JVM flags suit ZooKeeper, which keeps all requests on the heap. */
@Tag("long")
class LittleDirectMemoryTest {
    private static final int WRITERS = 100;

    private final List<RawClient> writers = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        for (RawClient writer : writers) {
            writer.close();
        }
    }

    @Test
    void requestsInFlightMayExceedTheDirectMemoryLimit(@TempDir Path directory) throws IOException {
        byte[] request = Requests.frame(1, Op.GET_DATA, Requests.read("/" + "x".repeat(1_000_000), false));
        byte[] frame = ByteBuffer.allocate(Integer.BYTES + request.length)
                .putInt(request.length)
                .put(request)
                .array();
        try (ServerProcess server = ServerSetup.of(Installation.underTest(), directory)
                .config("maxClientCnxns", "0")
                .config("4lw.commands.whitelist", "*")
                .config("minSessionTimeout", "600000")
                .config("maxSessionTimeout", "600000")
                .jvm("-Xmx512m", "-XX:MaxDirectMemorySize=64m")
                .start()) {
            for (int i = 0; i < WRITERS; i++) {
                writers.add(RawClient.session(server.port()));
                writers.get(i).sendRaw(Arrays.copyOf(frame, frame.length - 1));
            }
            eventually(
                    Duration.ofSeconds(30),
                    () -> assertThat(server.ask("mntr")).containsPattern("bytes_received_count\\s+\\d{9}"));

            for (RawClient writer : writers) {
                writer.sendRaw(new byte[] {frame[frame.length - 1]});
                assertThat(writer.receiveReply().xid()).isEqualTo(1);
            }
        }
    }
}
