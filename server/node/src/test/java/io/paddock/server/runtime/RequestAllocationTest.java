package io.paddock.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.SetData;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Bounds the heap that a standalone server allocates per request. Unlike a time, that figure does not depend on the machine's load. The bounds hold
 * without the optimizing compiler, which only removes allocations.
 */
class RequestAllocationTest {

    /** Besides one copy of the value. A write takes about 1,200 bytes; the rest allows for smaller batches on a busy machine. */
    private static final int WRITE_BYTES_MAX = 1_600;

    /** A read copies its value from the tree into a reused buffer, so this bound includes no copy. A read takes about 175 bytes. */
    private static final int READ_BYTES_MAX = 300;

    private static final int PIPELINED = 50;
    private static final int BATCHES = 10;
    private static final int ROUNDS = 4;
    private static final Path PATH = Path.of("/app");
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** The client runs on this thread, so every newer thread belongs to the server. */
    private final Set<Long> earlierThreads =
            Arrays.stream(THREADS.getAllThreadIds()).boxed().collect(Collectors.toSet());

    @ParameterizedTest
    @ValueSource(ints = {128, 1024, 8192})
    void aWriteCopiesItsValueOnceAndAReadDoesNotCopyIt(int valueBytes, @TempDir java.nio.file.Path directory)
            throws IOException {
        Configuration configuration = new Configuration()
                .dataDir(directory)
                .clientPort(0)
                .set("clientPortAddress", "127.0.0.1")
                .set("admin.enableServer", "false");
        try (EmbeddedServer server = EmbeddedServer.start(configuration);
                Socket socket = new Socket(
                        server.clientAddress().getAddress(),
                        server.clientAddress().getPort())) {
            RawSession session = new RawSession(socket);
            byte[] value = new byte[valueBytes];
            session.call(new Create(OpCode.CREATE, PATH, value, Acl.OPEN, 0, 0), 1);

            long perWrite = bytesPerRequest(session, new SetData(PATH, value, -1));
            long perRead = bytesPerRequest(session, new GetData(PATH, false));

            assertThat(perWrite)
                    .as("bytes per write")
                    .isBetween((long) valueBytes, (long) valueBytes + WRITE_BYTES_MAX);
            assertThat(perRead).as("bytes per read").isLessThanOrEqualTo(READ_BYTES_MAX);
        }
    }

    /** Takes the best round, because class loading and growing buffers add to the first ones. */
    private long bytesPerRequest(RawSession session, ClientRequest request) throws IOException {
        long least = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            long[] threads = Arrays.stream(THREADS.getAllThreadIds())
                    .filter(id -> !earlierThreads.contains(id))
                    .toArray();
            long[] before = THREADS.getThreadAllocatedBytes(threads);
            for (int batch = 0; batch < BATCHES; batch++) {
                session.call(request, PIPELINED);
            }
            long[] after = THREADS.getThreadAllocatedBytes(threads);
            long bytes = 0;
            for (int i = 0; i < threads.length; i++) {
                bytes += Math.max(0, after[i] - before[i]); // A thread that has exited reports -1.
            }
            least = Math.min(least, bytes / BATCHES / PIPELINED);
        }
        return least;
    }

    /** A client without threads of its own. */
    private static final class RawSession {
        private final Socket socket;
        private final DataInputStream in;
        private int xid;

        RawSession(Socket socket) throws IOException {
            this.socket = socket;
            socket.setSoTimeout(30_000);
            socket.setTcpNoDelay(true);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            send(1, new ConnectRequest(0, 0, 30_000, 0, new byte[16], true, false)::write);
            receive();
        }

        /** Sends the request that many times at once, and checks the responses. */
        void call(ClientRequest request, int times) throws IOException {
            send(times, out -> request.write(out.int32(++xid).int32(request.op().code())));
            for (int i = 0; i < times; i++) {
                assertThat(ReplyHeader.read(receive()).err()).isZero();
            }
        }

        private void send(int frames, Consumer<WireOutput> content) throws IOException {
            WireOutput out = new WireOutput();
            for (int i = 0; i < frames; i++) {
                int start = out.size();
                content.accept(out.int32(0));
                out.setInt32(start, out.size() - start - Integer.BYTES);
            }
            socket.getOutputStream().write(out.array(), 0, out.size());
        }

        private WireInput receive() throws IOException {
            return new WireInput(in.readNBytes(in.readInt()));
        }
    }
}
