package io.paddock.common.tls;

import io.paddock.common.FipsMode;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The parsed TLS settings under one configuration prefix. The files that they name have not been read or checked yet (operations, section
 * 5.1).
 *
 * @param prefix {@code ssl.} or {@code ssl.quorum.}, optionally preceded by {@code zookeeper.}
 * @param keyStore null to present no certificate
 * @param trustStore null to use the platform's trusted CAs
 * @param clientKeyStore replaces {@code keyStore} for outgoing connections; null for no replacement
 * @param serverTrustStore replaces {@code trustStore} for incoming connections; null for no replacement
 * @param protocols the enabled TLS versions; empty for the default
 * @param protocolsKey the key that has set {@code protocols}, with its prefix
 * @param cipherSuites empty for the default
 * @param checksServerName a server's certificate must name the host that the client connected to
 * @param checksClientName a client's certificate must name the host that the client connects from
 * @param reverseNames these checks also accept the name from a reverse DNS lookup
 * @param revocationLists certificates are checked against their CAs' revocation lists (CRLs)
 * @param revocationQuestions certificates are checked with OCSP, and against the CRLs if OCSP gives no result
 * @param supplierClass a class that supplies the context and replaces all stores; null for none
 */
public record TlsSettings(
        String prefix,
        StoreFile keyStore,
        StoreFile trustStore,
        StoreFile clientKeyStore,
        StoreFile serverTrustStore,
        List<String> protocols,
        String protocolsKey,
        List<String> cipherSuites,
        ClientCertificate clientCertificate,
        boolean checksServerName,
        boolean checksClientName,
        boolean reverseNames,
        boolean revocationLists,
        boolean revocationQuestions,
        String supplierClass) {

    /** Whether a server requests or requires a client certificate. */
    public enum ClientCertificate {
        NONE,
        WANT,
        NEED
    }

    private static final List<String> TLS_DEFAULT = List.of("TLSv1.3", "TLSv1.2");

    /**
     * Parses the settings without reading any file.
     *
     * @param prefix the prefix of the keys, including the final dot
     * @param values returns the value of a full key, or null
     * @param amongServers true for connections between servers, which have different defaults
     */
    public static TlsSettings read(String prefix, UnaryOperator<String> values, boolean amongServers)
            throws TlsProblem {
        UnaryOperator<String> own = name -> {
            String value = values.apply(prefix + name);
            return value == null ? "" : value.strip();
        };
        boolean checksServerName = flag(prefix, own, "hostnameVerification", true);
        boolean checksClientName = flag(prefix, own, "clientHostnameVerification", amongServers);
        // As in ZooKeeper 3.10, the JVM's revocation settings are the defaults.
        boolean crl = flag(prefix, own, "crl", Boolean.getBoolean("com.sun.net.ssl.checkRevocation"));
        boolean ocsp = flag(prefix, own, "ocsp", crl && Boolean.parseBoolean(Security.getProperty("ocsp.enable")));
        boolean fipsMode =
                FipsMode.isOn(values.apply(prefix.startsWith("zookeeper.") ? FipsMode.PROPERTY : FipsMode.KEY));
        String supplier = own.apply("context.supplier.class");
        return new TlsSettings(
                prefix,
                store(prefix + "keyStore.", values),
                store(prefix + "trustStore.", values),
                store(prefix + "client.keyStore.", values),
                store(prefix + "server.trustStore.", values),
                protocols(own),
                prefix
                        + (splitList(own.apply("enabledProtocols")).isEmpty()
                                        && !own.apply("protocol").isEmpty()
                                ? "protocol"
                                : "enabledProtocols"),
                splitList(own.apply("ciphersuites")),
                clientCertificate(prefix, own.apply("clientAuth")),
                checksServerName,
                checksServerName && checksClientName,
                flag(prefix, own, "allowReverseDnsLookup", amongServers) && !fipsMode,
                crl || ocsp,
                ocsp,
                supplier.isEmpty() ? null : supplier);
    }

    /** Returns the value of the client property {@code zookeeper.client.secure}. Throws for a value such as "yes", which must not mean plaintext. */
    public static boolean isSecureClient(Properties properties) throws TlsProblem {
        return flag(
                "zookeeper.client.",
                name -> properties.getProperty("zookeeper.client." + name, "").strip(),
                "secure",
                false);
    }

    /** True if incoming and outgoing connections use different stores. */
    public boolean hasSeparateStores() {
        return clientKeyStore != null || serverTrustStore != null;
    }

    /** Returns the settings for a side that only accepts connections. They name no store that this side does not need. */
    public TlsSettings incoming() {
        return with(keyStore, serverTrustStore == null ? trustStore : serverTrustStore, clientCertificate);
    }

    /** Returns the settings for a side that only opens connections. They name no store that this side does not need. */
    public TlsSettings outgoing() {
        return with(clientKeyStore == null ? keyStore : clientKeyStore, trustStore, ClientCertificate.NONE);
    }

    /** True if a client's certificate would be checked against the platform's CAs, which issue certificates to anybody. */
    public boolean lacksClientAuthorities() {
        return clientCertificate != ClientCertificate.NONE && supplierClass == null && incoming().trustStore == null;
    }

    private TlsSettings with(StoreFile keys, StoreFile trust, ClientCertificate certificate) {
        return new TlsSettings(
                prefix,
                keys,
                trust,
                null,
                null,
                protocols,
                protocolsKey,
                cipherSuites,
                certificate,
                checksServerName,
                checksClientName,
                reverseNames,
                revocationLists,
                revocationQuestions,
                supplierClass);
    }

    /** True if verifying a certificate may be slow, because it needs a revocation check or a DNS lookup. */
    public boolean asksOthers() {
        return revocationLists || (reverseNames && checksServerName);
    }

    /** Returns the store and password files, which the caller should watch for changes. */
    public List<Path> files() {
        return Stream.of(keyStore, trustStore, clientKeyStore, serverTrustStore)
                .filter(Objects::nonNull)
                .flatMap(store -> store.files().stream())
                .toList();
    }

    private static List<String> protocols(UnaryOperator<String> own) {
        List<String> enabled = splitList(own.apply("enabledProtocols"));
        String one = own.apply("protocol");
        if (!enabled.isEmpty()) {
            return enabled;
        }
        // ZooKeeper passes the value to SSLContext.getInstance, which ignores case and has two names for "any version".
        String name = one.toUpperCase(Locale.ROOT);
        return List.of("", "TLS", "SSL").contains(name)
                ? TLS_DEFAULT
                : List.of(name.startsWith("TLSV") ? name.replace('V', 'v') : one);
    }

    private static ClientCertificate clientCertificate(String prefix, String value) throws TlsProblem {
        if (value.isEmpty()) {
            return ClientCertificate.NEED;
        }
        try {
            return ClientCertificate.valueOf(value.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new TlsProblem(
                    prefix + "clientAuth",
                    "\"" + value + "\" is not a client authentication mode",
                    "none, want or need");
        }
    }

    private static StoreFile store(String prefix, UnaryOperator<String> values) throws TlsProblem {
        String location = text(values, prefix + "location").strip();
        String passwordPath = text(values, prefix + "passwordPath").strip();
        String type = text(values, prefix + "type").strip();
        String password = text(values, prefix + "password");
        return location.isEmpty()
                ? null
                : new StoreFile(
                        prefix,
                        path(prefix + "location", location),
                        type,
                        passwordPath.isEmpty() ? null : path(prefix + "passwordPath", passwordPath),
                        password);
    }

    private static Path path(String key, String value) throws TlsProblem {
        try {
            return Path.of(value);
        } catch (InvalidPathException e) {
            throw new TlsProblem(key, "Invalid file name: " + e.getReason(), "the path of a file");
        }
    }

    private static String text(UnaryOperator<String> values, String key) {
        String value = values.apply(key);
        return value == null ? "" : value;
    }

    /** Accepts only true and false. Otherwise a value such as "yes" would silently disable a check. */
    private static boolean flag(String prefix, UnaryOperator<String> own, String name, boolean fallback)
            throws TlsProblem {
        String value = own.apply(name);
        if (!value.isEmpty() && !value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw new TlsProblem(prefix + name, "\"" + value + "\" is not a boolean", "true or false");
        }
        return value.isEmpty() ? fallback : Boolean.parseBoolean(value);
    }

    private static List<String> splitList(String list) {
        return Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .toList();
    }
}
