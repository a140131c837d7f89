package io.paddock.common.tls;

import java.lang.reflect.InvocationTargetException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.CertPathBuilder;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXRevocationChecker;
import java.security.cert.PKIXRevocationChecker.Option;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/** What the stores held when they were read, ready for connections. Immutable. */
public final class TlsContext {

    /**
     * For so long somebody who comes again may go on with the secrets of the last handshake, which nobody judges anew: it must not be long
     * after the certificate has expired or was revoked.
     */
    private static final int RESUMED_S_MAX = 300;

    /**
     * What another engine than Java's needs to show the same and to judge alike.
     *
     * @param keys null without a key store
     */
    public record Managers(KeyManagerFactory keys, TrustManager trust) {}

    private final Managers managers;
    private final TlsSettings settings;
    private final SSLContext context;
    private final List<X509Certificate> ownCertificates;
    private final boolean exactHost;
    private final String[] protocols;
    private final String[] cipherSuites;

    private TlsContext(
            TlsSettings settings,
            SSLContext context,
            Managers managers,
            List<X509Certificate> ownCertificates,
            boolean exactHost)
            throws TlsProblem {
        this.managers = managers;
        this.exactHost = exactHost;
        this.settings = settings;
        this.context = context;
        this.ownCertificates = ownCertificates;
        SSLParameters supported = context.getSupportedSSLParameters();
        protocols = known(settings.protocols(), supported.getProtocols(), "enabledProtocols");
        cipherSuites = settings.cipherSuites().isEmpty()
                ? context.getDefaultSSLParameters().getCipherSuites()
                : known(settings.cipherSuites(), supported.getCipherSuites(), "ciphersuites");
    }

    /** Reads the stores. Who is on the other side is checked as the settings say. */
    public static TlsContext load(TlsSettings settings) throws TlsProblem {
        PeerCheck check = PeerCheck.ofHost(settings.reverseNames());
        // Java's own check of a server knows no other name than the one that was asked for.
        boolean otherNames = settings.reverseNames() && settings.supplierClass() == null;
        return load(
                settings,
                settings.checksClientName() ? check : null,
                settings.checksServerName() && otherNames ? check : null,
                settings.checksServerName() && !otherNames);
    }

    /** Reads the stores, for connections among those whom this check lets in, on either side of them. */
    public static TlsContext load(TlsSettings settings, PeerCheck members) throws TlsProblem {
        return load(
                settings,
                settings.checksClientName() ? members : null,
                settings.checksServerName() ? members : null,
                false);
    }

    /** @param exactHost Java itself checks that the certificate of a server names the host that was dialled */
    private static TlsContext load(TlsSettings settings, PeerCheck clients, PeerCheck servers, boolean exactHost)
            throws TlsProblem {
        if (settings.supplierClass() != null) {
            return new TlsContext(settings, supplied(settings), null, List.of(), exactHost);
        }
        StoreFile.Opened keys =
                settings.keyStore() == null ? null : settings.keyStore().openKeys();
        Set<TrustAnchor> trusted =
                settings.trustStore() == null ? null : settings.trustStore().openTrusted();
        try {
            List<X509Certificate> own = keys == null ? List.of() : certificates(keys.store());
            TrustManager[] managers = trustManagers(settings, trusted);
            managers[0] = new CheckingTrustManager((X509ExtendedTrustManager) managers[0], own, clients, servers);
            SSLContext context = SSLContext.getInstance("TLS");
            KeyManagerFactory shown = keys == null ? null : keyManagers(keys);
            context.init(shown == null ? null : shown.getKeyManagers(), managers, null);
            context.getServerSessionContext().setSessionTimeout(RESUMED_S_MAX);
            context.getClientSessionContext().setSessionTimeout(RESUMED_S_MAX);
            return new TlsContext(settings, context, new Managers(shown, managers[0]), own, exactHost);
        } catch (GeneralSecurityException e) {
            throw new TlsProblem(
                    settings.prefix() + "keyStore.location",
                    "The key and trust store are of no use together: " + e.getMessage(),
                    "a key of a kind that this Java knows");
        }
    }

    /** All that keeps these from working: the stores are tried one by one. */
    public static List<TlsProblem> problems(TlsSettings settings) {
        List<TlsProblem> problems = new ArrayList<>();
        if (settings.supplierClass() == null) {
            attempt(
                    () -> settings.keyStore() == null
                            ? null
                            : settings.keyStore().openKeys(),
                    problems);
            attempt(
                    () -> settings.trustStore() == null
                            ? null
                            : settings.trustStore().openTrusted(),
                    problems);
        }
        if (problems.isEmpty()) {
            attempt(() -> TrialHandshake.passed(load(settings)), problems);
        }
        return problems;
    }

    private interface Attempt {
        Object open() throws TlsProblem;
    }

    private static void attempt(Attempt attempt, List<TlsProblem> problems) {
        try {
            attempt.open();
        } catch (TlsProblem problem) {
            problems.add(problem);
        }
    }

    private static SSLContext supplied(TlsSettings settings) throws TlsProblem {
        String name = settings.supplierClass();
        try {
            Object supplier = Class.forName(name).getConstructor().newInstance();
            return (SSLContext) Objects.requireNonNull(((Supplier<?>) supplier).get(), "it answers null");
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) { // It may do anything.
            Throwable reason = e instanceof InvocationTargetException ? e.getCause() : e;
            throw new TlsProblem(
                    settings.prefix() + "context.supplier.class",
                    "The class " + name + " supplies no TLS context: " + reason,
                    "a java.util.function.Supplier<SSLContext> in lib, with a public constructor without parameters");
        }
    }

    private static KeyManagerFactory keyManagers(StoreFile.Opened keys) throws GeneralSecurityException {
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keys.store(), keys.password().getPassword());
        return factory;
    }

    /** @param trusted null for the authorities of the platform */
    private static TrustManager[] trustManagers(TlsSettings settings, Set<TrustAnchor> trusted)
            throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        if (trusted != null) {
            factory.init(new CertPathTrustManagerParameters(judgement(settings, trusted)));
            return factory.getTrustManagers();
        }
        factory.init((KeyStore) null);
        TrustManager[] platform = factory.getTrustManagers();
        return settings.revocationLists() ? trustManagers(settings, anchors(platform)) : platform;
    }

    private static Set<TrustAnchor> anchors(TrustManager[] platform) {
        return Arrays.stream(((X509TrustManager) platform[0]).getAcceptedIssuers())
                .map(authority -> new TrustAnchor(authority, null))
                .collect(Collectors.toSet());
    }

    private static PKIXBuilderParameters judgement(TlsSettings settings, Set<TrustAnchor> trusted)
            throws GeneralSecurityException {
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(trusted, new X509CertSelector());
        parameters.setRevocationEnabled(settings.revocationLists());
        if (settings.revocationLists()) {
            // A checker of our own: the JDK's switches for this are those of the whole process.
            PKIXRevocationChecker checker =
                    (PKIXRevocationChecker) CertPathBuilder.getInstance("PKIX").getRevocationChecker();
            checker.setOptions(
                    settings.revocationQuestions() ? Set.of() : Set.of(Option.PREFER_CRLS, Option.NO_FALLBACK));
            parameters.addCertPathChecker(checker);
        }
        return parameters;
    }

    /** The first certificate of each key. */
    private static List<X509Certificate> certificates(KeyStore store) throws KeyStoreException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias) && store.getCertificate(alias) instanceof X509Certificate certificate) {
                certificates.add(certificate);
            }
        }
        return List.copyOf(certificates);
    }

    private String[] known(List<String> wanted, String[] supported, String key) throws TlsProblem {
        String[] known = wanted.stream()
                .filter(name -> Arrays.asList(supported).contains(name))
                .toArray(String[]::new);
        if (known.length == 0) {
            throw new TlsProblem(
                    settings.prefix() + key,
                    "This Java knows none of " + String.join(", ", wanted),
                    "some of " + String.join(", ", supported));
        }
        return known;
    }

    public TlsSettings settings() {
        return settings;
    }

    /** What this side shows of itself; empty without a key store. */
    public List<X509Certificate> ownCertificates() {
        return ownCertificates;
    }

    /** Null if a class has supplied the context. */
    public Managers managers() {
        return managers;
    }

    /** Whether a handshake would accept this chain from a client at that address. False for a supplied context. */
    public boolean trustsClient(X509Certificate[] chain, String address) {
        return managers != null
                && managers.trust() instanceof CheckingTrustManager trust
                && trust.trustsClient(chain, address);
    }

    /** The versions that are spoken. */
    public List<String> protocols() {
        return List.of(protocols);
    }

    /** Those that are enabled, by Java's names. */
    public List<String> cipherSuites() {
        return List.of(cipherSuites);
    }

    /** For sockets that block. Protocols and suites are those of the platform. */
    public SSLContext sslContext() {
        return context;
    }

    /** The side of a server, for a connection from there. */
    public SSLEngine serverEngine(InetSocketAddress client) {
        SSLEngine engine = context.createSSLEngine(client.getAddress().getHostAddress(), client.getPort());
        engine.setUseClientMode(false);
        SSLParameters parameters = parameters(engine);
        switch (settings.clientCertificate()) {
            case NONE -> parameters.setWantClientAuth(false);
            case WANT -> parameters.setWantClientAuth(true);
            case NEED -> parameters.setNeedClientAuth(true);
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
     * The side of a client.
     *
     * @param host as it was asked for: the server's certificate has to name it
     */
    public SSLEngine clientEngine(String host, int port) {
        SSLEngine engine = context.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = parameters(engine);
        if (exactHost) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    private SSLParameters parameters(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(protocols);
        parameters.setCipherSuites(cipherSuites);
        return parameters;
    }
}
