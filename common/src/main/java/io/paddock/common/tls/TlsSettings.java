package io.paddock.common.tls;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * The parsed TLS settings under one configuration prefix. The files that they name have not been read or checked yet (operations, section
 * 5.1).
 *
 * @param prefix {@code ssl.} or {@code ssl.quorum.}, optionally preceded by {@code zookeeper.}
 * @param keyStore null to present no certificate
 * @param trustStore null to use the platform's trusted CAs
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
        boolean ocsp = flag(prefix, own, "ocsp", false);
        String supplier = own.apply("context.supplier.class");
        return new TlsSettings(
                prefix,
                store(prefix + "keyStore.", values),
                store(prefix + "trustStore.", values),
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
                flag(prefix, own, "allowReverseDnsLookup", amongServers),
                flag(prefix, own, "crl", false) || ocsp,
                ocsp,
                supplier.isEmpty() ? null : supplier);
    }

    /** True if verifying a certificate may be slow, because it needs a revocation check or a DNS lookup. */
    public boolean asksOthers() {
        return revocationLists || (reverseNames && checksServerName);
    }

    /** Returns the store and password files, which the caller should watch for changes. */
    public List<Path> files() {
        List<Path> files = new ArrayList<>();
        if (keyStore != null) {
            files.addAll(keyStore.files());
        }
        if (trustStore != null) {
            files.addAll(trustStore.files());
        }
        return files;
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
