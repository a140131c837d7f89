package io.paddock.server.auth;

import io.paddock.common.FipsMode;
import io.paddock.common.login.JaasLogin;
import io.paddock.common.login.JaasSection;
import io.paddock.common.login.SaslFailure;
import io.paddock.server.config.SaslConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the {@link SaslAcceptor} for clients from the JAAS file. Until that succeeds, every SASL authentication fails. A client's attempt
 * retries the setup, because the cause may be temporary: a KDC that was down, or a file that was mounted late.
 *
 * <p>Thread-safe.
 */
final class ClientSaslSetup {

    private static final Logger LOG = LoggerFactory.getLogger(ClientSaslService.class);
    private static final String PROTOCOL = "zookeeper";
    private static final String DIGEST_REALM = "zk-sasl-md5";
    private static final String SUPER_USER = "super";

    /** Keeps clients from flooding the KDC through this server. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SaslConfig config;

    /** Null until the setup has succeeded. Written under the lock, read by any thread. */
    private volatile SaslAcceptor acceptor;

    // Guarded by this.
    private String failure;
    private long failedNanos;

    ClientSaslSetup(SaslConfig config) {
        this.config = config;
        attempt();
        if (acceptor == null) {
            LOG.error("SASL authentication fails for every client until this is fixed: {}", failure);
        }
    }

    /** Starts one client's authentication. Blocks only if {@link #isSlow()}. */
    SaslExchange begin() throws SaslException {
        return (acceptor == null ? retry() : acceptor).begin();
    }

    /** True if an authentication may wait for a file or a KDC. */
    boolean isSlow() {
        return acceptor == null || acceptor.isKerberos();
    }

    boolean usesPasswords() {
        return acceptor != null && !acceptor.isKerberos();
    }

    private synchronized SaslAcceptor retry() throws SaslException {
        if (acceptor == null && System.nanoTime() - failedNanos >= RETRY_NANOS) {
            attempt();
        }
        if (acceptor == null) {
            throw new SaslException(failure);
        }
        return acceptor;
    }

    private synchronized void attempt() {
        try {
            acceptor = build();
        } catch (LoginException e) {
            failure = e.getMessage();
            failedNanos = System.nanoTime();
        }
    }

    private SaslAcceptor build() throws LoginException {
        JaasSection section = JaasSection.find(config.section());
        if (section == null) {
            throw new LoginException(missingSection(config));
        }
        PrincipalRules rules = rules();
        JaasLogin login = JaasLogin.open(section);
        if (config.fipsMode() && !login.isKerberos()) {
            throw new LoginException(FipsMode.forbidsPasswordsIn(section.where()));
        }
        Map<String, String> users = new HashMap<>(section.users());
        if (config.superPassword() != null) {
            users.put(SUPER_USER, config.superPassword());
        }
        SaslAcceptor built = new SaslAcceptor(login, PROTOCOL, DIGEST_REALM, users, rules::idOf);
        try {
            built.begin(); // Detects now any error that would fail every client.
        } catch (SaslException e) {
            throw new LoginException("Cannot set up SASL with " + section.where() + ": " + SaslFailure.reason(e));
        }
        LOG.info(
                "Clients authenticate with SASL, {} with {}",
                login.isKerberos() ? "GSSAPI as " + login.principal() : "DIGEST-MD5",
                section.where());
        if (!login.isKerberos() && users.isEmpty()) {
            LOG.warn("SASL authentication fails for every client. {}", noUsers(section));
        }
        if (!config.schemeOn()) {
            LOG.warn("Clients can authenticate with SASL, but ACLs cannot use the sasl scheme. To enable it, set"
                    + " authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        }
        return built;
    }

    static String missingSection(SaslConfig config) {
        return config.configured()
                ? "No JAAS configuration section named '" + config.section() + "' was found in '" + JaasSection.file()
                        + "'"
                : "There is no JAAS file, because -D" + JaasSection.FILE_PROPERTY + " is not set";
    }

    static String noUsers(JaasSection section) {
        return "There are no users in " + section.where()
                + ". Add a Krb5LoginModule, or a DigestLoginModule with user_<name>=\"<password>\" options";
    }

    private PrincipalRules rules() throws LoginException {
        if (config.needsKerberos() && defaultRealm().isEmpty()) {
            throw new LoginException("requireKerberosConfig is true, but this machine has no Kerberos configuration"
                    + " with a default realm. Set -Djava.security.krb5.conf=<file>");
        }
        try {
            return new PrincipalRules(
                    config.principalRules(), config.withHost(), config.withRealm(), ClientSaslSetup::defaultRealm);
        } catch (IllegalArgumentException e) {
            throw new LoginException("security.auth_to_local has an invalid rule: " + e.getMessage()
                    + "; expected DEFAULT or RULE:[n:format](condition)s/from/to/");
        }
    }

    /** Returns this machine's default Kerberos realm, or an empty string. */
    private static String defaultRealm() {
        try {
            return new KerberosPrincipal("somebody").getRealm();
        } catch (IllegalArgumentException noRealm) {
            return "";
        }
    }
}
