package io.paddock.tests.client.examples.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.leader.LeaderSelector;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceProvider;

/** The migration guide's application before the port. {@link PaddockBilling} is the result. */
final class CuratorBilling implements AutoCloseable {

    private final CuratorFramework client;
    private final InterProcessMutex ledger;
    private final CuratorCache settings;
    private final ServiceDiscovery<Void> registry;
    private final ServiceProvider<Void> peers;
    private final LeaderSelector selector;

    CuratorBilling(String servers, String host, Callable<?> sendInvoices) throws Exception {
        client = CuratorFrameworkFactory.newClient(servers, new ExponentialBackoffRetry(1000, 3));
        client.start();
        ledger = new InterProcessMutex(client, "/locks/ledger");

        CountDownLatch loaded = new CountDownLatch(1);
        settings = CuratorCache.build(client, "/settings");
        settings.listenable()
                .addListener(CuratorCacheListener.builder()
                        .forInitialized(loaded::countDown)
                        .build());
        settings.start();
        loaded.await();

        ServiceInstance<Void> self = ServiceInstance.<Void>builder()
                .name("billing")
                .id(host)
                .address(host)
                .port(8080)
                .build();
        registry = ServiceDiscoveryBuilder.builder(Void.class)
                .client(client)
                .basePath("/services")
                .thisInstance(self)
                .build();
        registry.start();
        peers = registry.serviceProviderBuilder().serviceName("billing").build();
        peers.start();

        selector = new LeaderSelector(client, "/invoicer", new LeaderSelectorListenerAdapter() {
            @Override
            public void takeLeadership(CuratorFramework unused) throws Exception {
                sendInvoices.call();
            }
        });
        selector.setId(host);
        selector.autoRequeue();
        selector.start();
    }

    <T> T withLedger(Callable<T> work) throws Exception {
        ledger.acquire();
        try {
            return work.call();
        } finally {
            ledger.release();
        }
    }

    Optional<String> setting(String name) {
        return settings.get("/settings/" + name).map(node -> new String(node.getData(), UTF_8));
    }

    Optional<String> nextPeer() throws Exception {
        return Optional.ofNullable(peers.getInstance()).map(ServiceInstance::getAddress);
    }

    @Override
    public void close() throws IOException {
        selector.close();
        peers.close();
        registry.close();
        settings.close();
        client.close();
    }
}
