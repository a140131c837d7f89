package io.paddock.server.runtime.monitoring;

import io.paddock.common.AuthId;
import io.paddock.common.tls.TlsSettings;
import io.paddock.server.access.Decision;
import io.paddock.server.admin.http.DataAccess.Judgement;
import io.paddock.server.admin.http.Sender;
import io.paddock.server.auth.CertificateLogin;
import io.paddock.server.auth.CustomProviders;
import io.paddock.server.clientport.ClientTls;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.runtime.clients.ClientService;
import io.paddock.server.runtime.member.ServerParts;
import io.paddock.server.session.pipeline.Authenticator;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Decides how the client ports would treat the sender of an HTTP request, before any ACL is checked. Any thread. */
final class ClientAdmission {

    private static final String IP = "ip";

    /** The identities are empty unless the sender is allowed. */
    record Result(Judgement judgement, List<AuthId> identities) {}

    private final ServerConfig config;
    private final ClientService clients;
    private final Authenticator authenticator;
    private final CertificateLogin login;
    /** Null if TLS is not configured for clients. */
    private final ClientTls tls;
    /** The plaintext port accepts TLS too. */
    private final boolean unified;

    ClientAdmission(ServerParts server, Authenticator authenticator) {
        this.config = server.config();
        this.clients = server.clients();
        this.authenticator = authenticator;
        this.login = server.tls().login();
        this.tls = server.tls().secureClientPort();
        this.unified = server.tls().clientPort() != null;
    }

    /** The result is null if the provider cannot decide now. A sender that lacks a required certificate never reaches a provider. */
    CompletableFuture<Sender> askProvider(CustomProviders providers, String scheme, byte[] credential, Sender sender) {
        if (!providers.has(scheme)) {
            return CompletableFuture.completedFuture(sender);
        }
        boolean certified = hasClientCertificate(sender, addressOf(sender));
        if (!certified && needsCertificate(sender)) {
            return CompletableFuture.completedFuture(sender);
        }
        List<X509Certificate> chain = certified ? sender.certificates() : List.of();
        return providers
                .authenticate(scheme, credential, sender.address().getAddress(), chain, List.of())
                .thenApply(decision -> decision.outcome() == Decision.Outcome.CLOSED
                        ? null
                        : sender.withProvided(decision.identities()));
    }

    private static String addressOf(Sender sender) {
        return sender.address().getAddress().getHostAddress().split("%", -1)[0];
    }

    /** @param scheme null if the sender gave no credentials */
    Result admit(String scheme, byte[] credential, Sender sender) {
        String address = addressOf(sender);
        // As in ZooKeeper, ip ACLs apply to a request only if it names that scheme.
        List<AuthId> who = IP.equals(scheme) ? List.of(new AuthId(IP, address)) : List.of();
        if (hasClientCertificate(sender, address)) {
            who = login.with(who, sender.certificates().get(0));
        } else if (needsCertificate(sender)) {
            return new Result(Judgement.CERTIFICATE_REQUIRED, List.of());
        }
        if (scheme != null && sender.provided() != null) {
            if (sender.provided().isEmpty()) {
                return new Result(Judgement.NOT_AUTHENTICATED, List.of());
            }
            who = Stream.concat(who.stream(), sender.provided().stream()).toList();
        } else if (scheme != null) {
            Authenticator.Verdict verdict = authenticator.authenticate(scheme, credential, who);
            if (!verdict.accepted() || verdict.identities().isEmpty()) {
                return new Result(Judgement.NOT_AUTHENTICATED, List.of());
            }
            who = verdict.identities();
        }
        return satisfiesEnforcement(who)
                ? new Result(Judgement.ALLOWED, who)
                : new Result(Judgement.SCHEME_REQUIRED, List.of());
    }

    /** A certificate identifies a client only at a TLS port that the client can reach, and that asks for certificates and trusts this one. */
    List<AuthId> certificateIdentities(Sender sender) {
        boolean counts = tls != null
                && config.tls().clients().clientCertificate() != TlsSettings.ClientCertificate.NONE
                && (reaches(sender, clients.secureAddress()) || (unified && reaches(sender, clients.address())))
                && hasClientCertificate(sender, addressOf(sender));
        return counts ? login.with(List.of(), sender.certificates().get(0)) : List.of();
    }

    private boolean satisfiesEnforcement(List<AuthId> who) {
        List<String> required = config.access().requiredSchemes();
        return required.isEmpty()
                || required.contains(IP)
                || who.stream().map(AuthId::scheme).anyMatch(required::contains);
    }

    /** The AdminServer's handshake uses the quorum trust store, which may trust other CAs than the client port does. */
    private boolean hasClientCertificate(Sender sender, String address) {
        if (sender.certificates().isEmpty()) {
            return false;
        } else if (tls == null) {
            return true;
        }
        String supplier = config.tls().clients().supplierClass();
        return supplier == null
                ? tls.tls().trustsClient(sender.certificates().toArray(X509Certificate[]::new), address)
                : supplier.equals(config.admin().tls().supplierClass()); // A supplied context hides its trust manager.
    }

    /** Uses the ports that are open now, because a reconfiguration can change them. */
    private boolean needsCertificate(Sender sender) {
        InetSocketAddress plain = clients.address();
        // While a port is being opened or moved, the stricter answer applies.
        boolean hasTlsPort = tls != null && (plain == null || clients.secureAddress() != null);
        return hasTlsPort
                && !reaches(sender, plain)
                && config.tls().clients().clientCertificate() == TlsSettings.ClientCertificate.NEED;
    }

    /** The port is null if it is not open. */
    private static boolean reaches(Sender sender, InetSocketAddress port) {
        return port != null
                && (port.getAddress().isAnyLocalAddress()
                        || sender.address().getAddress().isLoopbackAddress()
                        || (!port.getAddress().isLoopbackAddress()
                                && port.getAddress().equals(sender.serverAddress())));
    }
}
