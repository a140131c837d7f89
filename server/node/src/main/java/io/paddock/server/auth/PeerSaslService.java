package io.paddock.server.auth;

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
 * section 4.8). A step can be slow, as with Kerberos, so no step may run on an event loop. Any thread.
 */
public final class PeerSaslService {

    private static final Logger LOG = LoggerFactory.getLogger(PeerSaslService.class);
    private static final String PROTOCOL = "zookeeper-quorum";
    private static final String DIGEST_REALM = "zk-quorum-sasl-md5";
    private static final String HOST = "_HOST";

    private final PeerSaslConfig config;
    private final long renewalPauseMs;
    /** Null if this server does not log in. */
    private final JaasLogin own;

    private final SaslAcceptor others;
    /** When the next look at the ticket is due, by the wall clock. Guarded by this. */
    private long renewalMs;

    private PeerSaslService(PeerSaslConfig config, long renewalPauseMs, JaasLogin own, SaslAcceptor others) {
        this.config = config;
        this.renewalPauseMs = renewalPauseMs;
        this.own = own;
        this.others = others;
        this.renewalMs = own == null ? Long.MAX_VALUE : own.renewalMs();
    }

    /**
     * As the JAAS file of this JVM says. Throws {@link AuthSetupFailure} if a section is missing or its JAAS login fails, as ZooKeeper
     * does. Other mistakes are logged and make each authentication fail.
     *
     * @param hosts of the members, as the configuration writes them: the principals of others must be of one of these. Asked at
     *     each login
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
        JaasLogin accepting = JaasLogin.openToAccept(section, PeerSaslService::logCannotAccept);
        if (!accepting.isKerberos() && section.users().isEmpty()) {
            logCannotAccept(ClientSaslSetup.noUsers(section));
        }
        SaslAcceptor others = new SaslAcceptor(
                accepting, PROTOCOL, DIGEST_REALM, section.users(), members(accepting, hosts, config.officialHosts()));
        JaasLogin own = config.logsIn()
                ? JaasLogin.open(section(config.ownSection(), "quorum.auth.learner.saslLoginContext"))
                : null;
        PeerSaslService logins = new PeerSaslService(config, renewalPauseMs, own, others);
        try {
            others.begin(); // Reports now what would fail for every server.
        } catch (SaslException unusable) {
            logCannotAccept(SaslFailure.reason(unusable));
        }
        try {
            if (own != null) {
                logins.dial("localhost");
            }
        } catch (SaslException unusable) {
            LOG.error("This server cannot authenticate to other servers: {}", SaslFailure.reason(unusable));
        }
        return logins;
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

    /** With Kerberos anybody may have a ticket: only who is of the host of a member is one. */
    private static UnaryOperator<String> members(
            JaasLogin accepting, Supplier<Collection<String>> hosts, boolean official) {
        if (!accepting.isKerberos()) {
            return user -> user;
        }
        return principal -> {
            String[] parts = principal.split("[/@]", -1);
            if (parts.length != 3) {
                return null;
            }
            boolean known = hosts.get().stream().anyMatch(host -> isCalled(host, parts[1], official));
            return known ? principal : null;
        };
    }

    private static boolean isCalled(String host, String name, boolean official) {
        return name.equalsIgnoreCase(official ? officialName(host) : host);
    }

    /** What the name service calls a host; the same again if that does not know it. */
    private static String officialName(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            String name = address.getCanonicalHostName();
            return name.equals(address.getHostAddress()) ? host : name;
        } catch (UnknownHostException unknown) {
            return host;
        }
    }

    /** True if this server logs in where it connects. */
    public boolean logsIn() {
        return own != null;
    }

    /** True if it refuses servers that do not log in here. */
    public boolean insists() {
        return config.insists();
    }

    /** A conversation with the server at this host, which this one has connected to. */
    public SaslInitiator dial(String host) throws SaslException {
        if (config.fipsMode() && !own.isKerberos()) {
            throw new SaslException("fips-mode=true forbids DIGEST-MD5, which "
                    + own.section().where() + " uses. Set fips-mode=false, or use Kerberos");
        }
        keepFresh();
        String principal = config.servicePrincipal();
        String of = principal.endsWith("/" + HOST)
                ? principal.substring(0, principal.length() - HOST.length())
                        + (config.officialHosts() ? officialName(host) : host).toLowerCase(Locale.ROOT)
                : principal;
        return SaslInitiator.begin(own, PROTOCOL, DIGEST_REALM, of);
    }

    /** A conversation with a server that has connected to this one. */
    public SaslExchange accept() throws SaslException {
        return others.begin();
    }

    private synchronized void keepFresh() {
        long nowMs = System.currentTimeMillis();
        if (nowMs < renewalMs) {
            return;
        }
        try {
            own.renew();
            renewalMs = own.renewalMs();
        } catch (LoginException refused) {
            renewalMs = nowMs + renewalPauseMs;
            LOG.warn(
                    "Kerberos ticket renewal failed; authentication to other servers fails once the ticket expires. {}",
                    refused.getMessage());
        }
    }
}
