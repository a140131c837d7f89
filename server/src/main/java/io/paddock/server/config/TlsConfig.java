package io.paddock.server.config;

import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.common.tls.TlsSettings.ClientCertificate;

/**
 * Who speaks TLS, and with what (operations, section 5).
 *
 * @param clients how it is spoken with clients; null if no port of theirs does, or can after a reconfiguration
 * @param clientUnification {@code clientPort} takes it beside plain connections
 * @param clientName which alternative name of a certificate says who a client is; null if its subject does
 * @param servers how it is spoken among servers; null if it is not
 * @param serversDial connections that this server makes to others speak it ({@code sslQuorum})
 * @param serverUnification connections of other servers are taken with it and without
 * @param nativeEngine is asked for, for clients
 * @param dropsEarly while this server does not serve, {@code secureClientPort} closes connections before their handshakes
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

    /** With handshakes at any time. */
    public TlsConfig(
            TlsSettings clients,
            boolean clientUnification,
            AlternativeNameConfig clientName,
            TlsSettings servers,
            boolean serversDial,
            boolean serverUnification,
            boolean nativeEngine) {
        this(clients, clientUnification, clientName, servers, serversDial, serverUnification, nativeEngine, false);
    }

    static TlsConfig read(Settings settings, Members members) {
        boolean member = members.ensemble() != null;
        Setting inLine = members.own().secure() == null ? null : members.own().at();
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
            clients = inReserve(settings);
        }
        TlsSettings servers = read(
                settings,
                TlsKeys.SERVERS,
                member && serversDial ? settings.find(Keys.QUORUM_TLS) : null,
                member && serverUnification ? settings.find(Keys.QUORUM_UNIFICATION) : null);
        return new TlsConfig(
                clients,
                clientUnification && clients != null,
                AlternativeNameConfig.read(settings),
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
            settings.warn(
                    settings.find(Keys.TLS_ENGINE),
                    "There is no engine " + name + ", so Java's encrypts",
                    "JDK or OPENSSL");
        }
        return wanted;
    }

    /**
     * Null if nobody wants it, or it was refused: a port that lets in whom it should not is never opened.
     *
     * @param demanding that cannot be done without it; null for none
     * @param allowing what takes plain connections as well; null for none
     */
    private static TlsSettings read(Settings settings, String prefix, Setting demanding, Setting allowing) {
        boolean wanted = demanding != null || allowing != null;
        TlsSettings words;
        try {
            words = words(settings, prefix);
        } catch (TlsProblem problem) {
            if (wanted) {
                refuse(settings, problem);
            }
            return null;
        }
        boolean hasKeys = words.keyStore() != null || words.supplierClass() != null;
        if (demanding != null && !hasKeys) {
            settings.refuse(
                    demanding,
                    "Keystore is required for SSL server: zookeeper." + prefix + "keyStore.location",
                    prefix + "keyStore.location with the private key and the certificate of this server");
        } else if (wanted && !hasKeys) {
            settings.warn(
                    allowing,
                    "Without " + prefix + "keyStore.location only plain connections are taken",
                    "a store with the private key and the certificate of this server");
        } else if (wanted) {
            check(settings, words);
            return words;
        }
        return null;
    }

    private static TlsSettings words(Settings settings, String prefix) throws TlsProblem {
        return TlsSettings.read(
                prefix,
                name -> settings.text(Key.under(prefix, name.substring(prefix.length()))),
                prefix.equals(TlsKeys.SERVERS));
    }

    /** For a port that a reconfiguration may open; null without both stores. No port needs them yet, so no mistake ends the start. */
    private static TlsSettings inReserve(Settings settings) {
        try {
            TlsSettings words = words(settings, TlsKeys.CLIENTS);
            boolean complete =
                    (words.keyStore() != null && words.trustStore() != null) || words.supplierClass() != null;
            return complete ? TlsContext.load(words).settings() : null;
        } catch (TlsProblem problem) {
            settings.warn(place(settings, problem), problem.text(), problem.expected());
            return null;
        }
    }

    private static void check(Settings settings, TlsSettings words) {
        TlsContext.problems(words).forEach(problem -> refuse(settings, problem));
        if (words.prefix().equals(TlsKeys.SERVERS) && words.clientCertificate() != ClientCertificate.NEED) {
            settings.warn(
                    settings.find(Key.under(TlsKeys.SERVERS, "clientAuth")),
                    "Whoever shows no certificate may be a server of this ensemble",
                    "need");
        }
        if (words.trustStore() == null && words.supplierClass() == null) {
            String key = words.prefix() + "trustStore.location";
            settings.warn(
                    Setting.missing(key, settings.file()),
                    "zookeeper." + key
                            + " not specified: a certificate of any authority that Java comes with is let in",
                    "a store with the authority of those who may connect");
        }
    }

    private static void refuse(Settings settings, TlsProblem problem) {
        settings.refuse(place(settings, problem), problem.text(), problem.expected());
    }

    private static Setting place(Settings settings, TlsProblem problem) {
        Setting at = settings.find(Key.under("", problem.key()));
        return at == null ? Setting.missing(problem.key(), settings.file()) : at;
    }
}
