package io.paddock.server.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.OpenSslSessionTicketKey;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.paddock.common.tls.TlsContext;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The server's side of TLS by BoringSSL, which {@code ssl.sslProvider=OPENSSL} asks for. Certificates are still judged by Java, so the
 * keys about trust, names and revocation mean the same. Any thread; the collector frees its native memory after its last connection.
 */
public final class NativeEngines {

    private static final String TLS_13 = "TLSv1.3";
    private static final String TLS_12 = "TLSv1.2";

    /** BoringSSL speaks all of them or none. */
    private static final List<String> SUITES_13 =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    private static final int TICKET_KEY_BYTES = 16;

    private final SslContext context;
    private final SecureRandom random = new SecureRandom();
    /** Owned by who calls {@link #expireTickets}. */
    private long ticketsSinceNanos = System.nanoTime();

    private NativeEngines(SslContext context) {
        this.context = context;
    }

    /** Throws, with a clause, if the library is not there or cannot do what the keys say. */
    public static NativeEngines like(TlsContext java) throws SSLException {
        if (java.managers() == null) {
            throw new SSLException("context.supplier.class supplies a context of Java");
        } else if (!OpenSsl.isAvailable()) {
            throw new SSLException(
                    "netty-tcnative-boringssl-static for this platform is not in lib, or cannot be loaded ("
                            + OpenSsl.unavailabilityCause().getMessage() + ")");
        }
        for (X509Certificate own : java.ownCertificates()) {
            String kind = own.getPublicKey().getAlgorithm();
            if (!kind.equals("EC") && !kind.equals("RSA")) {
                throw new SSLException("the key of this server is " + kind + ", and it takes EC and RSA");
            }
        }
        List<String> suites = java.cipherSuites().stream()
                .filter(suite -> !suite.endsWith("_SCSV") && OpenSsl.isCipherSuiteAvailable(suite))
                .toList();
        return new NativeEngines(SslContextBuilder.forServer(
                        new OpenSslCachingX509KeyManagerFactory(java.managers().keys()))
                .sslProvider(SslProvider.OPENSSL)
                .trustManager(java.managers().trust())
                .clientAuth(
                        switch (java.settings().clientCertificate()) {
                            case NONE -> ClientAuth.NONE;
                            case WANT -> ClientAuth.OPTIONAL;
                            case NEED -> ClientAuth.REQUIRE;
                        })
                .protocols(protocols(java.protocols(), suites))
                .ciphers(suites)
                .sessionTimeout(java.sslContext().getServerSessionContext().getSessionTimeout())
                .build());
    }

    /** Those that have a suite: for one without, the library would take its own. */
    private static List<String> protocols(List<String> enabled, List<String> suites) throws SSLException {
        List<String> protocols = new ArrayList<>();
        if (enabled.contains(TLS_13) && suites.stream().anyMatch(SUITES_13::contains)) {
            if (!suites.containsAll(SUITES_13)) {
                throw new SSLException("ciphersuites has only some of " + SUITES_13 + ", and it cannot leave one out");
            }
            protocols.add(TLS_13);
        }
        if (enabled.contains(TLS_12) && !SUITES_13.containsAll(suites)) {
            protocols.add(TLS_12);
        }
        if (protocols.isEmpty()) {
            throw new SSLException("it has none of the enabled cipher suites for " + enabled);
        }
        return protocols;
    }

    /** For a connection from there. The handler that it is given to releases it. */
    public SSLEngine serverEngine(InetSocketAddress client) {
        return context.newEngine(ByteBufAllocator.DEFAULT, client.getAddress().getHostAddress(), client.getPort());
    }

    /**
     * To be called often. BoringSSL honours its tickets of TLS 1.3 for two days whatever the timeout is, also those of a certificate that
     * was revoked since. Another key ends them all.
     */
    public void expireTickets(long nowNanos) {
        if (nowNanos - ticketsSinceNanos >= TimeUnit.SECONDS.toNanos(context.sessionTimeout())) {
            ticketsSinceNanos = nowNanos;
            ((OpenSslSessionContext) context.sessionContext())
                    .setTicketKeys(new OpenSslSessionTicketKey(secret(), secret(), secret()));
        }
    }

    private byte[] secret() {
        byte[] secret = new byte[TICKET_KEY_BYTES];
        random.nextBytes(secret);
        return secret;
    }
}
