package io.paddock.tests.client.examples;

import io.paddock.client.Client;
import io.paddock.client.recipes.Lock;

/** Acquires a lock twice in one thread. */
public final class ReentrantLockExample {

    private ReentrantLockExample() {}

    public static void main(String[] args) throws Exception {
        try (Client client = Client.open(args[0])) {
            run(client);
        }
    }

    static void run(Client client) throws Exception {
        Lock lock = new Lock(client, "/locks/orders").reentrant();
        try (Lock.Held outer = lock.acquire()) {
            try (Lock.Held inner = lock.acquire()) {
                System.out.println("same token: " + (inner.token() == outer.token()));
            }
            System.out.println("still held: " + outer.isHeld());
        }
    }
}
