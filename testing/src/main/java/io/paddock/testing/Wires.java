package io.paddock.testing;

import io.netty.channel.Channel;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** All client connections of one server, and the faults to inject into them. Thread-safe. */
final class Wires implements Consumer<Channel> {

    /**
     * When to break the connection that sends the next write request: before the server reads the request, before the response, or after
     * it.
     */
    enum Break {
        BEFORE_WRITE,
        BEFORE_ANSWER,
        AFTER_ANSWER
    }

    private final Journal journal;
    private final Set<Wire> open = ConcurrentHashMap.newKeySet();
    private final AtomicInteger clients = new AtomicInteger();
    private final AtomicReference<Break> nextBreak = new AtomicReference<>();
    private volatile boolean frozen;
    private volatile boolean cut;

    Wires(Journal journal) {
        this.journal = journal;
    }

    @Override
    public void accept(Channel channel) {
        channel.pipeline().addLast(new Wire(this, journal, "client " + clients.incrementAndGet()));
    }

    void opened(Wire wire) {
        open.add(wire);
    }

    void closed(Wire wire) {
        open.remove(wire);
    }

    void breakAt(Break where) {
        nextBreak.set(where);
    }

    /** Returns and clears the break that is planned for the next write, or null if there is none. Only one connection receives it. */
    Break takeBreak() {
        return nextBreak.get() == null ? null : nextBreak.getAndSet(null);
    }

    boolean isFrozen() {
        return frozen;
    }

    /** Freezes the connections: their traffic is queued in both directions until {@link #speak} is called. */
    void silence() {
        frozen = true;
    }

    /** Unfreezes the connections, and delivers the requests and responses that were queued meanwhile. */
    void speak() {
        frozen = false;
        open.forEach(Wire::release);
    }

    /** True after {@link #cutAll}. From then on, every new connection is closed at once. */
    boolean isCut() {
        return cut;
    }

    void breakAll() {
        open.forEach(Wire::cut);
    }

    void cutAll() {
        cut = true;
        breakAll();
    }

    /**
     * Called when the server stops gracefully. Unfreezes the connections, and discards the traffic that was queued while they were frozen.
     */
    void onServerStop() {
        frozen = false;
        open.forEach(Wire::discardHeldTraffic);
    }

    /** Returns a future that completes when all sockets have been polled after this call. */
    CompletableFuture<Void> nextPoll() {
        return CompletableFuture.allOf(open.stream().map(Wire::nextPoll).toArray(CompletableFuture<?>[]::new));
    }

    /** Returns the sessions that have an open connection. The set is empty while the connections are frozen. */
    Set<Long> connectedSessions() {
        Set<Long> sessions = new TreeSet<>();
        if (!frozen) {
            open.forEach(wire -> sessions.add(wire.sessionId()));
            sessions.remove(0L);
        }
        return sessions;
    }
}
