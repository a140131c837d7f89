package io.paddock.common.tls;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/**
 * Creates TLS engines from the loaded stores. Incoming and outgoing connections each use the stores of their direction. Thread-safe.
 */
public final class TlsContext {

    /** A certificate that this side presents, and the key store that holds it. */
    public record OwnCertificate(X509Certificate certificate, Path store) {}

    /**
     * The key and trust managers. With them, another TLS implementation such as BoringSSL can present and trust the same certificates.
     *
     * @param keys null without a key store
     */
    public record Managers(KeyManagerFactory keys, TrustManager trust) {}

    private final TlsSettings settings;
    private final RenewedContext incoming;
    /** The same object as {@link #incoming}, unless the directions have separate stores. */
    private final RenewedContext outgoing;

    private final boolean exactHost;
    private final String[] protocols;
    private final String[] cipherSuites;

    private TlsContext(TlsSettings settings, RenewedContext incoming, RenewedContext outgoing, boolean exactHost)
            throws TlsProblem {
        this.settings = settings;
        this.incoming = incoming;
        this.outgoing = outgoing;
        this.exactHost = exactHost;
        SSLContext context = incoming.current().context();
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
            RenewedContext supplied = RenewedContext.supplied(settings);
            return new TlsContext(settings, supplied, supplied, exactHost);
        }
        OwnKeys serverKeys = keys(settings.keyStore());
        OwnKeys clientKeys = settings.clientKeyStore() == null ? serverKeys : keys(settings.clientKeyStore());
        List<X509Certificate> own = Stream.of(serverKeys, clientKeys)
                .filter(Objects::nonNull)
                .flatMap(keys -> keys.entries().stream())
                .map(OwnKeys.Entry::certificate)
                .toList();
        TrustManager forClients =
                new CheckingTrustManager(TrustedAuthorities.load(settings.incoming()), own, clients, servers);
        RenewedContext incoming = RenewedContext.of(settings.keyStore(), serverKeys, forClients, nanoTime);
        if (!settings.hasSeparateStores()) {
            return new TlsContext(settings, incoming, incoming, exactHost);
        }
        TrustManager forServers =
                new CheckingTrustManager(TrustedAuthorities.load(settings.outgoing()), own, clients, servers);
        RenewedContext outgoing = RenewedContext.of(settings.outgoing().keyStore(), clientKeys, forServers, nanoTime);
        return new TlsContext(settings, incoming, outgoing, exactHost);
    }

    private static OwnKeys keys(StoreFile store) throws TlsProblem {
        return store == null ? null : store.openKeys();
    }

    /** Returns all problems that make the settings unusable. Tests each store separately. */
    public static List<TlsProblem> problems(TlsSettings settings) {
        List<TlsProblem> problems = new ArrayList<>();
        if (settings.supplierClass() == null) {
            Stream.of(settings.keyStore(), settings.clientKeyStore())
                    .filter(Objects::nonNull)
                    .forEach(store -> attempt(store::openKeys, problems));
            Stream.of(settings.trustStore(), settings.serverTrustStore())
                    .filter(Objects::nonNull)
                    .forEach(store -> attempt(store::openTrusted, problems));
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

    /** Returns the certificates that this side currently presents on incoming connections. The list is empty without a key store. */
    public List<X509Certificate> ownCertificates() {
        return incoming.certificates();
    }

    /** Returns the certificates that this side currently presents in either direction. */
    public List<OwnCertificate> allOwnCertificates() {
        List<OwnCertificate> all = new ArrayList<>();
        incoming.certificates()
                .forEach(own ->
                        all.add(new OwnCertificate(own, settings.keyStore().location())));
        if (settings.clientKeyStore() != null) {
            outgoing.certificates()
                    .forEach(own -> all.add(
                            new OwnCertificate(own, settings.clientKeyStore().location())));
        }
        return all;
    }

    /** Returns the current key and trust managers for incoming connections, or null if the context comes from {@code context.supplier.class}. */
    public Managers managers() {
        return incoming.current().managers();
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
     * Returns the context for outgoing blocking sockets, which use the platform's protocols and cipher suites. Call it for each connection, because
     * the context is replaced periodically.
     */
    public SSLContext sslContext() {
        return outgoing.current().context();
    }

    /** Creates a server-side engine for a connection from this client. */
    public SSLEngine serverEngine(InetSocketAddress client) {
        SSLEngine engine =
                incoming.current().context().createSSLEngine(client.getAddress().getHostAddress(), client.getPort());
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
