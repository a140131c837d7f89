package io.paddock.server.clientport;

import io.paddock.server.flow.ClientMemory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits two kinds of memory in one event loop: the heap of sockets that have no session, and the buffers of incomplete requests. When
 * either limit is reached, the loop closes the socket that has waited longest. So these limits never refuse a new client or a four-letter
 * command. Owned by the event loop.
 */
final class SocketMemory {

    /** A loop keeps this many sockets without a session even at the memory limit, so that each has time to send its first bytes. */
    static final int SESSIONLESS_MIN = 64;

    private final ClientMemory memory;
    private final long inputBytesMax;
    private final long ownInputBytesMin;
    private final AtomicLong allInputBytes;

    /** The sockets without a session and their heap bytes, oldest first. */
    private final Map<SocketLink, Integer> sessionless = new LinkedHashMap<>();

    /** The sizes of the input buffers. The socket that has received nothing for the longest time is first. */
    private final Map<SocketLink, Integer> inputs = new LinkedHashMap<>();

    private long ownInputBytes;

    /** @param allInputBytes shared by all loops */
    SocketMemory(ClientPortOptions options, AtomicLong allInputBytes) {
        this.memory = options.memory();
        this.inputBytesMax = options.inputBytesMax();
        this.ownInputBytesMin = inputBytesMax / 2 / options.ioThreads();
        this.allInputBytes = allInputBytes;
    }

    void addSessionless(SocketLink socket) {
        int bytes = socket.heapBytes();
        sessionless.put(socket, bytes);
        memory.addSessionless(bytes);
        while (sessionless.size() > SESSIONLESS_MIN && memory.usedBytes() > memory.limitBytes()) {
            SocketLink oldest = sessionless.keySet().iterator().next();
            removeSessionless(oldest);
            oldest.closeForMemory(
                    "it has not asked for a session, and connections and watches have reached their limit of "
                            + memory.limitBytes() + " bytes (maxClientStateBytes)");
        }
    }

    /** Called when the socket has requested a session or has closed. */
    void removeSessionless(SocketLink socket) {
        Integer bytes = sessionless.remove(socket);
        if (bytes != null) {
            memory.addSessionless(-bytes);
        }
    }

    /** Records that the socket holds a buffer of this size until more bytes arrive. This may close other sockets, but never this socket. */
    void trackInput(SocketLink socket, int bytes) {
        releaseInput(socket);
        inputs.put(socket, bytes);
        addInput(bytes);
        // The limit covers all loops, but a loop closes sockets only if it holds a large part of the buffered input.
        while (allInputBytes.get() > inputBytesMax && ownInputBytes > ownInputBytesMin && inputs.size() > 1) {
            // Close sockets under backpressure last, because the server itself keeps their requests from completing.
            SocketLink stalled = inputs.keySet().stream()
                    .filter(each -> !each.equals(socket) && each.isReading())
                    .findFirst()
                    .orElseGet(() -> inputs.keySet().iterator().next());
            releaseInput(stalled);
            stalled.closeForMemory("it has sent only part of a request, and all incomplete requests together exceed "
                    + inputBytesMax + " bytes; send fewer large requests at a time, or give the server more memory");
        }
    }

    void releaseInput(SocketLink socket) {
        Integer bytes = inputs.isEmpty() ? null : inputs.remove(socket);
        if (bytes != null) {
            addInput(-bytes);
        }
    }

    private void addInput(long bytes) {
        ownInputBytes += bytes;
        allInputBytes.addAndGet(bytes);
    }
}
