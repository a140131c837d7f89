package io.paddock.server.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.paddock.common.tls.TlsContext;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Server-side TLS with BoringSSL, enabled by {@code ssl.sslProvider=OPENSSL}. Java still verifies the certificates, so the settings for
 * trusted CAs, host name checks and revocation still apply. Thread-safe. The garbage collector frees the native memory after the last
 * connection has closed.
 */
public final class NativeEngines {

    private static final String TLS_13 = "TLSv1.3";
    private static final String TLS_12 = "TLSv1.2";

    /** The TLS 1.3 cipher suites. BoringSSL enables either all of them or none. */
    private static final List<String> SUITES_13 =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    private final TlsContext jdkContext;

    /** The key and trust managers from which {@link #context} was built. This field and the next are guarded by {@code this}. */
    private TlsContext.Managers managers;

    private SslContext context;

    private NativeEngines(TlsContext jdkContext) {
        this.jdkContext = jdkContext;
    }

    /**
     * Returns native engines with the same settings as the JDK context. Throws if the library is missing or does not support the
     * settings; the message is a clause for a log line.
     */
    public static NativeEngines like(TlsContext jdkContext) throws SSLException {
        if (jdkContext.managers() == null) {
            throw new SSLException("ssl.context.supplier.class supplies a JDK context");
        } else if (!OpenSsl.isAvailable()) {
            throw new SSLException(
                    "netty-tcnative-boringssl-static for this platform is not in lib, or cannot be loaded ("
                            + OpenSsl.unavailabilityCause().getMessage() + ")");
        }
        for (X509Certificate own : jdkContext.ownCertificates()) {
            String kind = own.getPublicKey().getAlgorithm();
            if (!kind.equals("EC") && !kind.equals("RSA")) {
                throw new SSLException(
                        "the key of this server is " + kind + ", and the native engine supports only EC and RSA");
            }
        }
        NativeEngines engines = new NativeEngines(jdkContext);
        engines.current();
        return engines;
    }

    /**
     * Returns the native context, and replaces it whenever {@link TlsContext} has replaced the JDK context. That limits how long a TLS
     * session can be resumed: BoringSSL accepts its TLS 1.3 tickets for days, regardless of the session timeout. Rotating only the ticket
     * keys would not be enough, because a connection that resumed before the rotation could still obtain a new ticket.
     */
    @SuppressWarnings("ReferenceEquality") // Each JDK context has its own instance.
    private synchronized SslContext current() throws SSLException {
        TlsContext.Managers now = jdkContext.managers();
        if (now != managers) {
            context = build(now);
            managers = now;
        }
        return context;
    }

    private SslContext build(TlsContext.Managers from) throws SSLException {
        List<String> suites = jdkContext.cipherSuites().stream()
                .filter(suite -> !suite.endsWith("_SCSV") && OpenSsl.isCipherSuiteAvailable(suite))
                .toList();
        return SslContextBuilder.forServer(new OpenSslCachingX509KeyManagerFactory(from.keys()))
                .sslProvider(SslProvider.OPENSSL)
                .trustManager(from.trust())
                .clientAuth(
                        switch (jdkContext.settings().clientCertificate()) {
                            case NONE -> ClientAuth.NONE;
                            case WANT -> ClientAuth.OPTIONAL;
                            case NEED -> ClientAuth.REQUIRE;
                        })
                .protocols(protocols(jdkContext.protocols(), suites))
                .ciphers(suites)
                .sessionTimeout(
                        jdkContext.sslContext().getServerSessionContext().getSessionTimeout())
                .build();
    }

    /** Returns the enabled protocols that have a cipher suite. For a protocol without one, the library would use its own defaults. */
    private static List<String> protocols(List<String> enabled, List<String> suites) throws SSLException {
        List<String> protocols = new ArrayList<>();
        if (enabled.contains(TLS_13) && suites.stream().anyMatch(SUITES_13::contains)) {
            if (!suites.containsAll(SUITES_13)) {
                throw new SSLException("ssl.ciphersuites has only some of " + SUITES_13
                        + ", and the native engine cannot disable any of them");
            }
            protocols.add(TLS_13);
        }
        if (enabled.contains(TLS_12) && !SUITES_13.containsAll(suites)) {
            protocols.add(TLS_12);
        }
        if (protocols.isEmpty()) {
            throw new SSLException("the native engine supports none of ssl.ciphersuites for " + enabled);
        }
        return protocols;
    }

    /** Returns an engine for an incoming connection from this address. The handler that receives the engine releases it. */
    public SSLEngine serverEngine(InetSocketAddress client) {
        try {
            return current()
                    .newEngine(ByteBufAllocator.DEFAULT, client.getAddress().getHostAddress(), client.getPort());
        } catch (SSLException e) {
            throw new IllegalStateException("Cannot renew the native TLS context", e);
        }
    }
}
