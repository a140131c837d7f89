package io.paddock.client;

import io.paddock.common.FipsMode;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/**
 * A client's TLS settings: the certificates that it trusts, and the certificate that it presents. Immutable; each
 * method returns a new instance.
 *
 * <pre>{@code
 * Client.builder("zk1.example.com:2281")
 *         .tls(Tls.trusting(Path.of("ca.pem"), "").showing(Path.of("me.p12"), password))
 *         .open();
 * }</pre>
 *
 * <p>Stores are JKS ({@code .jks}), PKCS12 ({@code .p12}), PEM ({@code .pem}) or BCFKS ({@code .bcfks}) files. If a
 * file is replaced, the next connection uses the new file.
 */
public final class Tls {

    private static final String PREFIX = "zookeeper.ssl.";

    private final Map<String, String> values;

    private Tls(Map<String, String> values) {
        this.values = values;
    }

    /** Returns settings that trust the JDK's default CAs and present no client certificate. */
    public static Tls ofPlatform() {
        return new Tls(Map.of());
    }

    /**
     * Returns settings that trust a server if its certificate or its CA is in the trust store.
     *
     * @param password the store's password; empty for a PEM file
     */
    public static Tls trusting(Path trustStore, String password) {
        return ofPlatform().with("trustStore.location", trustStore.toString()).with("trustStore.password", password);
    }

    /** Returns the settings in ZooKeeper's client properties {@code zookeeper.ssl.*} and {@code zookeeper.fips-mode}. {@code zookeeper.ssl.client.keyStore.*} takes precedence over {@code zookeeper.ssl.keyStore.*}. */
    public static Tls ofProperties(Properties properties) {
        Map<String, String> values = new HashMap<>();
        for (String name : properties.stringPropertyNames()) {
            if (name.startsWith(PREFIX) || name.equals(FipsMode.PROPERTY)) {
                values.put(name, properties.getProperty(name));
            }
        }
        return new Tls(values);
    }

    /** Returns a copy that presents the client certificate in the key store. By default, servers require a client certificate. */
    public Tls showing(Path keyStore, String password) {
        return with("keyStore.location", keyStore.toString())
                .with("keyStore.password", password)
                .with("client.keyStore.location", "");
    }

    /** Returns a copy without host name verification. Any holder of a trusted certificate can then pose as a server. */
    public Tls withoutNameCheck() {
        return with("hostnameVerification", "false");
    }

    private Tls with(String name, String value) {
        Map<String, String> changed = new HashMap<>(values);
        changed.put(PREFIX + name, value);
        return new Tls(changed);
    }

    /** Loads the key store and the trust store. */
    TlsContext context() throws TlsProblem {
        return TlsContext.load(TlsSettings.read(PREFIX, values::get, false).outgoing());
    }

    @Override
    public String toString() {
        return "Tls" + values.keySet(); // Some values are secrets.
    }
}
