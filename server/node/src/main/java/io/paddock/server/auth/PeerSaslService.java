package io.paddock.server.auth;

import io.paddock.common.FipsMode;
import io.paddock.common.login.JaasLogin;
import io.paddock.common.login.JaasSection;
import io.paddock.common.login.SaslFailure;
import io.paddock.common.login.SaslInitiator;
import io.paddock.server.config.PeerSaslConfig;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * SASL authentication between this server and the other servers of its ensemble, in both directions (quorum protocol,
 * section 4.8). A step can be slow, as with Kerberos, so no step may run on an event loop. Thread-safe.
 */
public final class PeerSaslService {

    private static final Logger LOG = LoggerFactory.getLogger(PeerSaslService.class);
    private static final String PROTOCOL = "zookeeper-quorum";
    private static final String DIGEST_REALM = "zk-quorum-sasl-md5";
    private static final String HOST = "_HOST";

    private final PeerSaslConfig config;
    private final long renewalPauseMs;
    /** The JAAS login for outgoing connections; null if this server does not authenticate to other servers. */
    private final JaasLogin outgoingLogin;

    private final SaslAcceptor acceptor;
    /** The wall-clock time at which the Kerberos ticket is next due for renewal. Guarded by this. */
    private long renewalMs;

    private PeerSaslService(
            PeerSaslConfig config, long renewalPauseMs, JaasLogin outgoingLogin, SaslAcceptor acceptor) {
        this.config = config;
        this.renewalPauseMs = renewalPauseMs;
        this.outgoingLogin = outgoingLogin;
        this.acceptor = acceptor;
        this.renewalMs = outgoingLogin == null ? Long.MAX_VALUE : outgoingLogin.renewalMs();
    }

    /**
     * Creates the service from this JVM's JAAS file. Throws {@link AuthSetupFailure} if a section is missing or its JAAS login fails;
     * ZooKeeper also fails then. Other mistakes are logged and make each authentication fail.
     *
     * @param hosts supplies the members' hosts as written in the configuration, and is called for each authentication. The principal of
     *     another server must name one of these hosts.
     */
    public static PeerSaslService open(PeerSaslConfig config, long renewalPauseMs, Supplier<Collection<String>> hosts) {
        try {
            return tryOpen(config, renewalPauseMs, hosts);
        } catch (LoginException unusable) {
            throw new AuthSetupFailure(unusable.getMessage(), unusable);
        }
    }

    private static PeerSaslService tryOpen(
            PeerSaslConfig config, long renewalPauseMs, Supplier<Collection<String>> hosts) throws LoginException {
        JaasSection section = section(config.othersSection(), "quorum.auth.server.saslLoginContext");
        JaasLogin incomingLogin = JaasLogin.openToAccept(section, PeerSaslService::logCannotAccept);
        if (!incomingLogin.isKerberos() && section.users().isEmpty()) {
            logCannotAccept(ClientSaslSetup.noUsers(section));
        }
        SaslAcceptor acceptor = new SaslAcceptor(
                incomingLogin,
                PROTOCOL,
                DIGEST_REALM,
                section.users(),
                memberCheck(incomingLogin, hosts, config.officialHosts()));
        JaasLogin outgoingLogin = config.logsIn()
                ? JaasLogin.open(section(config.ownSection(), "quorum.auth.learner.saslLoginContext"))
                : null;
        PeerSaslService service = new PeerSaslService(config, renewalPauseMs, outgoingLogin, acceptor);
        try {
            service.accept(); // Detects now any error that would fail every server.
        } catch (SaslException unusable) {
            logCannotAccept(SaslFailure.reason(unusable));
        }
        try {
            if (outgoingLogin != null) {
                service.dial("localhost");
            }
        } catch (SaslException unusable) {
            LOG.error("This server cannot authenticate to other servers: {}", SaslFailure.reason(unusable));
        }
        return service;
    }

    private static void logCannotAccept(String reason) {
        LOG.error("Other servers cannot authenticate to this server: {}", reason);
    }

    private static JaasSection section(String name, String key) throws LoginException {
        JaasSection section = JaasSection.find(name);
        if (section != null) {
            return section;
        }
        String where = JaasSection.file() == null
                ? "because -D" + JaasSection.FILE_PROPERTY + " is not set"
                : "in '" + JaasSection.file() + "'";
        throw new LoginException("No JAAS configuration section named '" + name + "' was found " + where
                + ". quorum.auth.enableSasl=true requires the section. Add it, or set " + key + " to another section");
    }

    /** Returns the check for accepted names. Any Kerberos user can get a ticket, so a principal is accepted only if it names a member's host. */
    private static UnaryOperator<String> memberCheck(
            JaasLogin incomingLogin, Supplier<Collection<String>> hosts, boolean canonicalize) {
        if (!incomingLogin.isKerberos()) {
            return user -> user;
        }
        return principal -> {
            String[] parts = principal.split("[/@]", -1);
            if (parts.length != 3) {
                return null;
            }
            boolean known = hosts.get().stream().anyMatch(host -> hostMatches(host, parts[1], canonicalize));
            return known ? principal : null;
        };
    }

    private static boolean hostMatches(String host, String name, boolean canonicalize) {
        return name.equalsIgnoreCase(canonicalize ? canonicalName(host) : host);
    }

    /** Returns the canonical DNS name of a host, or the host unchanged if the lookup fails. */
    private static String canonicalName(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            String name = address.getCanonicalHostName();
            return name.equals(address.getHostAddress()) ? host : name;
        } catch (UnknownHostException unknown) {
            return host;
        }
    }

    /** True if this server authenticates on its outgoing connections. */
    public boolean logsIn() {
        return outgoingLogin != null;
    }

    /** True if this server refuses servers that do not authenticate. */
    public boolean insists() {
        return config.insists();
    }

    /** Starts the SASL exchange on an outgoing connection to the server at this host. */
    public SaslInitiator dial(String host) throws SaslException {
        if (config.fipsMode() && !outgoingLogin.isKerberos()) {
            throw new SaslException(
                    FipsMode.forbidsPasswordsIn(outgoingLogin.section().where()));
        }
        renewTicketIfDue();
        String principal = config.servicePrincipal();
        String targetPrincipal = principal.endsWith("/" + HOST)
                ? principal.substring(0, principal.length() - HOST.length())
                        + (config.officialHosts() ? canonicalName(host) : host).toLowerCase(Locale.ROOT)
                : principal;
        return SaslInitiator.begin(outgoingLogin, PROTOCOL, DIGEST_REALM, targetPrincipal);
    }

    /** Starts the SASL exchange on an incoming connection from another server. */
    public SaslExchange accept() throws SaslException {
        if (config.fipsMode() && !acceptor.isKerberos()) {
            throw new SaslException(FipsMode.forbidsPasswordsIn("section " + config.othersSection()));
        }
        return acceptor.begin();
    }

    private synchronized void renewTicketIfDue() {
        long nowMs = System.currentTimeMillis();
        if (nowMs < renewalMs) {
            return;
        }
        try {
            outgoingLogin.renew();
            renewalMs = outgoingLogin.renewalMs();
        } catch (LoginException refused) {
            renewalMs = nowMs + renewalPauseMs;
            LOG.warn(
                    "Kerberos ticket renewal failed; authentication to other servers fails once the ticket expires. {}",
                    refused.getMessage());
        }
    }
}
