package io.paddock.common.tls;

import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilder;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXRevocationChecker;
import java.security.cert.PKIXRevocationChecker.Option;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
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

/**
 * Creates TLS engines from the loaded key store and trust store. Thread-safe.
 *
 * <p>A resumed session skips the check of the peer's certificate, which may have expired or been revoked since. Java treats the
 * session timeout only as a hint for its tickets, and issues a fresh ticket at each resumption. The {@code SSLContext}, which holds
 * the ticket keys and the session cache, is therefore replaced after {@link #RESUMABLE}. An engine keeps the context that created
 * it, so a connection that stays open cannot obtain a ticket for the next context.
 */
public final class TlsContext {

    /**
     * How long sessions can be resumed. Together with the 30 s that a handshake may take, this stays below the documented limit of 5
     * minutes.
     */
    private static final Duration RESUMABLE = Duration.ofMinutes(4);

    /**
     * The key and trust managers. With them, another TLS implementation such as BoringSSL can present and trust the same certificates.
     *
     * @param keys null without a key store
     */
    public record Managers(KeyManagerFactory keys, TrustManager trust) {}

    /**
     * An {@code SSLContext} with its key and trust managers, which is used until it is replaced. {@code managers} is null if the context
     * comes from {@code context.supplier.class}.
     */
    private record Generation(SSLContext context, Managers managers) {}

    private final TlsSettings settings;
    /** Null without a key store. */
    private final OwnKeys keys;

    private final boolean exactHost;
    private final LongSupplier nanoTime;
    private final String[] protocols;
    private final String[] cipherSuites;

    /** This field and the next are guarded by {@code this}. */
    private Generation generation;

    private long createdNanos;

    private TlsContext(TlsSettings settings, OwnKeys keys, Generation first, boolean exactHost, LongSupplier nanoTime)
            throws TlsProblem {
        this.settings = settings;
        this.keys = keys;
        this.generation = first;
        this.exactHost = exactHost;
        this.nanoTime = nanoTime;
        createdNanos = nanoTime.getAsLong();
        SSLContext context = first.context();
        SSLParameters supported = context.getSupportedSSLParameters();
        protocols = known(settings.protocols(), supported.getProtocols(), settings.protocolsKey());
        cipherSuites = settings.cipherSuites().isEmpty()
                ? context.getDefaultSSLParameters().getCipherSuites()
                : known(settings.cipherSuites(), supported.getCipherSuites(), settings.prefix() + "ciphersuites");
    }

    /** Loads the stores. The context verifies the peer's host name as the settings specify. */
    public static TlsContext load(TlsSettings settings) throws TlsProblem {
        return loadWithClock(settings, System::nanoTime);
    }

    /** Like {@link #load(TlsSettings)}, but uses this monotonic clock to decide when sessions can no longer be resumed. */
    public static TlsContext loadWithClock(TlsSettings settings, LongSupplier nanoTime) throws TlsProblem {
        PeerCheck check = PeerCheck.ofHost(settings.reverseNames());
        // Java's own verification accepts only the host name that the client connected to, and no reverse DNS name.
        boolean otherNames = settings.reverseNames() && settings.supplierClass() == null;
        return load(
                settings,
                settings.checksClientName() ? check : null,
                settings.checksServerName() && otherNames ? check : null,
                settings.checksServerName() && !otherNames,
                nanoTime);
    }

    /** Loads the stores for connections between servers. {@code members} checks the peer of both incoming and outgoing connections. */
    public static TlsContext load(TlsSettings settings, PeerCheck members) throws TlsProblem {
        return load(
                settings,
                settings.checksClientName() ? members : null,
                settings.checksServerName() ? members : null,
                false,
                System::nanoTime);
    }

    /** @param exactHost true to let Java verify that a server's certificate names the host that the client connected to */
    private static TlsContext load(
            TlsSettings settings, PeerCheck clients, PeerCheck servers, boolean exactHost, LongSupplier nanoTime)
            throws TlsProblem {
        if (settings.supplierClass() != null) {
            Generation only = new Generation(SuppliedContext.create(settings, RESUMABLE), null);
            return new TlsContext(settings, null, only, exactHost, nanoTime);
        }
        OwnKeys keys = settings.keyStore() == null ? null : settings.keyStore().openKeys();
        Set<TrustAnchor> trusted =
                settings.trustStore() == null ? null : settings.trustStore().openTrusted();
        List<X509Certificate> own = keys == null ? List.of() : certificates(keys.entries());
        TrustManager trust;
        try {
            trust = new CheckingTrustManager(
                    (X509ExtendedTrustManager) trustManagers(settings, trusted)[0], own, clients, servers);
        } catch (GeneralSecurityException e) {
            throw new TlsProblem(
                    settings.prefix() + "trustStore.location",
                    "Cannot load the trusted certificates: " + e.getMessage(),
                    "a store with at least one CA certificate");
        }
        try {
            return new TlsContext(settings, keys, generation(keys, trust), exactHost, nanoTime);
        } catch (GeneralSecurityException e) {
            throw new TlsProblem(
                    settings.prefix() + "keyStore.location",
                    "Cannot use the private key: " + e.getMessage(),
                    "a key type that this JVM supports");
        }
    }

    private static Generation generation(OwnKeys keys, TrustManager trust) throws GeneralSecurityException {
        KeyManagerFactory keyManagers = keys == null ? null : keys.keyManagers(RESUMABLE);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keyManagers == null ? null : keyManagers.getKeyManagers(), new TrustManager[] {trust}, null);
        context.getServerSessionContext().setSessionTimeout((int) RESUMABLE.toSeconds());
        context.getClientSessionContext().setSessionTimeout((int) RESUMABLE.toSeconds());
        return new Generation(context, new Managers(keyManagers, trust));
    }

    private synchronized Generation current() {
        long now = nanoTime.getAsLong();
        if (generation.managers() != null && now - createdNanos >= RESUMABLE.toNanos()) {
            try {
                generation = generation(keys, generation.managers().trust());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("Cannot renew the TLS context for " + settings.prefix() + "*", e);
            }
            createdNanos = now;
        }
        return generation;
    }

    /** Returns all problems that make the settings unusable. Tests the key store and the trust store separately. */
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

    /** @param trusted null to use the platform's trusted CAs */
    private static TrustManager[] trustManagers(TlsSettings settings, Set<TrustAnchor> trusted)
            throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        if (trusted != null) {
            factory.init(new CertPathTrustManagerParameters(pkixParameters(settings, trusted)));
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

    private static PKIXBuilderParameters pkixParameters(TlsSettings settings, Set<TrustAnchor> trusted)
            throws GeneralSecurityException {
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(trusted, new X509CertSelector());
        parameters.setRevocationEnabled(settings.revocationLists());
        if (settings.revocationLists()) {
            // Use a separate checker, because the JDK's revocation settings apply to the whole process.
            PKIXRevocationChecker checker =
                    (PKIXRevocationChecker) CertPathBuilder.getInstance("PKIX").getRevocationChecker();
            checker.setOptions(
                    settings.revocationQuestions() ? Set.of() : Set.of(Option.PREFER_CRLS, Option.NO_FALLBACK));
            parameters.addCertPathChecker(checker);
        }
        return parameters;
    }

    private static List<X509Certificate> certificates(List<OwnKeys.Entry> entries) {
        return entries.stream().map(OwnKeys.Entry::certificate).toList();
    }

    private static String[] known(List<String> wanted, String[] supported, String key) throws TlsProblem {
        String[] known = wanted.stream()
                .filter(name -> Arrays.asList(supported).contains(name))
                .toArray(String[]::new);
        if (known.length == 0) {
            throw new TlsProblem(
                    key,
                    "This JVM supports none of " + String.join(", ", wanted),
                    "some of " + String.join(", ", supported));
        }
        return known;
    }

    public TlsSettings settings() {
        return settings;
    }

    /** Returns the certificates that this side currently presents. The list is empty without a key store. */
    public List<X509Certificate> ownCertificates() {
        return keys == null ? List.of() : certificates(keys.presented(RESUMABLE));
    }

    /** Returns the current key and trust managers, or null if the context comes from {@code context.supplier.class}. */
    public Managers managers() {
        return current().managers();
    }

    /**
     * Whether a handshake would accept this chain from a client at that address. Always false if the context comes from
     * {@code context.supplier.class}.
     */
    public boolean trustsClient(X509Certificate[] chain, String address) {
        Managers managers = managers();
        return managers != null
                && managers.trust() instanceof CheckingTrustManager trust
                && trust.trustsClient(chain, address);
    }

    /** Returns the enabled TLS versions. */
    public List<String> protocols() {
        return List.of(protocols);
    }

    /** Returns the Java names of the enabled cipher suites. */
    public List<String> cipherSuites() {
        return List.of(cipherSuites);
    }

    /**
     * Returns the context for blocking sockets, which use the platform's protocols and cipher suites. Call it for each connection, because
     * the context is replaced periodically.
     */
    public SSLContext sslContext() {
        return current().context();
    }

    /** Creates a server-side engine for a connection from this client. */
    public SSLEngine serverEngine(InetSocketAddress client) {
        SSLEngine engine = sslContext().createSSLEngine(client.getAddress().getHostAddress(), client.getPort());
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
     * Creates a client-side engine.
     *
     * @param host the host as configured, which the server's certificate must name
     */
    public SSLEngine clientEngine(String host, int port) {
        SSLEngine engine = sslContext().createSSLEngine(host, port);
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
