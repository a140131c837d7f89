package io.paddock.tests.client.examples;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.Created;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.client.RetryPolicy;
import io.paddock.client.recipes.Lock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/** The everyday calls, a namespace and a retry policy. */
public final class EverydayCallsExample {

    private EverydayCallsExample() {}

    public static void main(String[] args) throws Exception {
        RetryPolicy policy =
                RetryPolicy.within(Duration.ofMinutes(1)).backoff(Duration.ofMillis(50), Duration.ofSeconds(5));
        try (Client client = Client.builder(args[0]).retry(policy).open()) {
            run(client);
        }
    }

    static void run(Client client) throws Exception {
        BlockingClient zk = client.blocking();
        zk.create(NewNode.persistent("/shop/stock/apples").data("10").withParents());
        zk.createOrSet(NewNode.persistent("/shop/motd").data("open"));
        zk.setText("/shop/motd", "closed", Client.ANY_VERSION);
        NodeData stock = zk.update("/shop/stock/apples", old -> {
            int left = Integer.parseInt(old.text()) - 1;
            return Integer.toString(left).getBytes(StandardCharsets.UTF_8);
        });
        Created till = zk.create(
                NewNode.ephemeral("/shop/tills/till-").protectedSequential().withContainerParents());
        zk.deleteGuaranteed(till.path(), Client.ANY_VERSION);
        zk.deleteRecursive("/shop");
        System.out.println(stock.text() + " apples were left");

        zk.create(NewNode.persistent("/shop/stock/pears").data("4").withParents());
        Map<String, NodeData> fruit = zk.getChildrenData("/shop/stock");
        fruit.forEach((name, node) -> System.out.println(name + ": " + node.text()));

        Client billing = client.namespace("/apps/billing");
        billing.blocking().create(NewNode.persistent("/rate").data("19"));
        try (Lock.Held held = new Lock(billing, "/locks/ledger").acquire()) {
            System.out.println(client.blocking().getData("/apps/billing/rate").text() + ", token " + held.token());
        }
    }
}
