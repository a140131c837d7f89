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

    /** What is to happen to the connection that brings a write now; null for nothing. Only one gets it. */
    Break takeBreak() {
        return nextBreak.get() == null ? null : nextBreak.getAndSet(null);
    }

    boolean isSilent() {
        return silent;
    }

    void silence() {
        silent = true;
    }

    /** What was held back since the silence began arrives, in both directions. */
    void speak() {
        silent = false;
        open.forEach(Wire::release);
    }

    /** True for good: there is no connection any more. */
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

    /** The server ends in order: nothing is held back any more, and what was is lost. */
    void end() {
        silent = false;
        open.forEach(Wire::forget);
    }

    /** Completes when all sockets have been looked at since this call. */
    CompletableFuture<Void> nextLook() {
        return CompletableFuture.allOf(open.stream().map(Wire::nextLook).toArray(CompletableFuture<?>[]::new));
    }

    /** Sessions whose clients can be heard. */
    Set<Long> heardSessions() {
        Set<Long> sessions = new TreeSet<>();
        if (!silent) {
            open.forEach(wire -> sessions.add(wire.sessionId()));
            sessions.remove(0L);
        }
        return sessions;
    }
}
