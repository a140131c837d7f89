package io.paddock.server.clientport;

import java.net.InetAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts connections, in all and by address. Any thread. Limits of 0 or less are none. */
final class ConnectionLimits {

    private final DeadConnections dead = new DeadConnections();
    private volatile int perAddressMax;
    private final int totalMax;
    private final AtomicInteger total = new AtomicInteger();
    private final ConcurrentHashMap<InetAddress, Integer> byAddress = new ConcurrentHashMap<>();

    ConnectionLimits(int perAddressMax, int totalMax) {
        this.perAddressMax = perAddressMax;
        this.totalMax = totalMax;
    }

    /** For connections to come: those that are there stay. */
    void limitPerAddress(int max) {
        perAddressMax = max;
    }

    /** Null if the connection may stay; it counts until {@link #leave}. Else why not. */
    String enter(InetAddress address) {
        int all = total.incrementAndGet();
        if (totalMax > 0 && all > totalMax) {
            total.decrementAndGet();
            return "Too many connections " + all + " - max is " + totalMax;
        }
        int here = byAddress.merge(address, 1, Integer::sum);
        int hereMax = perAddressMax;
        if (hereMax > 0 && here > hereMax) {
            leave(address);
            return "Too many connections from /" + address.getHostAddress() + " - max is " + hereMax;
        }
        return null;
    }

    void leave(InetAddress address) {
        total.decrementAndGet();
        byAddress.computeIfPresent(address, (key, count) -> count == 1 ? null : count - 1);
    }

    int countOf(InetAddress address) {
        return byAddress.getOrDefault(address, 0);
    }

    DeadConnections dead() {
        return dead;
    }

    int total() {
        return total.get();
    }
}
