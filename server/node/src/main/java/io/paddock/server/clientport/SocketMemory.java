package io.paddock.server.clientport;

import io.paddock.server.flow.ClientMemory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of one event loop's sockets that no session accounts for: sockets without a session, and incomplete requests. At
 * either limit the loop closes the socket that has waited longest. So a new client or a four-letter command is always admitted. Owned
 * by the event loop.
 */
final class SocketMemory {

    /** A loop keeps this many sockets without a session even if the memory is full, so that each has time to send its first bytes. */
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

    void addSessionless(SocketLink link) {
        int bytes = link.heapBytes();
        sessionless.put(link, bytes);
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
    void removeSessionless(SocketLink link) {
        Integer bytes = sessionless.remove(link);
        if (bytes != null) {
            memory.addSessionless(-bytes);
        }
    }

    /** Records that the socket holds a buffer of this size until more bytes arrive. This may close other sockets, but never this socket. */
    void keepInput(SocketLink link, int bytes) {
        releaseInput(link);
        inputs.put(link, bytes);
        addInput(bytes);
        // Only loops with much buffered input close sockets.
        while (allInputBytes.get() > inputBytesMax && ownInputBytes > ownInputBytesMin && inputs.size() > 1) {
            // A socket that the server does not read cannot make progress, so it is closed last.
            SocketLink stalled = inputs.keySet().stream()
                    .filter(each -> !each.equals(link) && each.isRead())
                    .findFirst()
                    .orElseGet(() -> inputs.keySet().iterator().next());
            releaseInput(stalled);
            stalled.closeForMemory("it has sent only part of a request, and all incomplete requests together exceed "
                    + inputBytesMax + " bytes; send fewer large requests at a time, or give the server more memory");
        }
    }

    void releaseInput(SocketLink link) {
        Integer bytes = inputs.isEmpty() ? null : inputs.remove(link);
        if (bytes != null) {
            addInput(-bytes);
        }
    }

    private void addInput(long bytes) {
        ownInputBytes += bytes;
        allInputBytes.addAndGet(bytes);
    }
}
