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
 * <p>While DNS does not respond, a name keeps its last known addresses: the ensemble must survive a DNS outage, and DNS
 * may itself depend on the ensemble. If DNS reports a name as unknown, the lookup fails, because the old address may
 * now belong to a server of another ensemble. The exception is a server that is known to be still at that address.
 *
 * <p>Owned by the event loop.
 */
public final class MemberNames {

    /** Resolves a host name as {@link InetAddress#getAllByName} does. */
    public interface DnsResolver {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    /** A resolver that gets no answer asks again after five seconds; one that does needs milliseconds. */
    static final long PATIENCE_MS = 1_000;

    /** Strangers can announce any name. Those that were not asked for longest are forgotten, and members are asked for again soon. */
    private static final int NAMES_MAX = 4_096;

    /** How the C libraries say EAI_AGAIN and EAI_SYSTEM. Java tells nothing but their words. */
    private static final List<String> NO_ANSWER = List.of("temporary failure", "try again", "system error");

    private static final Logger LOG = LoggerFactory.getLogger(MemberNames.class);

    private record PendingLookup(Consumer<InetAddress[]> found, Consumer<String> failed) {}

    private static final class Name {
        private final String host;
        private final List<PendingLookup> questions = new ArrayList<>();

        /** Null if the service has never known it, or has said since that it does not. */
        private InetAddress[] last;

        /** The last that it was known to have, whatever was said since. */
        private InetAddress[] former = {};

        /** One at a time: Java lets further ones wait for the first, and they would take all helpers. */
        private boolean lookedUp;

        private long lookUps;

        /** The present look-up has got no answer in time. */
        private boolean late;

        /** The last that is known of the service is that it did not answer. */
        private boolean unanswered;

        Name(String host) {
            this.host = host;
        }
    }

    private final ScheduledExecutorService loop;
    private final Executor helpers;
    private final DnsResolver service;
    private final Map<String, Name> names = new LinkedHashMap<>(16, 0.75f, true);
    private BiPredicate<String, InetAddress> vouches = (host, address) -> false;

    public MemberNames(ScheduledExecutorService loop, Executor helpers, DnsResolver service) {
        this.loop = loop;
        this.helpers = helpers;
        this.service = service;
    }

    /** Sets the check of whether a server whose name no longer resolves is still at a former address. */
    public void trust(BiPredicate<String, InetAddress> isThere) {
        vouches = isThere;
    }

    /** Answers on the loop and never from within this call, with at least one address or with what is wrong. */
    public void lookUp(String host, Consumer<InetAddress[]> found, Consumer<String> failed) {
        Name name = names.computeIfAbsent(host, Name::new);
        if (names.size() > NAMES_MAX) {
            names.remove(names.keySet().iterator().next());
        }
        InetAddress[] last = name.last;
        if (name.lookedUp && name.late && last != null) {
            onLoop(() -> found.accept(last));
        } else {
            name.questions.add(new PendingLookup(found, failed));
        }
        if (!name.lookedUp) {
            begin(name);
        }
    }

    private void begin(Name name) {
        name.lookedUp = true;
        name.late = false;
        long lookUp = ++name.lookUps;
        try {
            helpers.execute(() -> ask(name));
            if (name.last != null) {
                var unused = loop.schedule(() -> onLate(name, lookUp), PATIENCE_MS, TimeUnit.MILLISECONDS);
            }
        } catch (RejectedExecutionException closed) {
            onLoop(() -> answer(name, null, "this server is shutting down"));
        }
    }

    /** On a helper. */
    private void ask(Name name) {
        try {
            InetAddress[] addresses = service.lookUp(name.host);
            onLoop(() -> onAnswer(name, addresses));
        } catch (UnknownHostException e) {
            onLoop(() -> onFailure(name, String.valueOf(e.getMessage())));
        }
    }

    private void onLate(Name name, long lookUp) {
        if (name.lookedUp && name.lookUps == lookUp) {
            name.late = true;
            onUnanswered(name, "no answer within " + PATIENCE_MS + " ms");
        }
    }

    private void onFailure(Name name, String message) {
        name.lookedUp = false;
        String reason = message.substring(message.startsWith(name.host) ? name.host.length() : 0)
                .toLowerCase(Locale.ROOT);
        if (reason.isEmpty()) {
            // Java repeats a failure for a second, with the name alone. It may be one that somebody else has met, and
            // so teaches nothing.
            answer(name, name.unanswered ? name.last : null, unknown(name));
        } else if (NO_ANSWER.stream().anyMatch(reason::contains)) {
            onUnanswered(name, message);
        } else {
            onAnswer(name, null);
        }
    }

    private static String unknown(Name name) {
        return "DNS lookup of " + name.host + " failed";
    }

    private void onUnanswered(Name name, String why) {
        if (!name.unanswered && name.last != null) {
            LOG.warn(
                    "DNS lookup of {} failed ({}); using last known address {}",
                    name.host,
                    why,
                    name.last[0].getHostAddress());
        }
        name.unanswered = true;
        answer(name, name.last, unknown(name));
    }

    private void onAnswer(Name name, InetAddress[] addresses) {
        name.lookedUp = false;
        name.unanswered = false;
        name.last = addresses;
        name.former = addresses == null ? name.former : addresses;
        answer(name, name.last, unknown(name));
    }

    private void answer(Name name, InetAddress[] told, String otherwise) {
        InetAddress[] addresses = told != null
                ? told
                : Arrays.stream(name.former)
                        .filter(address -> vouches.test(name.host, address))
                        .toArray(InetAddress[]::new);
        List<PendingLookup> asked = List.copyOf(name.questions);
        name.questions.clear();
        for (PendingLookup question : asked) {
            if (addresses.length > 0) {
                question.found().accept(addresses);
            } else {
                question.failed().accept(otherwise);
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
