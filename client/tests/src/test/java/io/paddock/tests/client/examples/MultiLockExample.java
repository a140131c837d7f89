package io.paddock.tests.client.examples;

import io.paddock.client.Client;
import io.paddock.client.recipes.Lock;
import java.util.List;

/** Holds the locks of two accounts at once. */
public final class MultiLockExample {

    private MultiLockExample() {}

    public static void main(String[] args) throws Exception {
        try (Client client = Client.open(args[0])) {
            run(client);
        }
    }

    static void run(Client client) throws Exception {
        Lock first = new Lock(client, "/locks/account-17");
        Lock second = new Lock(client, "/locks/account-42");
        try (Lock.Held both = Lock.allOf(List.of(first, second)).acquire()) {
            System.out.println("debit with token " + both.tokens().get(0));
            System.out.println("credit with token " + both.tokens().get(1));
        }
    }
}
