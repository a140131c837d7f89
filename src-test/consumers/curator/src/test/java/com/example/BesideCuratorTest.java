package com.example;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.paddock.client.Client;
import io.paddock.client.recipes.Lock;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.Test;

@PaddockTest
class BesideCuratorTest {

    @Test
    void bothClientsShareALock(TestServer server) throws Exception {
        try (Client client = Client.open(server.connectString());
                CuratorFramework curator =
                        CuratorFrameworkFactory.newClient(server.connectString(), new RetryOneTime(100))) {
            curator.start();
            InterProcessMutex mutex = new InterProcessMutex(curator, "/locks/ledger");
            try (Lock.Held held = new Lock(client, "/locks/ledger").acquire()) {
                assertTrue(held.isHeld());
                assertFalse(mutex.acquire(0, TimeUnit.SECONDS));
            }
            assertTrue(mutex.acquire(60, TimeUnit.SECONDS));
        }
    }
}
