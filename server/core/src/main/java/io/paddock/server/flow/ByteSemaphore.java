package io.paddock.server.flow;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/**
 * Bounds the memory that all event loops use for one purpose. No method blocks: a caller that must wait is called back, in the order of
 * arrival.
 *
 * <p>A caller requests bytes with a {@link Ticket}. A ticket is granted while the bytes in use are below the limit. The limit is therefore
 * exceeded by one ticket at most, and a ticket of any size is eventually granted. Thread-safe.
 */
public final class ByteSemaphore {

    /** A request for a number of bytes. The owner must {@linkplain #release release} the ticket whether or not it was granted. */
    static final class Ticket {
        private final long bytes;
        private final Runnable onGranted;
        private volatile boolean granted;

        private Ticket(long bytes, Runnable onGranted) {
            this.bytes = bytes;
            this.onGranted = onGranted;
        }

        boolean isGranted() {
            return granted;
        }
    }

    /** The immutable state of the semaphore. The list of waiting tickets is empty unless the limit is reached. */
    private record State(long usedBytes, List<Ticket> waiting) {}

    private final long bytesMax;
    private final AtomicReference<State> state = new AtomicReference<>(new State(0, List.of()));

    public ByteSemaphore(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    public long usedBytes() {
        return state.get().usedBytes;
    }

    boolean isFull() {
        return usedBytes() >= bytesMax;
    }

    /** @param onGranted runs on the thread that frees the bytes, unless the ticket is granted at once */
    Ticket acquire(long bytes, Runnable onGranted) {
        Ticket ticket = new Ticket(bytes, onGranted);
        if (tryAcquire(bytes)) {
            ticket.granted = true;
        } else {
            change(now -> {
                List<Ticket> waiting = new ArrayList<>(now.waiting);
                waiting.add(ticket);
                return new State(now.usedBytes, waiting);
            });
        }
        return ticket;
    }

    /** Acquires the bytes if they are available without waiting. The caller must return them with {@link #add}. */
    boolean tryAcquire(long bytes) {
        State before = state.getAndUpdate(
                now -> now.usedBytes < bytesMax ? new State(now.usedBytes + bytes, now.waiting) : now);
        return before.usedBytes < bytesMax;
    }

    void release(Ticket ticket) {
        change(now -> {
            if (ticket.granted || !now.waiting.contains(ticket)) {
                return new State(now.usedBytes - ticket.bytes, now.waiting);
            }
            List<Ticket> waiting = new ArrayList<>(now.waiting);
            waiting.remove(ticket);
            return new State(now.usedBytes, waiting);
        });
    }

    /** Counts bytes that are already in use, or releases bytes if the number is negative. */
    void add(long bytes) {
        change(now -> new State(now.usedBytes + bytes, now.waiting));
    }

    /** Applies the change, and grants the oldest tickets in the same atomic step. */
    private void change(UnaryOperator<State> change) {
        while (true) {
            State before = state.get();
            State changed = change.apply(before);
            List<Ticket> waiting = changed.waiting;
            long usedBytes = changed.usedBytes;
            int grants = 0;
            while (usedBytes < bytesMax && grants < waiting.size()) {
                usedBytes += waiting.get(grants++).bytes;
            }
            State after =
                    grants == 0 ? changed : new State(usedBytes, List.copyOf(waiting.subList(grants, waiting.size())));
            if (state.compareAndSet(before, after)) {
                for (int i = 0; i < grants; i++) {
                    waiting.get(i).granted = true;
                    waiting.get(i).onGranted.run();
                }
                return;
            }
        }
    }
}
