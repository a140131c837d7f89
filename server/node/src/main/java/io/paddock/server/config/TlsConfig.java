package io.paddock.server.config;

import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.common.tls.TlsSettings.ClientCertificate;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.keys.TlsKeys;
import io.paddock.server.config.members.Members;
import io.paddock.server.config.parse.Problem.Kind;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The TLS settings for clients and between servers (operations, section 5).
 *
 * @param clients the settings for clients; null if no client port uses TLS now, and no reconfiguration can open a TLS port
 * @param clientUnification true if {@code clientPort} accepts both TLS and plaintext
 * @param clientName the subject alternative name that identifies a client; null if the certificate's subject identifies a client
 * @param servers the settings for connections between servers; null if those connections do not use TLS
 * @param serversDial true if outgoing connections to other servers use TLS ({@code sslQuorum})
 * @param serverUnification true if this server accepts both TLS and plaintext from other servers
 * @param nativeEngine true if the native TLS engine is requested for clients
 * @param dropsEarly true if {@code secureClientPort} closes connections before their handshakes while this server is not serving
 */
public record TlsConfig(
        TlsSettings clients,
        boolean clientUnification,
        AlternativeNameConfig clientName,
        TlsSettings servers,
        boolean serversDial,
        boolean serverUnification,
        boolean nativeEngine,
        boolean dropsEarly) {

    private static final String SCHEME = "x509";

    /** The suffix of each message about a problem that makes a TLS port unusable. */
    private static final String REFUSES_ALL = "; all TLS connections are refused until this is corrected";

    private static final Pattern MEANS_FALSE = Pattern.compile("(?i)[\"']?(false|no|off|0)[\"']?;?\\s*(#.*)?");

    static TlsConfig read(Settings settings, Members members, OwnPorts own) {
        boolean member = members.ensemble() != null;
        Setting inLine = own.secure() == null ? null : own.at();
        Setting secure =
                settings.int32(Keys.SECURE_CLIENT_PORT, -1) >= 0 ? settings.find(Keys.SECURE_CLIENT_PORT) : inLine;
        boolean clientUnification = settings.flag(Keys.CLIENT_UNIFICATION);
        boolean serversDial = settings.flag(Keys.QUORUM_TLS);
        boolean serverUnification = settings.flag(Keys.QUORUM_UNIFICATION);
        String scheme = settings.text(Keys.TLS_SCHEME);
        if ((secure != null || clientUnification) && !scheme.equals(SCHEME)) {
            settings.refuse(
                    settings.find(Keys.TLS_SCHEME),
                    "No auth provider configured for the SSL authentication scheme '" + scheme + "'.",
                    SCHEME);
        }
        TlsSettings clients = read(
                settings, TlsKeys.CLIENTS, secure, clientUnification ? settings.find(Keys.CLIENT_UNIFICATION) : null);
        if (secure == null
                && !clientUnification
                && member
                && scheme.equals(SCHEME)
                && settings.flag(Keys.RECONFIG_ENABLED)) {
            clients = readForReconfiguration(settings);
        }
        TlsSettings servers = read(
                settings,
                TlsKeys.SERVERS,
                member && serversDial ? settings.find(Keys.QUORUM_TLS) : null,
                member && serverUnification ? settings.find(Keys.QUORUM_UNIFICATION) : null);
        return new TlsConfig(
                clients,
                clientUnification && clients != null,
                AlternativeNameConfig.read(settings, clients != null),
                servers,
                serversDial,
                serverUnification,
                wantsNativeEngine(settings),
                settings.flag(Keys.EARLY_DROP));
    }

    private static boolean wantsNativeEngine(Settings settings) {
        String name = settings.text(Keys.TLS_ENGINE);
        boolean wanted = name.equalsIgnoreCase("OPENSSL") || name.equalsIgnoreCase("OPENSSL_REFCNT");
        if (!wanted && !name.equalsIgnoreCase("JDK")) {
            settings.warn(Keys.TLS_ENGINE, "Unknown TLS provider " + name + "; using JDK", "JDK or OPENSSL");
        }
        return wanted;
    }

    /**
     * Reads the TLS settings under the prefix. Returns null if no port uses them. Key stores and trust stores that cannot be loaded do not
     * prevent the start, as in ZooKeeper: the port then refuses every TLS connection.
     *
     * @param requiredBy the setting that requires TLS; null for none
     * @param allowedBy the setting that accepts TLS as well as plaintext; null for none
     */
    private static TlsSettings read(Settings settings, String prefix, Setting requiredBy, Setting allowedBy) {
        if (requiredBy == null && allowedBy == null) {
            return null;
        }
        TlsSettings parsed;
        try {
            parsed = parse(settings, prefix, new HashMap<>());
            if (prefix.equals(TlsKeys.CLIENTS)
                    && parsed.clientCertificate() == ClientCertificate.WANT
                    && parsed.lacksClientAuthorities()) {
                settings.warn(
                        Key.under(prefix, "clientAuth"),
                        "No trust store is set, so clients are not asked for certificates",
                        prefix + "trustStore.location with the CA of your clients");
                parsed = parse(settings, prefix, new HashMap<>(Map.of(prefix + "clientAuth", "none")));
            }
        } catch (TlsProblem problem) {
            settings.refuse(place(settings, problem), problem.text(), problem.expected());
            return null;
        }
        if (parsed.keyStore() != null || parsed.supplierClass() != null) {
            check(settings, parsed);
        } else if (requiredBy != null) {
            settings.warn(
                    Kind.TLS_UNUSABLE,
                    requiredBy,
                    "Keystore is required for SSL server: zookeeper." + prefix + "keyStore.location" + REFUSES_ALL,
                    prefix + "keyStore.location with the private key and the certificate of this server");
        } else {
            settings.warn(
                    allowedBy,
                    "Without " + prefix + "keyStore.location only plaintext connections are accepted",
                    "a store with the private key and the certificate of this server");
            return null;
        }
        return parsed;
    }

    /**
     * Parses the TLS settings. Replaces each invalid boolean or {@code clientAuth} value and logs a warning. The replacement is never
     * a weaker check than the operator may have intended.
     *
     * @param replaced the values that count instead of the configured ones; this method adds to them
     */
    private static TlsSettings parse(Settings settings, String prefix, Map<String, String> replaced) throws TlsProblem {
        while (true) {
            try {
                return TlsSettings.read(
                        prefix,
                        name -> replaced.getOrDefault(name, settings.text(Key.under("", name))),
                        prefix.equals(TlsKeys.SERVERS));
            } catch (TlsProblem problem) {
                Setting at = place(settings, problem);
                String substitute = substitute(problem.key().substring(prefix.length()), at.value());
                if (substitute == null) {
                    throw problem;
                }
                settings.warn(at, problem.text() + "; using " + substitute, problem.expected());
                replaced.put(problem.key(), substitute);
            }
        }
    }

    /** Returns the value to use instead of an invalid value, or null if the key has no safe substitute. */
    private static String substitute(String name, String invalid) {
        return switch (name) {
            case "clientAuth" -> "need";
            case "allowReverseDnsLookup" -> "false";
            // ZooKeeper treats an invalid value as false. Paddock disables the check only if the value clearly means
            // false, such as "no" or "off".
            case "hostnameVerification", "clientHostnameVerification", "crl", "ocsp" ->
                String.valueOf(!MEANS_FALSE.matcher(invalid.strip()).matches());
            default -> null;
        };
    }

    /**
     * Returns the settings for a TLS port that a reconfiguration may open later, or null unless both stores or a context supplier are
     * configured. No port needs the settings yet, so an error is only a warning.
     */
    private static TlsSettings readForReconfiguration(Settings settings) {
        try {
            TlsSettings parsed = parse(settings, TlsKeys.CLIENTS, new HashMap<>());
            boolean complete = (parsed.keyStore() != null && parsed.incoming().trustStore() != null)
                    || parsed.supplierClass() != null;
            if (!complete) {
                return null;
            }
            TlsContext.load(parsed.incoming());
            return parsed;
        } catch (TlsProblem problem) {
            settings.warn(place(settings, problem), problem.text(), problem.expected());
            return null;
        }
    }

    private static void check(Settings settings, TlsSettings parsed) {
        boolean amongServers = parsed.prefix().equals(TlsKeys.SERVERS);
        List<TlsProblem> problems = TlsContext.problems(amongServers ? parsed : parsed.incoming());
        problems.forEach(problem -> settings.warn(
                Kind.TLS_UNUSABLE, place(settings, problem), problem.text() + REFUSES_ALL, problem.expected()));
        if (amongServers && parsed.clientCertificate() != ClientCertificate.NEED) {
            settings.warn(
                    settings.find(Key.under(TlsKeys.SERVERS, "clientAuth")),
                    "A peer without a certificate can join this ensemble",
                    "need");
        }
        if (!amongServers && parsed.hasSeparateStores() && problems.isEmpty()) {
            try {
                TlsContext.load(parsed.outgoing());
            } catch (TlsProblem problem) {
                settings.warn(
                        place(settings, problem),
                        problem.text() + "; the console and the doctor cannot query TLS client ports",
                        problem.expected());
            }
        }
        String key = parsed.prefix() + "trustStore.location";
        if (!amongServers && parsed.lacksClientAuthorities()) {
            // ZooKeeper refuses these clients too. The JVM's default CAs would admit anybody.
            settings.warn(
                    Kind.TLS_UNUSABLE,
                    Setting.missing(key, settings.file()),
                    "Client certificates are required, but no trust store is set" + REFUSES_ALL,
                    "a store with the CA of your clients, or ssl.clientAuth=none");
        } else if (amongServers && parsed.trustStore() == null && parsed.supplierClass() == null) {
            settings.warn(
                    Setting.missing(key, settings.file()),
                    "zookeeper." + key
                            + " not specified: certificates from every CA in the JVM's default trust store are accepted",
                    "a store with the CA that signs the certificates of your peers");
        }
    }

    static Setting place(Settings settings, TlsProblem problem) {
        Setting at = settings.find(Key.under("", problem.key()));
        return at == null ? Setting.missing(problem.key(), settings.file()) : at;
    }
}
