package io.paddock.client.micrometer;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.paddock.client.ClientBuilder;
import io.paddock.client.RequestListener;
import io.paddock.client.SessionListener;
import io.paddock.client.SessionState;
import io.paddock.common.OpCode;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Records metrics for the requests and sessions of clients. Clients with the same name share their meters:
 *
 * <table>
 *   <caption>The meters, each with the tag {@code client}</caption>
 * <tr><th>{@code paddock.client.requests}</th><td>a timer from the call to its result, tagged with {@code operation} and {@code outcome}:
 * {@code ok}, {@code refused}, {@code did_not_happen}, {@code may_have_happened}, {@code cancelled}</td></tr>
 *   <tr><th>{@code paddock.client.connected}</th><td>1 while at least one client with this name is connected, else 0</td></tr>
 *   <tr><th>{@code paddock.client.connections.lost}</th><td>connections that broke</td></tr>
 *   <tr><th>{@code paddock.client.sessions.expired}</th><td>sessions that were lost, with their ephemeral znodes</td></tr>
 * </table>
 *
 * <p>Thread-safe.
 */
public final class ClientMetrics implements RequestListener, SessionListener {

    /**
     * The number of connected clients, by registry and name. A registry keeps only the first gauge with the same name and tags, so all
     * instances must update the counter that this gauge reads. Guarded by the map's monitor.
     */
    private static final Map<MeterRegistry, Map<String, AtomicInteger>> CONNECTED_CLIENTS = new WeakHashMap<>();

    private final MeterRegistry registry;
    private final Tags tags;
    private final Counter lost;
    private final Counter expired;
    private final AtomicInteger connectedClients;
    /** Used if the application registers this object as a listener itself, instead of calling {@link #on}. */
    private final SessionListener ownSession = new SessionMeters();

    /**
     * Registers the meters for one client name.
     *
     * @param client the value of the tag {@code client}; use only a few different names
     */
    public ClientMetrics(MeterRegistry registry, String client) {
        this.registry = registry;
        this.tags = Tags.of("client", client);
        this.lost = Counter.builder("paddock.client.connections.lost")
                .description("Connections that broke")
                .tags(tags)
                .register(registry);
        this.expired = Counter.builder("paddock.client.sessions.expired")
                .description("Sessions that were lost, with their ephemeral znodes")
                .tags(tags)
                .register(registry);
        synchronized (CONNECTED_CLIENTS) {
            this.connectedClients = CONNECTED_CLIENTS
                    .computeIfAbsent(registry, key -> new HashMap<>())
                    .computeIfAbsent(client, name -> new AtomicInteger());
        }
        Gauge.builder("paddock.client.connected", connectedClients, count -> Math.min(count.get(), 1))
                .description("1 while at least one client with this name is connected")
                .strongReference(true)
                .tags(tags)
                .register(registry);
    }

    /** Records metrics for every client that the builder opens, and returns the builder. */
    public ClientBuilder on(ClientBuilder builder) {
        return builder.requestListener(this).listenerPerClient(SessionMeters::new);
    }

    @Override
    public Consumer<Throwable> onRequest(OpCode operation, String path) {
        Timer.Sample sample = Timer.start(registry);
        return failure -> sample.stop(Timer.builder("paddock.client.requests")
                .description("Time from a call to its result")
                .tags(tags)
                .tag("operation", Operations.name(operation))
                .tag("outcome", Operations.outcome(failure))
                .register(registry));
    }

    @Override
    public void onSession(SessionState state) {
        ownSession.onSession(state);
    }

    /** Turns the session states of one client into updates of the shared meters. */
    private final class SessionMeters implements SessionListener {

        private boolean connected;

        @Override
        public synchronized void onSession(SessionState state) {
            if (connected && state == SessionState.CONNECTING) {
                lost.increment();
            }
            if (connected != state.isConnected()) {
                connected = state.isConnected();
                connectedClients.addAndGet(connected ? 1 : -1);
            }
            if (state == SessionState.EXPIRED) {
                expired.increment();
            }
        }
    }
}
