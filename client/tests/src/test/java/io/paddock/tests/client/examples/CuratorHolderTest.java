package io.paddock.tests.client.examples;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.Test;

@PaddockTest
class CuratorHolderTest {

    @Test
    void aLeaderWhoseSessionExpiresIsNotifiedAndRejoinsTheElection(TestServer server) throws Exception {
        try (CuratorFramework client = CuratorFrameworkFactory.newClient(server.connectString(), new RetryOneTime(10));
                LeaderLatch latch = new LeaderLatch(client, "/leader")) {
            CountDownLatch elected = new CountDownLatch(2);
            CountDownLatch deposed = new CountDownLatch(1);
            latch.addListener(new LeaderLatchListener() {
                @Override
                public void isLeader() {
                    elected.countDown();
                }

                @Override
                public void notLeader() {
                    deposed.countDown();
                }
            });
            client.start();
            latch.start();
            assertTrue(latch.await(10, TimeUnit.SECONDS));

            server.expire(client.getZookeeperClient().getZooKeeper().getSessionId());

            assertTrue(deposed.await(10, TimeUnit.SECONDS));
            assertTrue(elected.await(10, TimeUnit.SECONDS));
        }
    }
}
