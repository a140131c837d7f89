package io.paddock.benchmarks;

import io.netty.pkitesting.CertificateBuilder;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsSettings;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Generates elliptic-curve keys and certificates for both servers and the load generator, which use mutual TLS 1.3. The
 * stores are JKS files, because ZooKeeper reads them for each new connection and would take ten times as long with
 * PKCS12.
 */
final class Encryption {

    private final Map<String, String> server = new LinkedHashMap<>();
    private final TlsContext client;

    Encryption(Path directory) throws IOException {
        try {
            TestAuthority authority = TestAuthority.in(directory.resolve("stores"));
            Path trusted = authority.trustStore("trusted.jks");
            server.putAll(stores(authority.keyStore("server.jks", TestAuthority.localhost("CN=server")), trusted));
            Map<String, String> own =
                    stores(authority.keyStore("client.jks", new CertificateBuilder().subject("CN=client")), trusted);
            client = TlsContext.load(TlsSettings.read("ssl.", own::get, false));
        } catch (GeneralSecurityException e) {
            throw new IOException("no certificates can be made", e);
        }
    }

    private static Map<String, String> stores(Path own, Path trusted) {
        return Map.of(
                "ssl.keyStore.location",
                own.toString(),
                "ssl.keyStore.password",
                TestAuthority.PASSWORD,
                "ssl.trustStore.location",
                trusted.toString(),
                "ssl.trustStore.password",
                TestAuthority.PASSWORD);
    }

    /** Gives a server a port with TLS, and answers it. */
    int configure(BenchedServer of, Contender contender) throws IOException {
        int port = FreePorts.one();
        of.config("secureClientPort", Integer.toString(port));
        of.config("secureClientPortAddress", "127.0.0.1");
        server.forEach(of::config);
        if (contender == Contender.APACHE) { // Its other way to serve clients knows no TLS.
            of.config("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
        }
        return port;
    }

    /** Makes the servers of an ensemble use TLS between them. */
    void configure(BenchedEnsemble ensemble) {
        ensemble.config("sslQuorum", "true");
        server.forEach((key, value) -> ensemble.config(key.replace("ssl.", "ssl.quorum."), value));
    }

    TlsContext client() {
        return client;
    }
}
