package io.paddock.server.auth;

import io.paddock.server.access.AuthOptions;
import io.paddock.server.config.AccessConfig;
import java.util.Set;

/** Maps ZooKeeper's provider classes, which a configuration names, to the built-in schemes. */
public final class BuiltInProviders {

    private static final String PROVIDERS = "org.apache.zookeeper.server.auth.";
    private static final String SASL_PROVIDER = PROVIDERS + "SASLAuthenticationProvider";
    private static final String X509_PROVIDER = PROVIDERS + "X509AuthenticationProvider";
    private static final String ENSEMBLE_PROVIDER = PROVIDERS + "EnsembleAuthenticationProvider";
    private static final Set<String> KNOWN_PROVIDERS = Set.of(
            SASL_PROVIDER,
            X509_PROVIDER,
            ENSEMBLE_PROVIDER,
            PROVIDERS + "DigestAuthenticationProvider",
            PROVIDERS + "IPAuthenticationProvider");

    private BuiltInProviders() {}

    /**
     * @param securePort the server has a port with TLS, which turns {@code x509} on
     * @param subjects clients are known by the subjects of their certificates
     */
    public static AuthOptions options(AccessConfig access, boolean securePort, boolean subjects) {
        return new AuthOptions(
                access.skipAcl(),
                access.digestScheme(),
                access.digestAlgorithm(),
                access.superDigest(),
                access.providers().containsValue(SASL_PROVIDER),
                access.saslSuperUsers(),
                access.anySaslUserId(),
                securePort || access.providers().containsValue(X509_PROVIDER),
                subjects,
                access.x509SuperUser(),
                access.providers().containsValue(ENSEMBLE_PROVIDER),
                access.ensembleNames(),
                access.requiredSchemes());
    }

    /** Returns true for the ZooKeeper class names that stand for built-in schemes. */
    static boolean isBuiltIn(String providerClass) {
        return KNOWN_PROVIDERS.contains(providerClass);
    }
}
