package io.paddock.server.admin.jmx;

import io.paddock.server.admin.FourLetterWords;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.ServerView;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.metrics.Metrics;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.management.ObjectName;

/**
 * Exposes a server of this process through JMX, under ZooKeeper's MBean names (operations, section 12). It costs
 * nothing until a JMX client queries it. Thread-safe.
 */
public final class ManagedServer implements AutoCloseable {

    static final String CLIENTS = "Connections";
    static final String LEARNERS = "Learner_Connections";

    private static final long CACHE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long CACHE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** The connection list is cached for this multiple of its build time, so a large scrape spends little of its time on rebuilding the list. */
    private static final int CACHE_TIME_FACTOR = 10;

    /**
     * Above this many connections, a connection missing from the cache counts as closed. Rebuilding the list on each miss would make a scrape
     * take minutes.
     */
    private static final int REBUILD_ON_MISS_MAX = 500;

    private final ServerConfig config;
    private final ServerView server;
    private final ServerBeans serverBeans;
    private final MemberBeans memberBeans;
    private final ClientBeans clients;
    /** Set before the server is registered. */
    private BeanPath root;

    /** The cached result of {@link #connections}, or null if it has expired. */
    private final AtomicReference<Map<ObjectName, Supplier<Bean>>> cache = new AtomicReference<>();

    /** @param fourLetterCommands the four-letter commands, which reset the same statistics as JMX */
    public ManagedServer(ServerConfig config, Metrics metrics, FourLetterWords fourLetterCommands, ServerView server) {
        this.config = config;
        this.server = server;
        long startMs = System.currentTimeMillis();
        serverBeans = new ServerBeans(config, metrics, fourLetterCommands, server, startMs);
        memberBeans = config.ensemble() == null ? null : new MemberBeans(config, metrics, server, startMs);
        clients = new ClientBeans(server);
    }

    /**
     * Exposes the server through JMX until {@link #close} is called.
     *
     * @param clientPort the bound client port; -1 if there is none
     */
    public void show(int clientPort) {
        root = BeanPath.of(
                memberBeans == null ? "StandaloneServer_port" + clientPort : "ReplicatedServer_id" + config.serverId());
        Registrations.add(this);
    }

    /** Call this when the server's role has changed. Returns at once. */
    public void onRoleChanged() {
        Registrations.refreshSoon();
    }

    @Override
    public void close() {
        Registrations.remove(this);
    }

    /** Returns the MBeans that should be registered now, each with its factory. Connections are not included. */
    Map<ObjectName, Supplier<Bean>> beans() {
        Map<ObjectName, Supplier<Bean>> beans = new LinkedHashMap<>();
        if (memberBeans == null) {
            beans.put(root.objectName(), () -> serverBeans.server("ZooKeeperServerBean"));
            beans.put(root.child("InMemoryDataTree").objectName(), serverBeans::tree);
            return beans;
        }
        beans.put(root.objectName(), () -> memberBeans.ensemble(root.names().get(0)));
        for (Peer peer : server.member().members().peers()) {
            String name = replica(peer.sid());
            beans.put(
                    root.child(name).objectName(),
                    () -> peer.sid() == config.serverId()
                            ? memberBeans.self(name, peer)
                            : memberBeans.other(name, peer));
        }
        Mode mode = server.mode();
        if (mode == Mode.NOT_SERVING) {
            beans.put(self().child("LeaderElection").objectName(), memberBeans::election);
        } else {
            beans.put(role(mode).objectName(), () -> roleBean(mode));
            beans.put(role(mode).child("InMemoryDataTree").objectName(), serverBeans::tree);
        }
        return beans;
    }

    private Bean roleBean(Mode mode) {
        return switch (mode) {
            case LEADER -> memberBeans.leading(serverBeans.server("quorum.LeaderBean"));
            case FOLLOWER -> memberBeans.following(serverBeans.server("quorum.FollowerBean"));
            case OBSERVER -> memberBeans.observing(serverBeans.server("ObserverBean"));
            case READ_ONLY, STANDALONE, NOT_SERVING -> serverBeans.server("quorum.ReadOnlyBean");
        };
    }

    private static String replica(long sid) {
        return "replica." + sid;
    }

    private BeanPath self() {
        return root.child(replica(config.serverId()));
    }

    private BeanPath role(Mode mode) {
        return self().child(
                        switch (mode) {
                            case LEADER -> "Leader";
                            case FOLLOWER -> "Follower";
                            case OBSERVER -> "Observer";
                            case READ_ONLY, STANDALONE, NOT_SERVING -> "ReadOnlyServer";
                        });
    }

    /**
     * Returns one of the {@link #connections}, or null if it does not exist. Uses the cache, because a JMX client that reads one connection
     * usually reads all of them, one by one.
     */
    Supplier<Bean> connection(ObjectName name) {
        Map<ObjectName, Supplier<Bean>> known = cache.get();
        Supplier<Bean> bean = known == null ? null : known.get(name);
        boolean trusted = known != null && known.size() > REBUILD_ON_MISS_MAX;
        return bean != null || trusted ? bean : connections().get(name);
    }

    /**
     * Returns the MBeans of client connections that have a session, and of learner connections. They change often, so they are not
     * registered here.
     */
    Map<ObjectName, Supplier<Bean>> connections() {
        long startNanos = System.nanoTime();
        Map<ObjectName, Supplier<Bean>> now = new HashMap<>();
        Mode mode = server.mode();
        if (mode != Mode.NOT_SERVING) {
            addConnections(mode, now);
        }
        long cacheNanos =
                now.isEmpty() ? 0 : Math.min(CACHE_NANOS_MAX, CACHE_TIME_FACTOR * (System.nanoTime() - startNanos));
        cache.set(now);
        WeakReference<Map<ObjectName, Supplier<Bean>>> built =
                new WeakReference<>(now); // Weak, because a newer list may replace this one long before it expires.
        CompletableFuture.delayedExecutor(Math.max(CACHE_NANOS_MIN, cacheNanos), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(() -> cache.compareAndSet(built.get(), null));
        return now;
    }

    /** Adds no connections if the server is too busy to list them, so that a query for all MBeans still returns the other MBeans. */
    private void addConnections(Mode mode, Map<ObjectName, Supplier<Bean>> all) {
        BeanPath parent = memberBeans == null ? root : role(mode);
        try {
            clients.addTo(all, parent.child(CLIENTS));
            if (mode == Mode.LEADER || mode == Mode.FOLLOWER) {
                memberBeans.addLearnersTo(all, parent.child(LEARNERS));
            }
        } catch (IllegalStateException busy) {
            all.clear();
        }
    }
}
