package io.paddock.tests.client.guest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Tls;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** An application for a class loader of its own. It writes a text to a znode over TLS, and returns what it reads back. */
public record GuestTlsProgram(String servers, Path trustStore, Path keyStore, String password, String text)
        implements Callable<String> {

    @Override
    public String call() throws Exception {
        Tls tls = Tls.trusting(trustStore, password).showing(keyStore, password);
        try (Client client = Client.builder(servers).tls(tls).open()) {
            client.blocking().create(NewNode.persistent("/data"));
            client.blocking().setData("/data", text.getBytes(UTF_8), 0);
            return new String(client.blocking().getData("/data").data(), UTF_8);
        }
    }
}
