package io.paddock.benchmarks.stacks;

import io.paddock.benchmarks.stacks.Row.Load;
import io.paddock.benchmarks.stacks.Row.Step;
import io.paddock.client.Client;
import io.paddock.client.recipes.Balancer;
import io.paddock.client.recipes.Codec;
import io.paddock.client.recipes.ConfigNode;
import io.paddock.client.recipes.GroupMembership;
import io.paddock.client.recipes.NodeCache;
import io.paddock.client.recipes.ServiceDiscovery;
import io.paddock.client.recipes.ServiceInstance;
import io.paddock.client.recipes.TreeCache;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceType;
import org.apache.curator.x.discovery.details.ServiceCacheListener;

/** The recipes that follow znodes. Except for the load of a tree, a step is a change that all followers must see. */
final class CacheRows {

    private static final int FOLLOWERS = 10;

    /** Starts a follower whose listener calls {@link Fixture#signal} for each change after the first load. */
    private interface Follower<C> {
        void start(C client, Fixture fixture) throws Exception;
    }

    private CacheRows() {}

    static List<Row> all() {
        return List.of(
                new Row(
                        "recipe-tree-cache-load",
                        1_000,
                        "children",
                        f -> {
                            f.addChildren();
                            return Load.repeat(() -> TreeCache.follow(f.client(0), f.path)
                                    .ready()
                                    .get()
                                    .close());
                        },
                        f -> {
                            f.addChildren();
                            return Load.repeat(
                                    () -> curatorCache(f.curator(0), f, f.path).close());
                        }),
                following(
                        "tree-cache",
                        "",
                        (c, f) -> f.keep(TreeCache.follow(c, f.path))
                                .ready()
                                .get()
                                .addListener((now, changes) -> f.signal())),
                following(
                        "group",
                        "",
                        (c, f) -> f.keep(GroupMembership.follow(c, f.path))
                                .ready()
                                .get()
                                .addListener(members -> f.signal())),
                following(
                        "node-cache",
                        "/child0",
                        (c, f) -> f.keep(NodeCache.follow(c, f.path + "/child0", Codec.bytes()))
                                .ready()
                                .get()
                                .addListener(data -> f.signal())),
                following(
                        "config-node",
                        "/child0",
                        (c, f) -> f.keep(ConfigNode.follow(c, f.path + "/child0"))
                                .ready()
                                .get()
                                .addListener(data -> f.signal())),
                new Row("recipe-discovery", 20, "instances", CacheRows::paddockDiscovery, CacheRows::curatorDiscovery)
                        .withFsyncs(1));
    }

    /** The counterpart is a {@link CuratorCache} at the fixture's path plus {@code suffix}. Curator's group member is built on that cache. */
    private static Row following(String name, String suffix, Follower<Client> follower) {
        return new Row(
                        "recipe-" + name + "-update",
                        20,
                        "children",
                        f -> {
                            f.addChildren();
                            for (int session = 1; session <= FOLLOWERS; session++) {
                                follower.start(f.client(session), f);
                            }
                            return changes(
                                    f,
                                    () -> f.blocking().setData(f.path + "/child0", new byte[100], Client.ANY_VERSION));
                        },
                        f -> {
                            f.addChildren();
                            for (int session = 1; session <= FOLLOWERS; session++) {
                                f.keep(curatorCache(f.curator(session), f, f.path + suffix));
                            }
                            return changes(f, () -> f.curator(0).setData().forPath(f.path + "/child0", new byte[100]));
                        })
                .withFsyncs(1);
    }

    private static Load changes(Fixture f, Step change) {
        return Load.repeat(() -> {
            change.run();
            f.awaitSignals(FOLLOWERS);
        });
    }

    private static CuratorCache curatorCache(CuratorFramework client, Fixture f, String path) throws Exception {
        CuratorCache cache = CuratorCache.build(client, path);
        cache.listenable()
                .addListener(CuratorCacheListener.builder()
                        .forInitialized(f::signal)
                        .forChanges((before, after) -> f.signal())
                        .build());
        cache.start();
        f.awaitSignals(1);
        return cache;
    }

    private static Load paddockDiscovery(Fixture f) throws Exception {
        ServiceDiscovery registry = new ServiceDiscovery(f.client(0), f.path).curatorLayout();
        ServiceDiscovery.Registration first = f.keep(registry.register("web", new ServiceInstance("i0", "host", 1)));
        first.registered().get();
        for (int i = 1; i < f.size; i++) {
            f.keep(registry.register("web", new ServiceInstance("i" + i, "host", 1)))
                    .registered()
                    .get();
        }
        for (int session = 1; session <= FOLLOWERS; session++) {
            f.keep(new ServiceDiscovery(f.client(session), f.path).follow("web", Balancer.random()))
                    .ready()
                    .get()
                    .addListener(instances -> f.signal());
        }
        AtomicInteger updates = new AtomicInteger();
        return changes(
                f,
                () -> first.update(new ServiceInstance("i0", "host", 2 + updates.getAndIncrement() % 2))
                        .get());
    }

    private static Load curatorDiscovery(Fixture f) throws Exception {
        var registry = f.keep(curatorRegistry(f, 0));
        for (int i = 0; i < f.size; i++) {
            registry.registerService(curatorInstance(i, 1));
        }
        for (int session = 1; session <= FOLLOWERS; session++) {
            ServiceCache<Void> cache = f.keep(curatorRegistry(f, session)
                    .serviceCacheBuilder()
                    .name("web")
                    .build());
            cache.start();
            cache.addListener(new ServiceCacheListener() {
                @Override
                public void cacheChanged() {
                    f.signal();
                }

                @Override
                public void stateChanged(CuratorFramework client, ConnectionState state) {}
            });
        }
        AtomicInteger updates = new AtomicInteger();
        return changes(f, () -> registry.updateService(curatorInstance(0, 2 + updates.getAndIncrement() % 2)));
    }

    private static org.apache.curator.x.discovery.ServiceDiscovery<Void> curatorRegistry(Fixture f, int session)
            throws InterruptedException {
        return ServiceDiscoveryBuilder.builder(Void.class)
                .client(f.curator(session))
                .basePath(f.path)
                .build();
    }

    private static org.apache.curator.x.discovery.ServiceInstance<Void> curatorInstance(int number, int port) {
        return new org.apache.curator.x.discovery.ServiceInstance<>(
                "web", "i" + number, "host", port, null, null, 0, ServiceType.DYNAMIC, null);
    }
}
