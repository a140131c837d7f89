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

/**
 * The sessions of the open web console pages. Each is identified by a random token, which the page sends with every request. Owned by the
 * AdminServer's event loop.
 */
final class ConsoleSessions {

    private static final int MAX = 32;
    private static final int TOKEN_BYTES = 16;
    private static final long TICK_SECONDS = 5;

    /**
     * A page that is not visible sends no requests. Its session is closed after this idle time, and the page reconnects when it is used
     * again. The timeout also ends the session of a browser that has crashed.
     */
    private static final long IDLE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    /**
     * A page uses its token at once. A page that never got its token cannot close the session, and asks for another every 2 s. With only the
     * idle timeout, one such page would take all sessions.
     */
    private static final long UNUSED_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final InProcessConnector connector;
    private final LongSupplier nanos;
    private final Map<String, ConsoleSession> byToken = new HashMap<>();
    private final SecureRandom random = new SecureRandom();
    private ScheduledFuture<?> ticks;

    /** @param nanos the monotonic clock */
    ConsoleSessions(InProcessConnector connector, LongSupplier nanos) {
        this.connector = connector;
        this.nanos = nanos;
    }

    /** Returns the session with this token and records its activity, or returns null if there is none. */
    ConsoleSession of(String token) {
        ConsoleSession session = token == null ? null : byToken.get(token);
        if (session != null) {
            session.recordActivity(nanos.getAsLong());
        }
        return session;
    }

    /** Returns true if the session with this ID belongs to a page of this server. */
    boolean contains(long id) {
        return byToken.values().stream().anyMatch(session -> session.id() == id);
    }

    ConsoleSession begin(Credentials credentials, Executor eventLoop) {
        if (byToken.size() >= MAX) {
            throw new Refusal(
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    "FULL",
                    MAX + " console pages are open, which is the limit. Close one.");
        }
        byte[] secret = new byte[TOKEN_BYTES];
        random.nextBytes(secret);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
        ConsoleSession session =
                new ConsoleSession(token, connector, credentials, eventLoop, nanos, this::onSessionClosed);
        byToken.put(token, session);
        if (ticks == null) {
            ticks = ((EventExecutor) eventLoop)
                    .scheduleAtFixedRate(this::tick, TICK_SECONDS, TICK_SECONDS, TimeUnit.SECONDS);
        }
        return session;
    }

    private void onSessionClosed(ConsoleSession session) {
        byToken.remove(session.token());
        if (byToken.isEmpty() && ticks != null) {
            ticks.cancel(false);
            ticks = null;
        }
    }

    private void tick() {
        long nowNanos = nanos.getAsLong();
        for (ConsoleSession session : List.copyOf(byToken.values())) {
            if (nowNanos - session.lastActivityNanos() > (session.isUsed() ? IDLE_NANOS_MAX : UNUSED_NANOS_MAX)) {
                session.close();
            }
        }
    }
}
