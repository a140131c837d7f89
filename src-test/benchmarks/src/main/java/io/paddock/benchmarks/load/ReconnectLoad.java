package io.paddock.benchmarks.load;

import io.paddock.common.protocol.ConnectResponse;
import io.paddock.common.wire.WireInput;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import org.HdrHistogram.Histogram;

/** A client that repeatedly resumes its session on a new connection. Owned by one thread. */
public final class ReconnectLoad {

    private ReconnectLoad() {}

    /** An operation of the result is one return. */
    public static LoadResult run(Target target, long nanos) throws IOException {
        ConnectResponse session = knock(target, Frames.connect(FrameSocket.SESSION_TIMEOUT_MS));
        byte[] resume = Frames.resume(session.timeoutMs(), session.sessionId(), session.password());
        Histogram waits = new Histogram(3);
        long startCpu = LoadResult.threadCpuNanos();
        long start = System.nanoTime();
        long now = start;
        while (now - start < nanos) {
            long before = now;
            knock(target, resume);
            now = System.nanoTime();
            waits.recordValue(now - before);
        }
        return new LoadResult(
                waits.getTotalCount(), now - start, LoadResult.threadCpuNanos() - startCpu, new Histogram[] {waits});
    }

    private static ConnectResponse knock(Target target, byte[] request) throws IOException {
        SocketChannel socket = target.connect();
        try (FrameSocket client = new FrameSocket(socket)) {
            socket.setOption(StandardSocketOptions.SO_LINGER, 0); // Or the ports of this machine run out in TIME_WAIT.
            client.send(request);
            ConnectResponse response = ConnectResponse.read(new WireInput(client.receive()));
            if (response.isRefusal()) {
                throw new IOException("the session is refused");
            }
            return response;
        }
    }
}
