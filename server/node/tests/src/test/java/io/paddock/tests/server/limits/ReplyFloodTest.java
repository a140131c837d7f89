package io.paddock.tests.server.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More clients have a long reply waiting than the server has memory for. */
@Tag("long")
class ReplyFloodTest {

    private static final int READERS = 200;

    /** One piece of output, which counts whole until the socket has all of it. Of a longer reply the pieces that have left do not count. */
    private static final int DATA_BYTES = 500_000;

    /** A quarter of the heap holds the replies of thirty-three. */
    private static final int FILL_THE_ROOM = 44;

    /** More than a socket holds. */
    private static final int READS_EACH = 16;

    private static final int RETURNING = 60;
    private static final int ASKS_FOR_MISSED = 0x5041_4431;

    /** With their paths these are nearly all that a server remembers, and more than a socket holds. */
    private static final int MISSED = 30_000;

    private static final String BUSY = "/" + "b".repeat(110);

    private interface Sender {
        void send(RawClient reader) throws IOException;
    }

    private interface Receiver {
        int receive(RawClient reader) throws IOException;
    }

    @TempDir
    private Path directory;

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
    void everyClientEventuallyGetsItsResponses() throws Exception {
        try (ServerProcess server = start("-Xmx64m");
                RawClient other = RawClient.session(server.port())) {
            flood(server, other, READERS);

            assertThat(readAll(server, ReplyFloodTest::sendReads, ReplyFloodTest::bytesOfAllReplies))
                    .allMatch(bytes -> bytes > READS_EACH * DATA_BYTES);
        }
    }

    @Test
    void everyReconnectingClientEventuallyGetsItsMissedEvents() throws Exception {
        try (ServerProcess server = start("-Xmx64m");
                RawClient other = RawClient.session(server.port())) {
            missMuch(other);
            for (int i = 0; i < RETURNING; i++) {
                readers.add(RawClient.session(server.port()));
            }
            for (RawClient reader : readers) {
                askForMissedEvents(reader);
            }
            // A burst for each: by the end all are served that are going to be while none takes anything.
            for (int i = 0; i < RETURNING; i++) {
                other.ok(Op.EXISTS, Requests.read("/", false));
            }

            assertThat(readAll(server, ReplyFloodTest::askForMissedEvents, ReplyFloodTest::eventsBeforeTheReply))
                    .containsOnly(MISSED);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx64m", "-Xmx1g -XX:MaxDirectMemorySize=64m"})
    void clientsThatStopReadingAreDisconnectedSoThatOthersAreServed(String memory) throws IOException {
        try (ServerProcess server = start(memory.split(" ", -1));
                RawClient other = RawClient.session(server.port())) {
            flood(server, other, FILL_THE_ROOM);

            awaitDisconnectOfStuckClient(server);
            other.ok(Op.GET_DATA, Requests.read("/long", false));
        }
    }

    private ServerProcess start(String... memory) throws IOException {
        return ServerSetup.of(Installation.underTest(), directory)
                .config("maxClientCnxns", "0")
                .config("minSessionTimeout", "600000")
                .config("maxSessionTimeout", "600000")
                .jvm(memory)
                .start();
    }

    private void flood(ServerProcess server, RawClient other, int count) throws IOException {
        other.call(Op.CREATE, Requests.create("/long", new byte[DATA_BYTES], 0));
        for (int i = 0; i < count; i++) {
            readers.add(RawClient.session(server.port()));
        }
        for (RawClient reader : readers) {
            sendReads(reader);
        }
        other.ok(Op.EXISTS, Requests.read("/long", false));
    }

    /**
     * Lets all readers read at the same time, and returns their results. The server disconnects a client that has read nothing for 5 s while others
     * wait for memory. A slow machine takes that long to get here, so such a reader reconnects and asks again, as a real client would.
     */
    private List<Integer> readAll(ServerProcess server, Sender sender, Receiver receiver) throws Exception {
        List<Callable<Integer>> tasks = new ArrayList<>();
        for (RawClient reader : readers) {
            tasks.add(() -> {
                try {
                    return receiver.receive(reader);
                } catch (EOFException disconnected) {
                    awaitDisconnectOfStuckClient(server);
                    try (RawClient again = RawClient.session(server.port())) {
                        sender.send(again);
                        return receiver.receive(again);
                    }
                }
            });
        }
        List<Integer> results = new ArrayList<>();
        for (Future<Integer> result : threads.invokeAll(tasks)) {
            results.add(result.get());
        }
        return results;
    }

    private static void awaitDisconnectOfStuckClient(ServerProcess server) {
        server.awaitLog(Duration.ofSeconds(25), "large responses to other clients are waiting for that memory");
    }

    private static byte[] nextFrame(RawClient reader) throws IOException {
        byte[] frame = reader.receive();
        if (frame == null) {
            throw new EOFException("The server has closed the connection");
        }
        return frame;
    }

    private static void sendReads(RawClient reader) throws IOException {
        for (int read = 0; read < READS_EACH; read++) {
            reader.send(Op.GET_DATA, Requests.read("/long", false));
        }
    }

    private static void askForMissedEvents(RawClient reader) throws IOException {
        reader.send(Op.SET_WATCHES2, out -> {
            Requests.setWatches2(0, List.of(), List.of(), List.of(), List.of(), List.of("/"))
                    .accept(out);
            out.int32(ASKS_FOR_MISSED).int64(0);
        });
    }

    private static int bytesOfAllReplies(RawClient reader) throws IOException {
        int bytes = 0;
        for (int read = 0; read < READS_EACH; read++) {
            bytes += nextFrame(reader).length;
        }
        return bytes;
    }

    private static void missMuch(RawClient writer) throws IOException {
        Requests.Part set = new Requests.Part(Op.SET_DATA, Requests.setData(BUSY, new byte[0], -1));
        writer.call(Op.CREATE, Requests.create(BUSY, new byte[0], 0));
        for (int left = MISSED - 1; left > 0; left -= 1_000) {
            writer.call(Op.MULTI, Requests.multi(Collections.nCopies(Math.min(left, 1_000), set)));
        }
    }

    private static int eventsBeforeTheReply(RawClient reader) throws IOException {
        int events = 0;
        while (ByteBuffer.wrap(nextFrame(reader)).getInt() < 0) {
            events++;
        }
        return events;
    }
}
