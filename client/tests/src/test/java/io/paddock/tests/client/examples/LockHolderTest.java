package io.paddock.tests.client.examples;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.paddock.client.Client;
import io.paddock.client.recipes.Lock;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@PaddockTest
class LockHolderTest {

    @Test
    void aHolderWhoseSessionExpiresIsNotifiedAndTheNextClientGetsTheLock(TestServer server) throws Exception {
        try (Client first = Client.open(server.connectString());
                Client second = Client.open(server.connectString())) {
            Lock.Held held = new Lock(first, "/locks/ledger").acquire();

            server.expire(first.session().orElseThrow().id());

            held.lost().get(10, TimeUnit.SECONDS);
            try (Lock.Held next = new Lock(second, "/locks/ledger").acquire()) {
                assertTrue(next.token() > held.token());
            }
        }
    }
}
