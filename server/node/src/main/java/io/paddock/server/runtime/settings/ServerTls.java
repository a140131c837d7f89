package io.paddock.server.runtime.settings;

import io.paddock.common.tls.TlsSettings;
import io.paddock.server.access.Identities;
import io.paddock.server.admin.http.Https;
import io.paddock.server.auth.CertificateAuthenticator;
import io.paddock.server.auth.CertificateName;
import io.paddock.server.clientport.ClientTls;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.TlsConfig;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.peerport.authentication.MemberCertificates;
import io.paddock.server.peerport.transport.PeerTls;
import io.paddock.server.tls.LiveTls;
import io.paddock.server.tls.Renewal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The TLS contexts of one server, and the thread that reloads them. Created and closed by the thread that assembles the
 * server.
 */
public final class ServerTls implements AutoCloseable {

    private final ServerConfig config;
    private final LiveTls clients;
    /** For the console's connections to other servers; the same object as {@link #clients} unless the directions have separate stores. */
    private final LiveTls console;

    private final LiveTls servers;
    /** Checks that a certificate belongs to a member of the ensemble; null without TLS between servers. */
    private final MemberCertificates members;

    private final LiveTls adminServer;
    private final LiveTls metricsHttps;
    /** Null if this server does not use TLS. */
    private final Renewal renewal;

    /** Reads the key stores and trust stores that the configuration names. */
    public ServerTls(ServerConfig config, Metrics metrics) {
        this.config = config;
        List<LiveTls> all = new ArrayList<>();
        clients = config.tls().clients() == null ? null : forClients(config.tls());
        if (clients != null) {
            all.add(clients);
        }
        boolean hasConsole = config.admin().httpEnabled() && config.admin().consoleEnabled();
        if (hasConsole && clients != null && config.tls().clients().hasSeparateStores()) {
            console = LiveTls.forConsole(config.tls().clients());
            all.add(console);
        } else {
            console = clients;
        }
        TlsSettings settings = config.tls().servers();
        members = settings == null
                ? null
                : new MemberCertificates(config.ensemble().ensemble(), settings.reverseNames());
        servers = settings == null ? null : LiveTls.forServers(settings, members);
        if (servers != null) {
            all.add(servers);
        }
        adminServer = !config.admin().httpEnabled() || config.admin().tls() == null
                ? null
                : LiveTls.forOperators(config.admin().tls());
        if (adminServer != null) {
            all.add(adminServer);
        }
        metricsHttps = config.metrics().https() == null
                ? null
                : LiveTls.forScrapers(config.metrics().https().tls());
        if (metricsHttps != null) {
            all.add(metricsHttps);
        }
        renewal = all.isEmpty() ? null : Renewal.of(all);
        if (all.stream().anyMatch(tls -> tls.daysLeft() != null)) {
            metrics.gauge(
                    Metric.TLS_CERTIFICATE_DAYS,
                    () -> all.stream()
                            .map(LiveTls::daysLeft)
                            .filter(days -> days != null)
                            .reduce(Long.MAX_VALUE, Math::min));
        }
    }

    private static LiveTls forClients(TlsConfig tls) {
        return tls.nativeEngine() ? LiveTls.nativeForClients(tls.clients()) : LiveTls.forClients(tls.clients());
    }

    /** Called when the current or the proposed members change. Any thread may call this. */
    public void onMembersChanged(Ensemble current, Ensemble proposed) {
        if (members != null) {
            members.set(current, proposed);
        }
    }

    /** Returns the TLS setup for connections between servers, or null if they use plaintext. */
    public PeerTls servers() {
        boolean outgoingUsesTls = config.tls().serversDial();
        return servers == null
                ? null
                : new PeerTls(
                        servers,
                        outgoingUsesTls,
                        !outgoingUsesTls || config.tls().serverUnification());
    }

    /** Returns the AdminServer's TLS setup, or null if it accepts only plaintext. */
    public Https adminPort() {
        return adminServer == null
                ? null
                : new Https(adminServer, config.admin().plainToo(), "the AdminServer");
    }

    /** Returns the TLS setup for {@code metricsProvider.httpsPort}, or null if that port is not opened. */
    public Https metricsPort() {
        return metricsHttps == null
                ? null
                : new Https(metricsHttps, config.metrics().httpsTakesPlaintext(), "the metrics port");
    }

    /** Returns the TLS setup for the secure client port, or null if this server has no stores for clients. */
    public ClientTls secureClientPort() {
        return clients == null ? null : clientTls(false);
    }

    /** Returns the context with which the console connects to other servers' TLS client ports, or null without stores for clients. */
    public Supplier<SSLContext> consoleContext() {
        return console == null ? null : console::sslContext;
    }

    /** Returns the TLS setup for {@code clientPort}, or null if it accepts only plaintext. */
    public ClientTls clientPort() {
        return config.tls().clientUnification() ? clientTls(true) : null;
    }

    private ClientTls clientTls(boolean plainToo) {
        return new ClientTls(
                clients, plainToo, login(), !plainToo && config.tls().dropsEarly());
    }

    /** Returns the authenticator that derives identities from the certificates of clients and operators. */
    public CertificateAuthenticator login() {
        return new CertificateAuthenticator(
                new CertificateName(config.tls().clientName()),
                new Identities(config.access().options()));
    }

    @Override
    public void close() {
        if (renewal != null) {
            renewal.close();
        }
    }
}
