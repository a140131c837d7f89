package io.paddock.server.clientport;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Finds and closes a dead connection, whose client is gone, when the client's IP address has reached a connection limit. A NAT gateway or
 * client host that restarts leaves such connections behind. Thread-safe: each socket is examined by its own event loop.
 */
final class DeadConnections {

    /** The pause after a search that found nothing. A client that leaks connections may be refused thousands of times per second. */
    private static final long SEARCH_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final class Address {
        final Set<SocketLink> sockets = new LinkedHashSet<>(2);
        long nextSearchNanos = System.nanoTime();
    }

    /** The map and its values are guarded by {@code this}. */
    private final Map<InetAddress, Address> addresses = new HashMap<>();

    synchronized void add(SocketLink socket) {
        addresses
                .computeIfAbsent(socket.peer().getAddress(), first -> new Address())
                .sockets
                .add(socket);
    }

    synchronized void remove(SocketLink socket) {
        addresses.computeIfPresent(socket.peer().getAddress(), (key, address) -> {
            address.sockets.remove(socket);
            return address.sockets.isEmpty() ? null : address;
        });
    }

    /**
     * Closes at most one connection.
     *
     * @param unusedMsMax how long a live client may take to send its first request
     * @param result called on any event loop; receives true if a connection was closed and no longer counts toward the limits
     */
    void closeOne(InetAddress address, long unusedMsMax, Consumer<Boolean> result) {
        Map<LoopServices, List<SocketLink>> byLoop = new LinkedHashMap<>();
        for (SocketLink socket : socketsToSearch(address)) {
            byLoop.computeIfAbsent(socket.loop(), first -> new ArrayList<>()).add(socket);
        }
        if (byLoop.isEmpty()) {
            result.accept(false);
            return;
        }
        search(byLoop.values().iterator(), unusedMsMax, closed -> {
            if (!closed) {
                pauseSearching(address);
            }
            result.accept(closed);
        });
    }

    private synchronized List<SocketLink> socketsToSearch(InetAddress key) {
        Address address = addresses.get(key);
        return address == null || System.nanoTime() - address.nextSearchNanos < 0
                ? List.of()
                : List.copyOf(address.sockets);
    }

    private synchronized void pauseSearching(InetAddress key) {
        Address address = addresses.get(key);
        if (address != null) {
            address.nextSearchNanos = System.nanoTime() + SEARCH_PAUSE_NANOS;
        }
    }

    private static void search(Iterator<List<SocketLink>> loops, long unusedMsMax, Consumer<Boolean> result) {
        if (!loops.hasNext()) {
            result.accept(false);
            return;
        }
        List<SocketLink> sockets = loops.next();
        LoopServices loop = sockets.get(0).loop();
        loop.execute(() -> {
            List<SocketLink> dead = sockets.stream()
                    .filter(socket -> socket.isDead(unusedMsMax))
                    .toList();
            if (dead.isEmpty()) {
                search(loops, unusedMsMax, result);
                return;
            }
            // Check again after the next poll. If this server has paused, a live client's pings are still unread in the
            // socket.
            dead.get(0).afterNextPoll(() -> {
                for (SocketLink socket : dead) {
                    if (socket.isDead(unusedMsMax)) {
                        socket.closeAsDead();
                        loop.execute(() -> result.accept(true)); // Runs after the task that reports the close.
                        return;
                    }
                }
                search(loops, unusedMsMax, result);
            });
        });
    }
}
