package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.paddock.client.Client;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.util.curator.ZKCuratorManager;
import org.junit.jupiter.api.Test;

@PaddockTest
class BesideHadoopTest {

    @Test
    void hadoopWritesWhatTheClientReads(TestServer server) throws Exception {
        Configuration configuration = new Configuration();
        configuration.set("hadoop.zk.address", server.connectString());
        ZKCuratorManager hadoop = new ZKCuratorManager(configuration);
        hadoop.start();
        try (Client client = Client.open(server.connectString())) {
            hadoop.create("/state");
            hadoop.setData("/state", "active", -1);
            assertEquals("active", client.blocking().getData("/state").text());
        } finally {
            hadoop.close();
        }
    }
}
