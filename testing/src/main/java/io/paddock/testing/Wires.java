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

    /** The point in the next write at which that write's connection breaks. */
    enum Break {
        BEFORE_WRITE,
        BEFORE_ANSWER,
        AFTER_ANSWER
    }

    private final Journal journal;
    private final Set<Wire> open = ConcurrentHashMap.newKeySet();
    private final AtomicInteger clients = new AtomicInteger();
    private final AtomicReference<Break> nextBreak = new AtomicReference<>();
    private volatile boolean silent;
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

    boolean isSilent() {
        return silent;
    }

    void silence() {
        silent = true;
    }

    /** Unfreezes the connections, and delivers the held traffic in both directions. */
    void speak() {
        silent = false;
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

    /** Called when the server stops gracefully. Unfreezes the connections, and discards the held traffic. */
    void end() {
        silent = false;
        open.forEach(Wire::forget);
    }

    /** Returns a future that completes when all sockets have been polled after this call. */
    CompletableFuture<Void> nextLook() {
        return CompletableFuture.allOf(open.stream().map(Wire::nextLook).toArray(CompletableFuture<?>[]::new));
    }

    /** Returns the sessions that have an open connection. The set is empty while the connections are frozen. */
    Set<Long> heardSessions() {
        Set<Long> sessions = new TreeSet<>();
        if (!silent) {
            open.forEach(wire -> sessions.add(wire.sessionId()));
            sessions.remove(0L);
        }
        return sessions;
    }
}
