package io.paddock.server.runtime.settings;

import io.paddock.common.AuthId;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.access.AuthPackets;
import io.paddock.server.access.Decision;
import io.paddock.server.auth.ClientSaslService;
import io.paddock.server.auth.CustomProviders;
import io.paddock.server.config.AccessConfig;
import io.paddock.server.config.SaslConfig;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.session.password.SessionPasswords;
import io.paddock.server.session.pipeline.Authenticator;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configured authentication and authorization of clients.
 *
 * @param logins authenticates clients with SASL
 * @param failures the number of failed authentications
 * @param missingSchemes the schemes that are enforced but unavailable, so that no client could ever send a request
 */
public record Access(
        AccessRules rules,
        Authenticator authenticator,
        SessionPasswords passwords,
        ClientSaslService logins,
        CustomProviders providers,
        LongSupplier failures,
        List<String> missingSchemes) {

    private static final Logger LOG = LoggerFactory.getLogger(Access.class);

    /**
     * Sets up authentication, and logs each mistake in its configuration. A mistake never causes a client to be admitted. The caller must
     * stop the {@link #providers}.
     */
    public static Access of(AccessConfig config, SaslConfig sasl) {
        AuthOptions options = config.options();
        SessionPasswords passwords = SessionSecretFile.read(config.sessionSecretFile());
        if (config.sessionSecretFile() != null) {
            LOG.info(
                    "Loaded the session secret {}: new sessions are {}",
                    config.sessionSecretFile(),
                    passwords.protectsNewSessions() ? "protected" : "not protected");
        }
        CustomProviders providers = CustomProviders.start(config);
        AuthPackets packets = new AuthPackets(options, providers.schemes());
        List<String> missingSchemes = packets.unavailableEnforcedSchemes();
        ClientSaslService logins =
                missingSchemes.contains("sasl") ? ClientSaslService.NONE : ClientSaslService.open(sasl, options);
        if (providers.anyMissing()) {
            // A configured provider class is missing, and it might have supplied these schemes. ZooKeeper would start
            // in that case, so only log an error.
            for (String scheme : missingSchemes) {
                LOG.error(
                        "Authentication scheme {} is not available, so clients that use it are rejected. Install its provider,"
                                + " or change enforce.auth.schemes",
                        scheme);
            }
            missingSchemes = List.of();
        }
        LongAdder failures = new LongAdder();
        return new Access(
                new AccessRules(options, providers.schemes()),
                new PacketAuthenticator(
                        packets, failures, options.enforcedSchemes(), new LogLimiter(), new LogLimiter()),
                passwords,
                logins,
                providers,
                () -> failures.sum() + logins.failures() + providers.failures(),
                missingSchemes);
    }

    public Access withPasswords(SessionPasswords others) {
        return new Access(rules, authenticator, others, logins, providers, failures, missingSchemes);
    }

    /** Adapts the {@code auth} package to the interface that the {@code session} package uses. */
    private record PacketAuthenticator(
            AuthPackets packets,
            LongAdder failures,
            List<String> enforced,
            LogLimiter refused,
            LogLimiter unauthenticated)
            implements Authenticator {

        @Override
        public Verdict authenticate(String scheme, byte[] auth, List<AuthId> identities) {
            Decision decision = packets.accept(scheme, auth, identities);
            if (decision.outcome() != Decision.Outcome.ACCEPTED) {
                failures.increment();
                // A user who swaps the arguments of addauth sends a password as the scheme, so never log an unknown
                // scheme.
                String shown = scheme != null && scheme.matches("digest|ip|sasl|x509|world|auth|ensemble")
                        ? "scheme " + scheme
                        : "an unknown scheme";
                refused.warn(
                        LOG,
                        "Client " + address(identities) + " failed to authenticate with " + shown
                                + ": the scheme is not available for addauth, the credentials are invalid, or the connection's identities would exceed "
                                + AuthPackets.IDENTITIES_BYTES_MAX + " bytes");
            }
            return new Verdict(
                    decision.outcome() == Decision.Outcome.ACCEPTED,
                    decision.outcome() == Decision.Outcome.CLOSED,
                    decision.identities());
        }

        @Override
        public boolean maySendRequests(List<AuthId> identities) {
            boolean allowed = packets.satisfiesEnforcement(identities);
            if (!allowed) {
                unauthenticated.warn(
                        LOG,
                        "Client authentication scheme(s) "
                                + identities.stream()
                                        .map(AuthId::scheme)
                                        .distinct()
                                        .toList()
                                + " does not match with any of the expected authentication scheme " + enforced
                                + ", closing session. Client "
                                + address(identities) + " must authenticate before its first request");
            }
            return allowed;
        }

        private static String address(List<AuthId> identities) {
            return identities.stream()
                    .filter(identity -> identity.scheme().equals("ip"))
                    .map(AuthId::id)
                    .findFirst()
                    .orElse("without an address");
        }

        @Override
        public String userName(AuthId identity) {
            return packets.userName(identity);
        }
    }
}
