package io.paddock.server.config.keys;

import java.util.List;

/** The keys under each TLS prefix (operations, section 5.1). {@code TlsSettings} defines their defaults. */
public final class TlsKeys {

    public static final String CLIENTS = "ssl.";
    public static final String SERVERS = "ssl.quorum.";
    public static final String METRICS = "metricsProvider.ssl.";

    /**
     * The part of a key after the prefix. docs/operations/reference.md is generated from the constants and their
     * comments.
     */
    public enum Option {
        // ### TLS stores and protocols
        // Keys after {@code ssl.} are for client connections. Keys after {@code ssl.quorum.} are for connections
        // between servers and for the AdminServer. Set them in {@code zoo.cfg} or as {@code -Dzookeeper.ssl...}. Keys
        // after {@code metricsProvider.ssl.} are for the HTTPS port of the Prometheus provider, and are set only in
        // {@code zoo.cfg}.
        //
        // A malformed {@code clientAuth} counts as {@code need}. A malformed value turns host name and revocation
        // checks on, unless it clearly means {@code false}, as {@code no} and {@code off} do.

        /**
         * File with the server's private key and certificate chain. Paddock also accepts a directory with the PEM files {@code tls.key} and
         * {@code tls.crt}.
         */
        KEY_STORE_LOCATION("keyStore.location", true),
        /** Password of the key store. */
        KEY_STORE_PASSWORD("keyStore.password", true),
        /** File that holds the password. It overrides {@code keyStore.password}. */
        KEY_STORE_PASSWORD_PATH("keyStore.passwordPath", false),
        /**
         * {@code PEM} ({@code .pem}), {@code PKCS12} ({@code .p12}), {@code JKS} ({@code .jks}) or {@code BCFKS} ({@code .bcfks}).
         * {@code BCFKS} needs the Bouncy Castle provider in {@code lib} and in {@code java.security}. Unset: the file's extension decides.
         */
        KEY_STORE_TYPE("keyStore.type", true),
        /**
         * File with the trusted CAs. A port that requires client certificates needs a trust store. Unset between servers: the JDK's
         * default CAs.
         */
        TRUST_STORE_LOCATION("trustStore.location", true),
        /** Password of the trust store. */
        TRUST_STORE_PASSWORD("trustStore.password", true),
        /** File that holds the password. It overrides {@code trustStore.password}. */
        TRUST_STORE_PASSWORD_PATH("trustStore.passwordPath", false),
        /** Like {@code keyStore.type}. */
        TRUST_STORE_TYPE("trustStore.type", true),
        /** Replaces {@code keyStore.location} for outgoing connections: to other servers, and from the console. */
        CLIENT_KEY_STORE_LOCATION("client.keyStore.location", false),
        /** Like {@code keyStore.password}. */
        CLIENT_KEY_STORE_PASSWORD("client.keyStore.password", false),
        /** Like {@code keyStore.passwordPath}. */
        CLIENT_KEY_STORE_PASSWORD_PATH("client.keyStore.passwordPath", false),
        /** Like {@code keyStore.type}. */
        CLIENT_KEY_STORE_TYPE("client.keyStore.type", false),
        /** Replaces {@code trustStore.location} for incoming connections. */
        SERVER_TRUST_STORE_LOCATION("server.trustStore.location", false),
        /** Like {@code trustStore.password}. */
        SERVER_TRUST_STORE_PASSWORD("server.trustStore.password", false),
        /** Like {@code trustStore.passwordPath}. */
        SERVER_TRUST_STORE_PASSWORD_PATH("server.trustStore.passwordPath", false),
        /** Like {@code keyStore.type}. */
        SERVER_TRUST_STORE_TYPE("server.trustStore.type", false),
        /** The only allowed TLS version, if {@code enabledProtocols} is not set. */
        PROTOCOL("protocol", false),
        /** Allowed TLS versions, separated by commas. */
        ENABLED_PROTOCOLS("enabledProtocols", true),
        /** Allowed cipher suites, separated by commas. Unset: the JDK's. The server refuses all TLS connections if none fits the TLS versions and its key. */
        CIPHERSUITES("ciphersuites", true),
        /**
         * A {@code Supplier<SSLContext>} class in {@code lib} that replaces all stores. Between servers, this context alone decides which
         * certificates are accepted.
         */
        CONTEXT_SUPPLIER_CLASS("context.supplier.class", false),
        /** A server's certificate must name its host. {@code false} also disables {@code clientHostnameVerification}. */
        HOSTNAME_VERIFICATION("hostnameVerification", false),
        /**
         * The certificate of the connecting side is checked, too. For a client it must name the client's host. For a server it must name a
         * host in the server list.
         */
        CLIENT_HOSTNAME_VERIFICATION("clientHostnameVerification", false),
        /** Host name verification also accepts the name from a reverse DNS lookup, unless {@code fips-mode=true}. */
        ALLOW_REVERSE_DNS_LOOKUP("allowReverseDnsLookup", false),
        /** Rejects revoked certificates, using the revocation lists that the certificates name. A certificate is also rejected if its list is unreachable. {@code -Dcom.sun.net.ssl.checkRevocation=true} changes the default. */
        CRL("crl", false),
        /** Checks revocation by OCSP first, and then by the lists. With {@code crl}, the security property {@code ocsp.enable} is the default. */
        OCSP("ocsp", false),
        /** {@code need} requires a client certificate, {@code want} makes it optional, and {@code none} does not ask for one. */
        CLIENT_AUTH("clientAuth", false);

        private final String suffix;
        private final boolean isAlsoForMetrics;

        Option(String suffix, boolean isAlsoForMetrics) {
            this.suffix = suffix;
            this.isAlsoForMetrics = isAlsoForMetrics;
        }

        /** Returns one key for each prefix that has this option. */
        public List<Key> keys() {
            Key clients = Key.under(CLIENTS, suffix);
            Key servers = Key.under(SERVERS, suffix);
            if (!isAlsoForMetrics) {
                return List.of(clients, servers);
            }
            Key metrics = new Key(METRICS + suffix, Key.Scope.FILE, Key.Form.TEXT, null, List.of(), false, null);
            return List.of(clients, servers, metrics);
        }
    }

    private TlsKeys() {}

    static void addTo(List<Key> table) {
        for (Option option : Option.values()) {
            table.addAll(option.keys());
        }
    }
}
