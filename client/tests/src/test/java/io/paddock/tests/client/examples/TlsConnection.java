package io.paddock.tests.client.examples;

import io.paddock.client.Client;
import io.paddock.client.Tls;
import java.nio.file.Path;

/**
 * Connects over TLS with a client certificate. This example is only compiled; the TLS tests have their own stores and
 * servers.
 */
public final class TlsConnection {

    private TlsConnection() {}

    public static Client open(String password) throws Exception {
        Tls tls = Tls.trusting(Path.of("ca.pem"), "").showing(Path.of("app.p12"), password);
        Client client = Client.builder("zk1.example.com:2281").tls(tls).open();
        return client;
    }
}
