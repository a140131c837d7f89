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
 * Finds a dead connection of an address that has reached a connection limit, and closes it. A NAT gateway or client host that restarts leaves such
 * connections behind. Thread-safe: each socket is examined by its own event loop.
 */
final class DeadConnections {

    /** The pause after a search that found nothing. A client that leaks connections may be refused thousands of times per second. */
    private static final long SEARCH_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final class Address {
        final Set<SocketLink> links = new LinkedHashSet<>(2);
        long nextSearchNanos = System.nanoTime();
    }

    /** Guarded by this, as are the values. */
    private final Map<InetAddress, Address> addresses = new HashMap<>();

    synchronized void add(SocketLink link) {
        addresses
                .computeIfAbsent(link.peer().getAddress(), first -> new Address())
                .links
                .add(link);
    }

    synchronized void remove(SocketLink link) {
        addresses.computeIfPresent(link.peer().getAddress(), (key, address) -> {
            address.links.remove(link);
            return address.links.isEmpty() ? null : address;
        });
    }

    /**
     * Closes at most one connection.
     *
     * @param unusedMsMax how long a live client may take to send its first request
     * @param result called on any event loop; true if a connection was closed and no longer counts toward the limits
     */
    void closeOne(InetAddress address, long unusedMsMax, Consumer<Boolean> result) {
        Map<LoopServices, List<SocketLink>> byLoop = new LinkedHashMap<>();
        for (SocketLink link : linksToSearch(address)) {
            byLoop.computeIfAbsent(link.loop(), first -> new ArrayList<>()).add(link);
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

    private synchronized List<SocketLink> linksToSearch(InetAddress key) {
        Address address = addresses.get(key);
        return address == null || System.nanoTime() - address.nextSearchNanos < 0
                ? List.of()
                : List.copyOf(address.links);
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
        List<SocketLink> links = loops.next();
        LoopServices loop = links.get(0).loop();
        loop.execute(() -> {
            List<SocketLink> silent =
                    links.stream().filter(link -> link.isDead(unusedMsMax)).toList();
            if (silent.isEmpty()) {
                search(loops, unusedMsMax, result);
                return;
            }
            // If this server has paused, the pings of a live client are still in its socket.
            silent.get(0).afterNextPoll(() -> {
                for (SocketLink link : silent) {
                    if (link.isDead(unusedMsMax)) {
                        link.closeAsDead();
                        loop.execute(() -> result.accept(true)); // Runs after the task that reports the close.
                        return;
                    }
                }
                search(loops, unusedMsMax, result);
            });
        });
    }
}
