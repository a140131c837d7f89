package io.paddock.server.admin.console;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The pages that are open, by their tokens. Owned by the thread of the port. */
final class ConsoleSessions {

    private static final int MAX = 32;
    private static final int TOKEN_BYTES = 16;
    private static final long TICK_SECONDS = 15;

    /** A page that nobody looks at asks nothing, and costs nothing from then on. It comes again when somebody does. */
    private static final long SILENCE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    private final InProcessConnector door;
    private final LongSupplier nanos;
    private final Map<String, ConsoleSession> byToken = new HashMap<>();
    private final SecureRandom random = new SecureRandom();
    private ScheduledFuture<?> ticks;

    /** @param nanos the monotonic clock */
    ConsoleSessions(InProcessConnector door, LongSupplier nanos) {
        this.door = door;
        this.nanos = nanos;
    }

    /** Null if there is none. */
    ConsoleSession of(String token) {
        ConsoleSession visit = token == null ? null : byToken.get(token);
        if (visit != null) {
            visit.heard(nanos.getAsLong());
        }
        return visit;
    }

    ConsoleSession begin(Credentials from, Executor port) {
        if (byToken.size() >= MAX) {
            throw new Refusal(
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    "FULL",
                    MAX + " console pages are open, which is the limit. Close one.");
        }
        byte[] secret = new byte[TOKEN_BYTES];
        random.nextBytes(secret);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
        ConsoleSession visit = new ConsoleSession(token, door, from, port, nanos, this::ended);
        byToken.put(token, visit);
        if (ticks == null) {
            ticks = ((EventExecutor) port)
                    .scheduleAtFixedRate(this::tick, TICK_SECONDS, TICK_SECONDS, TimeUnit.SECONDS);
        }
        return visit;
    }

    private void ended(ConsoleSession visit) {
        byToken.remove(visit.token());
        if (byToken.isEmpty() && ticks != null) {
            ticks.cancel(false);
            ticks = null;
        }
    }

    private void tick() {
        long nowNanos = nanos.getAsLong();
        for (ConsoleSession visit : List.copyOf(byToken.values())) {
            if (nowNanos - visit.heardNanos() > SILENCE_NANOS_MAX) {
                visit.end("The session was closed because the page was idle");
            } else {
                visit.stream().keepOpen();
            }
        }
    }
}
