package io.paddock.tests.client.examples;

import io.paddock.client.Client;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.Semaphore;

/** Takes one lease, then all three. */
public final class SemaphoreExample {

    private SemaphoreExample() {}

    public static void main(String[] args) throws Exception {
        try (Client client = Client.open(args[0])) {
            run(client);
        }
    }

    static void run(Client client) throws Exception {
        Semaphore exports = new Semaphore(client, "/semaphores/exports", 3);
        try (Lock.Held lease = exports.leases(1).acquire()) {
            System.out.println("one of at most three exports: " + lease.isHeld());
        }
        try (Lock.Held all = exports.leases(3).acquire()) {
            System.out.println("no other export runs: " + all.isHeld());
        }
    }
}
