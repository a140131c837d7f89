package io.paddock.tests.client.examples;

import io.paddock.client.Client;
import io.paddock.client.recipes.LeaderSelector;
import java.util.concurrent.CountDownLatch;

/** Leads three times. */
public final class LeaderSelectorExample {

    private LeaderSelectorExample() {}

    public static void main(String[] args) throws Exception {
        try (Client client = Client.open(args[0])) {
            run(client);
        }
    }

    static void run(Client client) throws Exception {
        CountDownLatch turns = new CountDownLatch(3);
        LeaderSelector.Task cleanUp = token -> {
            System.out.println("cleaning up with token " + token);
            turns.countDown();
        };
        LeaderSelector selector = LeaderSelector.stand(client, "/cleaner", "host-1", cleanUp);
        try (selector) {
            turns.await();
        }
    }
}
