package io.paddock.server.doctor.installation;

import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsContext.OwnCertificate;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.doctor.checks.CertificateExpiry;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.peerport.authentication.MemberCertificates;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks the certificates in the server's key stores. The configuration parser has already reported stores that cannot be loaded. */
final class StoreCheck {

    private StoreCheck() {}

    static void checkExpiry(ServerConfig config, Report report) {
        TlsSettings servers = config.tls().servers();
        TlsSettings clients = config.tls().clients();
        // Loading each direction separately keeps an unusable client.keyStore from hiding the server's certificate.
        Stream.of(clients, servers, config.admin().tls())
                .filter(Objects::nonNull)
                .flatMap(settings -> Stream.of(settings.incoming(), settings.outgoing()))
                .flatMap(settings -> certificates(settings).stream())
                .distinct()
                .forEach(own -> CertificateExpiry.check(own.certificate(), own.store(), report));
    }

    /** Checks that the other servers would accept this server's certificate as that of a member. */
    static void checkNames(ServerConfig config, Report report) {
        TlsSettings servers = config.tls().servers();
        if (servers == null || !servers.checksServerName()) {
            return;
        }
        Ensemble ensemble = config.ensemble().ensemble();
        if (ensemble.peers().stream().anyMatch(Peer::hasWildcard)) {
            report.skip(
                    Check.CERTIFICATE,
                    "ssl.quorum.keyStore.location",
                    "A server.N line has a wildcard address, so the host name that the certificate needs is unknown.",
                    "Compare the certificate's names with this server's line in the other servers' configuration.");
            return;
        }
        for (OwnCertificate own : certificates(servers.checksClientName() ? servers : servers.incoming())) {
            try {
                new MemberCertificates(ensemble, servers.reverseNames()).check(own.certificate(), "");
            } catch (CertificateException e) {
                report.blocker(
                        Check.CERTIFICATE,
                        own.store(),
                        "Paddock servers would reject this certificate: " + e.getMessage() + ".",
                        "Issue a certificate for the host in this server's server.N line.");
            }
        }
    }

    /** Returns null if the settings are null or cannot be loaded. */
    static TlsContext load(TlsSettings settings) {
        try {
            return settings == null ? null : TlsContext.load(settings);
        } catch (TlsProblem reportedByTheParser) {
            return null;
        }
    }

    private static List<OwnCertificate> certificates(TlsSettings settings) {
        TlsContext context = load(settings);
        return context == null ? List.of() : context.allOwnCertificates();
    }
}
