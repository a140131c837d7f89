package io.paddock.testsupport.network;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A relay in front of a server's client port. It measures the bytes of the requests that one connection had in flight together, and of their
 * responses. A request is in flight from its arrival here until its response is passed on, which lies within the time that the client waits for
 * it. So the result never exceeds the client's own count, whatever the timing.
 *
 * <p>Usable by any thread.
 */
public final class InFlightMeter implements AutoCloseable {

    private final FaultyProxy proxy;
    private final AtomicLong responseBytes = new AtomicLong();

    /** Guarded by this. */
    private long peakBytes;

    public InFlightMeter(int serverPort) throws IOException {
        proxy = new FaultyProxy(serverPort, Exchanges::new);
    }

    public String connectString() {
        return proxy.connectString();
    }

    /** Returns the most bytes that were in flight since the previous call. */
    public synchronized long takePeakBytes() {
        long peak = peakBytes;
        peakBytes = 0;
        return peak;
    }

    /** Returns the bytes that the server has sent to all sessions. */
    public long responseBytes() {
        return responseBytes.get();
    }

    private synchronized void record(long bytes) {
        peakBytes = Math.max(peakBytes, bytes);
    }

    @Override
    public void close() throws IOException {
        proxy.close();
    }

    /** @param answeredBefore the bytes of all exchanges that were complete when this request arrived */
    private record Request(int bytes, long answeredBefore) {}

    /** The requests of one connection. A server responds in their order. */
    private final class Exchanges implements FaultyProxy.Tap {

        private final Deque<Request> open = new ArrayDeque<>();
        private long answeredBytes;

        /** The length and the xid of the response that is arriving. */
        private final ByteBuffer header = ByteBuffer.allocate(2 * Integer.BYTES);

        private int receivedBytes;

        /** False for a four-letter command, whose response has no frames. */
        private boolean isSession;

        @Override
        public synchronized void onRequest(ByteBuffer frame) {
            isSession = true;
            if (isCounted(frame)) {
                open.add(new Request(frame.capacity(), answeredBytes));
            }
        }

        @Override
        public synchronized void onResponseBytes(ByteBuffer bytes) {
            if (!isSession) {
                return;
            }
            responseBytes.addAndGet(bytes.remaining());
            while (bytes.hasRemaining()) {
                if (header.hasRemaining()) {
                    header.put(bytes.get());
                    receivedBytes++;
                    continue;
                }
                int frameBytes = Integer.BYTES + header.getInt(0);
                int count = Math.min(bytes.remaining(), frameBytes - receivedBytes);
                bytes.position(bytes.position() + count);
                receivedBytes += count;
                if (receivedBytes == frameBytes) {
                    onResponse();
                }
            }
        }

        private void onResponse() {
            if (isCounted(header)) {
                Request request = open.remove();
                answeredBytes += request.bytes + receivedBytes;
                record(answeredBytes - request.answeredBefore);
            }
            header.clear();
            receivedBytes = 0;
        }

        /** Pings and events have negative xids. The handshake has the protocol version 0 in that place. */
        private static boolean isCounted(ByteBuffer frame) {
            return frame.getInt(Integer.BYTES) > 0;
        }
    }
}
