package io.paddock.server.config.keys;

import java.util.List;

/** The keys that stand behind each prefix of TLS (operations, section 5.1). Their defaults are those of {@code TlsSettings}. */
public final class TlsKeys {

    public static final String CLIENTS = "ssl.";
    public static final String SERVERS = "ssl.quorum.";

    private static final List<String> NAMES = List.of(
            "keyStore.location",
            "keyStore.password",
            "keyStore.passwordPath",
            "keyStore.type",
            "trustStore.location",
            "trustStore.password",
            "trustStore.passwordPath",
            "trustStore.type",
            "protocol",
            "enabledProtocols",
            "ciphersuites",
            "context.supplier.class",
            "hostnameVerification",
            "clientHostnameVerification",
            "allowReverseDnsLookup",
            "crl",
            "ocsp",
            "clientAuth");

    private TlsKeys() {}

    static void addTo(List<Key> table) {
        for (String name : NAMES) {
            table.add(Key.under(CLIENTS, name));
            table.add(Key.under(SERVERS, name));
        }
    }
}
