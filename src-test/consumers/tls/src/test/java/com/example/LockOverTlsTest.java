package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.paddock.client.Client;
import io.paddock.client.Tls;
import io.paddock.client.recipes.Lock;
import io.paddock.testing.TestServer;
import io.paddock.testing.TestSetup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockOverTlsTest {

    private static final String PASSWORD = "changeit";

    @Test
    void aClientWithACertificateTakesALock(@TempDir Path directory) throws Exception {
        Path store = createStore(directory.resolve("store.p12"));
        TestSetup setup = new TestSetup()
                .set("client.portUnification", "true")
                .set("ssl.keyStore.location", store.toString())
                .set("ssl.keyStore.password", PASSWORD)
                .set("ssl.trustStore.location", store.toString())
                .set("ssl.trustStore.password", PASSWORD);
        Tls tls = Tls.trusting(store, PASSWORD).showing(store, PASSWORD);
        try (TestServer server = TestServer.start(setup);
                Client client = Client.builder(server.connectString()).tls(tls).open();
                Lock.Held held = new Lock(client, "/locks/ledger").acquire()) {
            assertTrue(held.isHeld());
            assertTrue(client.whoAmI().get().stream().anyMatch(id -> id.scheme().equals("x509")));
        }
    }

    private static Path createStore(Path store) throws Exception {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=ledger", "-ext", "san=ip:127.0.0.1"));
        command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes());
        assertEquals(0, keytool.waitFor(), output);
        return store;
    }
}
