package io.paddock.server.auth;

import io.paddock.common.ErrorCode;
import io.paddock.common.login.JaasLogin;
import io.paddock.common.login.JaasSection;
import io.paddock.common.login.SaslFailure;
import io.paddock.server.config.SaslConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How clients log in by SASL, on this server as a whole (client protocol, section 7.7). Any thread may ask. */
public final class ClientLogins {

    /** Of a server without SASL: clients with a stray configuration are answered, and go on without a login. */
    public static final ClientLogins NONE = new ClientLogins(null, null, ErrorCode.OK);

    private static final Logger LOG = LoggerFactory.getLogger(ClientLogins.class);
    private static final String PROTOCOL = "zookeeper";
    private static final String DIGEST_REALM = "zk-sasl-md5";
    private static final String SUPER_USER = "super";

    /** The tag with which its first token begins (RFC 2743, 3.1). */
    private static final byte GSS_TOKEN = 0x60;

    private final SaslAcceptor acceptor;
    private final Identities identities;
    private final ErrorCode refusal;
    private final LongAdder failures = new LongAdder();

    /** @param refusal what a client that fails is told before its connection ends; OK if it may stay, unauthenticated */
    private ClientLogins(SaslAcceptor acceptor, Identities identities, ErrorCode refusal) {
        this.acceptor = acceptor;
        this.identities = identities;
        this.refusal = refusal;
    }

    /**
     * As the JAAS file of this JVM says. Throws {@link UnusableLogin} if logins are configured and cannot work.
     */
    public static ClientLogins open(SaslConfig config, AuthOptions options) {
        try {
            return tryOpen(config, options);
        } catch (LoginException unusable) {
            throw new UnusableLogin(unusable);
        }
    }

    private static ClientLogins tryOpen(SaslConfig config, AuthOptions options) throws LoginException {
        if (!config.configured() && !config.schemeOn() && !config.required()) {
            return NONE; // Without a look for other configurations, which takes time at each start.
        }
        JaasSection section = JaasSection.find(config.section());
        if (section == null) {
            return without(config);
        }
        PrincipalRules rules = rules(config);
        JaasLogin login = JaasLogin.open(section);
        Map<String, String> users = new HashMap<>(section.users());
        if (config.superPassword() != null) {
            users.put(SUPER_USER, config.superPassword());
        }
        if (!login.isKerberos() && users.isEmpty()) {
            throw new LoginException("There is nobody who could log in by " + section.where()
                    + ": it needs a Krb5LoginModule, or a DigestLoginModule with options user_<name>=\"<password>\"");
        }
        SaslAcceptor acceptor = new SaslAcceptor(login, PROTOCOL, DIGEST_REALM, users, rules::idOf);
        try {
            acceptor.begin(); // What would fail for every client fails now.
        } catch (SaslException unusable) {
            throw new LoginException(
                    "Clients cannot log in by " + section.where() + ": " + SaslFailure.reason(unusable));
        }
        LOG.info(
                "Clients log in by SASL, {} with {}",
                login.isKerberos() ? "GSSAPI as " + login.principal() : "DIGEST-MD5",
                section.where());
        if (!config.schemeOn()) {
            LOG.warn("Clients can log in by SASL, but permissions of scheme sasl cannot be set: that needs"
                    + " authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        }
        return new ClientLogins(acceptor, new Identities(options), refusal(config, options));
    }

    private static ClientLogins without(SaslConfig config) throws LoginException {
        String what = config.configured()
                ? "No JAAS configuration section named '" + config.section() + "' was found in '" + JaasSection.file()
                        + "'"
                : "No JAAS file is named by -D" + JaasSection.FILE_PROPERTY;
        if (config.required() || (config.configured() && config.schemeOn())) {
            throw new LoginException(
                    what + ", so no client could log in by SASL. Add the section, or name another one by"
                            + " sasl.serverconfig; to do without SASL take its keys out of the configuration");
        } else if (config.schemeOn() || config.configured()) {
            LOG.warn("{}: no client can log in by SASL", what);
        }
        return NONE;
    }

    private static ErrorCode refusal(SaslConfig config, AuthOptions options) {
        if (options.enforcedSchemes().contains(SaslScheme.NAME)) {
            return ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH;
        }
        return config.keepsFailed() ? ErrorCode.OK : ErrorCode.AUTH_FAILED;
    }

    private static PrincipalRules rules(SaslConfig config) throws LoginException {
        if (config.needsKerberos() && ownRealm().isEmpty()) {
            throw new LoginException(
                    "requireKerberosConfig is true, and this machine has no Kerberos configuration with a"
                            + " default realm. Name one by -Djava.security.krb5.conf=<file>");
        }
        try {
            return new PrincipalRules(
                    config.principalRules(), config.withHost(), config.withRealm(), ClientLogins::ownRealm);
        } catch (IllegalArgumentException wrong) {
            throw new LoginException("security.auth_to_local has a rule that is none: " + wrong.getMessage()
                    + "; expected DEFAULT or RULE:[n:format](condition)s/from/to/");
        }
    }

    /** Of Kerberos on this machine; empty if there is none. */
    private static String ownRealm() {
        try {
            return new KerberosPrincipal("somebody").getRealm();
        } catch (IllegalArgumentException noRealm) {
            return "";
        }
    }

    /** For one connection. */
    public ClientLogin begin() {
        return new ClientLogin(acceptor, identities, refusal, failures);
    }

    /**
     * True if this server takes passwords, whose steps are text, and this is a step of GSSAPI or PLAIN. Java answers any first step with its
     * challenge, so the client gives up, or goes on as nobody, without a failure here.
     */
    public boolean isOfAnotherMechanism(byte[] token) {
        return acceptor != null
                && !acceptor.isKerberos()
                && token != null
                && token.length > 0
                && (token[0] == GSS_TOKEN || token[0] == 0);
    }

    /** True if a client that fails may stay, unauthenticated. */
    public boolean keepsFailed() {
        return refusal == ErrorCode.OK;
    }

    /** How many logins have failed. */
    public long failures() {
        return failures.sum();
    }

    /** True if steps of a login may take long: then they are not for event loops. */
    public boolean areSlow() {
        return acceptor != null && acceptor.isSlow();
    }
}
