package io.paddock.server.peerport.names;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves the host names of the servers. Each request looks the name up again, on a helper thread because DNS can be
 * slow.
 *
 * <p>While DNS does not respond, a name keeps its last known addresses: the ensemble must survive a DNS outage, and DNS may itself depend
 * on the ensemble. If DNS reports a name as unknown, the lookup fails, because the old address may now belong to a server of another
 * ensemble. As an exception, the old address is still used if the server is known to be at that address (see {@link #trust}).
 *
 * <p>Owned by the event loop.
 */
public final class MemberNames {

    /** Resolves a host name as {@link InetAddress#getAllByName} does. */
    public interface DnsResolver {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    /**
     * How long to wait for DNS before the last known addresses are used. A working lookup takes milliseconds, and a resolver retries
     * only after 5 s.
     */
    static final long DNS_TIMEOUT_MS = 1_000;

    /**
     * Bounds the cache, because an unknown peer can announce any name. The least recently used name is evicted; members' names are
     * looked up again soon.
     */
    private static final int NAMES_MAX = 4_096;

    /** The C libraries' messages for EAI_AGAIN and EAI_SYSTEM. Java exposes only the message, not the error code. */
    private static final List<String> NO_RESPONSE_MESSAGES = List.of("temporary failure", "try again", "system error");

    private static final Logger LOG = LoggerFactory.getLogger(MemberNames.class);

    private record PendingLookup(Consumer<InetAddress[]> found, Consumer<String> failed) {}

    private static final class Name {
        private final String host;
        private final List<PendingLookup> pending = new ArrayList<>();

        /** The last resolved addresses. Null if the name has never resolved, or if DNS has since reported it as unknown. */
        private InetAddress[] last;

        /** The last resolved addresses, even if DNS has since reported the name as unknown. */
        private InetAddress[] former = {};

        /**
         * True while a lookup runs. Only one runs per name: Java blocks further lookups until the first finishes, so they would occupy all
         * helper threads.
         */
        private boolean lookupRunning;

        private long lookupCount;

        /** True if the running lookup has exceeded {@link #DNS_TIMEOUT_MS}. */
        private boolean late;

        /** True if the last lookup with a known outcome got no response from DNS. */
        private boolean noResponse;

        Name(String host) {
            this.host = host;
        }
    }

    private final ScheduledExecutorService loop;
    private final Executor helpers;
    private final DnsResolver resolver;
    private final Map<String, Name> names = new LinkedHashMap<>(16, 0.75f, true);
    private BiPredicate<String, InetAddress> isStillAt = (host, address) -> false;

    public MemberNames(ScheduledExecutorService loop, Executor helpers, DnsResolver resolver) {
        this.loop = loop;
        this.helpers = helpers;
        this.resolver = resolver;
    }

    /** Sets the predicate that tests whether a server is still at a former address. It is used when the server's name no longer resolves. */
    public void trust(BiPredicate<String, InetAddress> isThere) {
        isStillAt = isThere;
    }

    /**
     * Resolves a host name. Calls {@code found} with at least one address, or {@code failed} with the reason. The callback runs on the
     * event loop, and never within this call.
     */
    public void lookUp(String host, Consumer<InetAddress[]> found, Consumer<String> failed) {
        Name name = names.computeIfAbsent(host, Name::new);
        if (names.size() > NAMES_MAX) {
            names.remove(names.keySet().iterator().next());
        }
        InetAddress[] last = name.last;
        if (name.lookupRunning && name.late && last != null) {
            onLoop(() -> found.accept(last));
        } else {
            name.pending.add(new PendingLookup(found, failed));
        }
        if (!name.lookupRunning) {
            begin(name);
        }
    }

    private void begin(Name name) {
        name.lookupRunning = true;
        name.late = false;
        long lookUp = ++name.lookupCount;
        try {
            helpers.execute(() -> resolve(name));
            if (name.last != null) {
                var _ = loop.schedule(() -> onLate(name, lookUp), DNS_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            }
        } catch (RejectedExecutionException closed) {
            onLoop(() -> complete(name, null, "this server is shutting down"));
        }
    }

    /** Runs on a helper thread. */
    private void resolve(Name name) {
        try {
            InetAddress[] addresses = resolver.lookUp(name.host);
            onLoop(() -> onResponse(name, addresses));
        } catch (UnknownHostException e) {
            onLoop(() -> onFailure(name, String.valueOf(e.getMessage())));
        }
    }

    private void onLate(Name name, long lookUp) {
        if (name.lookupRunning && name.lookupCount == lookUp) {
            name.late = true;
            onNoResponse(name, "no answer within " + DNS_TIMEOUT_MS + " ms");
        }
    }

    private void onFailure(Name name, String message) {
        name.lookupRunning = false;
        String reason = message.substring(message.startsWith(name.host) ? name.host.length() : 0)
                .toLowerCase(Locale.ROOT);
        if (reason.isEmpty()) {
            // Java caches a failure for 1 s, and then reports only the name. The failed lookup may have come from other
            // code, so its cause is unknown.
            complete(name, name.noResponse ? name.last : null, unknown(name));
        } else if (NO_RESPONSE_MESSAGES.stream().anyMatch(reason::contains)) {
            onNoResponse(name, message);
        } else {
            onResponse(name, null);
        }
    }

    private static String unknown(Name name) {
        return "DNS lookup of " + name.host + " failed";
    }

    private void onNoResponse(Name name, String reason) {
        if (!name.noResponse && name.last != null) {
            LOG.warn(
                    "DNS lookup of {} failed ({}); using last known address {}",
                    name.host,
                    reason,
                    name.last[0].getHostAddress());
        }
        name.noResponse = true;
        complete(name, name.last, unknown(name));
    }

    private void onResponse(Name name, InetAddress[] addresses) {
        name.lookupRunning = false;
        name.noResponse = false;
        name.last = addresses;
        name.former = addresses == null ? name.former : addresses;
        complete(name, name.last, unknown(name));
    }

    private void complete(Name name, InetAddress[] resolved, String failure) {
        InetAddress[] addresses = resolved != null
                ? resolved
                : Arrays.stream(name.former)
                        .filter(address -> isStillAt.test(name.host, address))
                        .toArray(InetAddress[]::new);
        List<PendingLookup> waiting = List.copyOf(name.pending);
        name.pending.clear();
        for (PendingLookup lookup : waiting) {
            if (addresses.length > 0) {
                lookup.found().accept(addresses);
            } else {
                lookup.failed().accept(failure);
            }
        }
    }

    private void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException closed) {
            LOG.trace("Dropping a DNS result, because the port is closed");
        }
    }
}
