package io.paddock.cluster.mixed;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.recipes.Balancer;
import io.paddock.client.recipes.Counter;
import io.paddock.client.recipes.DoubleBarrier;
import io.paddock.client.recipes.GroupMembership;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.Queue;
import io.paddock.client.recipes.ReadWriteLock;
import io.paddock.client.recipes.ServiceDiscovery;
import io.paddock.client.recipes.ServiceInstance;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** One process of {@link MixedReleaseClientsTest}. It runs with the client library of both releases, so it uses only the previous release's API. */
public record RecipeParticipant(String connectString, String name, int participants, int rounds)
        implements Callable<List<String>> {

    /** Returns the items that this participant took from the queue. */
    @Override
    public List<String> call() throws Exception {
        try (Client client = Client.open(connectString)) {
            GroupMembership group = GroupMembership.follow(client, "/group");
            group.join(name, new byte[0]).joined().get();
            ServiceDiscovery registry = new ServiceDiscovery(client, "/services");
            ServiceDiscovery.Service service = registry.follow("web", Balancer.random());
            registry.register("web", new ServiceInstance(name, "localhost", 80))
                    .registered()
                    .get();

            DoubleBarrier barrier = new DoubleBarrier(client, "/barrier", name, participants);
            Counter counter = new Counter(client, "/counter");
            Queue queue = new Queue(client, "/queue");
            List<String> taken = new ArrayList<>();
            for (int round = 1; round <= rounds; round++) {
                barrier.enter().get();
                CompletableFuture<Queue.Item> next = queue.take();
                queue.put((name + "/" + round).getBytes(StandardCharsets.UTF_8)).get();
                taken.add(new String(next.get().data(), StandardCharsets.UTF_8));
                next.get().done().get();
                counter.add(1).get();
                occupy(client, new Lock(client, "/lock").acquire(), "/in-lock");
                occupy(client, new ReadWriteLock(client, "/rw-lock").write().acquire(), "/in-rw-lock");
                if (round == rounds) {
                    require("members", group.members().size(), participants);
                    require("instances", service.instances().size(), participants);
                }
                barrier.leave().get();
                require("count after the round", counter.get().get(), (long) round * participants);
            }
            return taken;
        }
    }

    /** The create fails if another participant holds the lock too. */
    private static void occupy(Client client, AutoCloseable held, String path) throws Exception {
        try (held) {
            client.blocking().create(NewNode.ephemeral(path));
            client.blocking().delete(path, Client.ANY_VERSION);
        }
    }

    private void require(String what, long found, long expected) {
        if (found != expected) {
            throw new AssertionError(name + ": " + what + " is " + found + ", expected " + expected);
        }
    }
}
