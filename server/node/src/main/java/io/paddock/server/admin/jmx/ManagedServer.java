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
 * nothing until a JMX client queries it. Any thread.
 */
public final class ManagedServer implements AutoCloseable {

    static final String CLIENTS = "Connections";
    static final String LEARNERS = "Learner_Connections";

    private static final long SEEN_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long SEEN_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** A list is kept for so many times what it took to make: a scrape of many connections spends only a small part of its time on new ones. */
    private static final int SEEN_TO_MAKING = 10;

    /** Among more connections, one that was not seen a moment ago counts as gone: to look at all for each such would take a scrape minutes. */
    private static final int LOOKED_AGAIN_MAX = 500;

    private final ServerConfig config;
    private final ServerView server;
    private final ServerBeans ofServer;
    private final MemberBeans ofMember;
    private final ClientBeans clients;
    /** Set before it is shown. */
    private BeanPath root;

    /** What was told last, while it is fresh; else null. */
    private final AtomicReference<Map<ObjectName, Supplier<Bean>>> seen = new AtomicReference<>();

    /** @param words reset the same numbers */
    public ManagedServer(ServerConfig config, Metrics metrics, FourLetterWords words, ServerView server) {
        this.config = config;
        this.server = server;
        long startMs = System.currentTimeMillis();
        ofServer = new ServerBeans(config, metrics, words, server, startMs);
        ofMember = config.ensemble() == null ? null : new MemberBeans(config, metrics, server, startMs);
        clients = new ClientBeans(server);
    }

    /**
     * Shows it from now on, until it is closed.
     *
     * @param clientPort that is bound; -1 if there is none
     */
    public void show(int clientPort) {
        root = BeanPath.of(
                ofMember == null ? "StandaloneServer_port" + clientPort : "ReplicatedServer_id" + config.serverId());
        Registrations.add(this);
    }

    /** To be called when the role of the server has changed. Returns at once. */
    public void onRoleChanged() {
        Registrations.refreshSoon();
    }

    @Override
    public void close() {
        Registrations.remove(this);
    }

    /** What is to be registered now, with how it is made. Connections are not. */
    Map<ObjectName, Supplier<Bean>> beans() {
        Map<ObjectName, Supplier<Bean>> beans = new LinkedHashMap<>();
        if (ofMember == null) {
            beans.put(root.objectName(), () -> ofServer.server("ZooKeeperServerBean"));
            beans.put(root.child("InMemoryDataTree").objectName(), ofServer::tree);
            return beans;
        }
        beans.put(root.objectName(), () -> ofMember.ensemble(root.names().get(0)));
        for (Peer peer : server.member().members().peers()) {
            String name = replica(peer.sid());
            beans.put(
                    root.child(name).objectName(),
                    () -> peer.sid() == config.serverId() ? ofMember.self(name, peer) : ofMember.other(name, peer));
        }
        Mode mode = server.mode();
        if (mode == Mode.NOT_SERVING) {
            beans.put(self().child("LeaderElection").objectName(), ofMember::election);
        } else {
            beans.put(role(mode).objectName(), () -> ofRole(mode));
            beans.put(role(mode).child("InMemoryDataTree").objectName(), ofServer::tree);
        }
        return beans;
    }

    private Bean ofRole(Mode mode) {
        return switch (mode) {
            case LEADER -> ofMember.leading(ofServer.server("quorum.LeaderBean"));
            case FOLLOWER -> ofMember.following(ofServer.server("quorum.FollowerBean"));
            case OBSERVER -> ofMember.observing(ofServer.server("ObserverBean"));
            case READ_ONLY, STANDALONE, NOT_SERVING -> ofServer.server("quorum.ReadOnlyBean");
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

    /** One of {@link #connections}; null if it is not there. Who asks for one mostly asks for all, one by one: they are kept for a while. */
    Supplier<Bean> connection(ObjectName name) {
        Map<ObjectName, Supplier<Bean>> known = seen.get();
        Supplier<Bean> bean = known == null ? null : known.get(name);
        boolean trusted = known != null && known.size() > LOOKED_AGAIN_MAX;
        return bean != null || trusted ? bean : connections().get(name);
    }

    /** The connections of clients that have a session, and of learners. They come and go: none is registered. */
    Map<ObjectName, Supplier<Bean>> connections() {
        long startNanos = System.nanoTime();
        Map<ObjectName, Supplier<Bean>> now = new HashMap<>();
        Mode mode = server.mode();
        if (mode != Mode.NOT_SERVING) {
            addConnections(mode, now);
        }
        long keptNanos =
                now.isEmpty() ? 0 : Math.min(SEEN_NANOS_MAX, SEEN_TO_MAKING * (System.nanoTime() - startNanos));
        seen.set(now);
        WeakReference<Map<ObjectName, Supplier<Bean>>> made =
                new WeakReference<>(now); // A newer one may replace it long before.
        CompletableFuture.delayedExecutor(Math.max(SEEN_NANOS_MIN, keptNanos), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(() -> seen.compareAndSet(made.get(), null));
        return now;
    }

    /** Adds none if the server is too busy to say: who asks for all MBeans of the process gets the others. */
    private void addConnections(Mode mode, Map<ObjectName, Supplier<Bean>> all) {
        BeanPath place = ofMember == null ? root : role(mode);
        try {
            clients.addTo(all, place.child(CLIENTS));
            if (mode == Mode.LEADER || mode == Mode.FOLLOWER) {
                ofMember.addLearnersTo(all, place.child(LEARNERS));
            }
        } catch (IllegalStateException busy) {
            all.clear();
        }
    }
}
