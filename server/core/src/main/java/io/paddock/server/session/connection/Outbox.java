package io.paddock.server.session.connection;

import io.paddock.common.wire.WireOutput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Collects the output for the connections of one event loop until the tree lock is released, then sends it and closes connections. Owned by
 * the event loop.
 */
public final class Outbox {

    /**
     * A connection keeps a buffer up to this size. Borrowing small buffers from the pool too would cost each response two GC write
     * barriers.
     */
    public static final int OWN_BYTES_MAX = 4 << 10;

    private static final int FIRST_BYTES = 256;

    /**
     * The pool of larger buffers, which connections borrow until the next flush. The most recently used is first, because it may still be
     * in the CPU cache.
     */
    private final ArrayDeque<WireOutput> spare = new ArrayDeque<>();

    private final int spareBytesMax;
    private long spareBytes;
    private final List<Connection> withOutput = new ArrayList<>();
    private final List<Connection> closing = new ArrayList<>();

    private final Predicate<Connection> allowsOutput;

    /** @param allowsOutput if false, a flush leaves the connection's output in place until the connection is listed again by {@link #of} */
    public Outbox(int spareBytesMax, Predicate<Connection> allowsOutput) {
        this.spareBytesMax = spareBytesMax;
        this.allowsOutput = allowsOutput;
    }

    /** Returns the connection's output, and lists the connection for the next flush. The result is valid until {@link #flush}. */
    public Output of(Connection connection) {
        Output output = connection.output();
        if (!output.listed) {
            output.listed = true;
            withOutput.add(connection);
            if (output.buffer == null) {
                output.buffer = takeSpare();
            }
        }
        return output;
    }

    /** The number of connections that the next flush sends to. */
    public int receivers() {
        return withOutput.size();
    }

    public void closeAfterFlush(Connection connection) {
        if (connection.isMuted()) {
            of(connection); // Retry the withheld output: a leader may have confirmed the session meanwhile.
        }
        closing.add(connection);
    }

    /** Sends all output. Then it closes connections, and calls {@code onClose} just before each. */
    public void flush(Consumer<Connection> onClose) {
        for (int i = 0; i < withOutput.size(); i++) {
            send(withOutput.get(i));
        }
        withOutput.clear();
        for (int i = 0; i < closing.size(); i++) {
            Connection connection = closing.get(i);
            onClose.accept(connection);
            connection.link().close();
        }
        closing.clear();
    }

    private void send(Connection connection) {
        Output output = connection.output();
        if (!output.listed) {
            // An earlier flush sent this output and then threw an exception. The server is stopping now, and must
            // still close its connections.
            return;
        }
        output.listed = false;
        if (!allowsOutput.test(connection)) {
            output.references().encodeCaptures();
            return;
        }
        ClientLink transport = connection.link();
        boolean socketWasFull = !transport.isWritable();
        long bytes = output.length();
        output.moveTo(transport);
        transport.flush();
        connection.credit().onFlushed(bytes, socketWasFull);
        if (output.buffer.array().length > OWN_BYTES_MAX) {
            recycle(output.buffer);
            output.buffer = null;
        }
    }

    private WireOutput takeSpare() {
        WireOutput buffer = spare.pollFirst();
        if (buffer == null) {
            return new WireOutput(FIRST_BYTES);
        }
        spareBytes -= buffer.array().length;
        return buffer;
    }

    private void recycle(WireOutput buffer) {
        if (buffer.array().length > spareBytesMax) {
            return;
        }
        spare.addFirst(buffer);
        spareBytes += buffer.array().length;
        while (spareBytes > spareBytesMax) {
            spareBytes -= spare.removeLast().array().length;
        }
    }
}
