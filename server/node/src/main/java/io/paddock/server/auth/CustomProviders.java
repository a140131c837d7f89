package io.paddock.server.auth;

import io.paddock.common.AuthId;
import io.paddock.server.access.Decision;
import io.paddock.server.auth.provider.AuthProvider;
import io.paddock.server.config.AccessConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The custom authentication providers of one server, by scheme. Thread-safe: the set of providers is fixed after {@link #start}. */
public final class CustomProviders {

    public static final CustomProviders NONE = new CustomProviders();

    private static final Logger LOG = LoggerFactory.getLogger(CustomProviders.class);
    private static final Pattern SCHEME_NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    /** These names are reserved even if their scheme is disabled. A provider for {@code super} would make every client a super user. */
    private static final Set<String> BUILT_IN_SCHEMES =
            Set.of("world", "auth", "super", "digest", "ip", "sasl", "x509", "ensemble");

    private final Map<String, ProviderRunner> byScheme = new HashMap<>();
    private boolean anyMissing;

    private CustomProviders() {}

    /** Starts the configured providers. Throws {@link AuthSetupFailure} if one is unusable, and then leaves none running. */
    public static CustomProviders start(AccessConfig config) {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        ClassLoader loader = context == null ? AuthProvider.class.getClassLoader() : context;
        List<ProviderCheck> checks = ProviderCheck.of(config.providers(), loader);
        List<String> refusals = checks.stream()
                .filter(check -> check.verdict().refusesStart())
                .map(check -> "Cannot use " + check.setting() + ": " + check.problem())
                .toList();
        if (!refusals.isEmpty()) {
            throw new AuthSetupFailure(String.join("\n", refusals), null);
        }
        CustomProviders providers = new CustomProviders();
        for (ProviderCheck check : checks) {
            if (check.verdict() == ProviderCheck.Verdict.MISSING) {
                LOG.warn("Problems loading {}, so its scheme is not available: {}", check.subject(), check.problem());
                providers.anyMissing = true;
            } else if (check.verdict() == ProviderCheck.Verdict.CUSTOM) {
                providers.add(check, config, loader);
            }
        }
        return providers;
    }

    private void add(ProviderCheck check, AccessConfig config, ClassLoader loader) {
        LOG.info("Starting the authentication provider {}", check.className());
        AuthProvider started = null;
        try {
            AuthProvider provider = ProviderCheck.service(check.className(), loader)
                    .orElseThrow()
                    .get();
            provider.start(options(check.name(), config));
            started = provider;
            String scheme = requireUsable(provider.scheme());
            byScheme.put(scheme, new ProviderRunner(provider, scheme, config.providerTimeoutMs(), loader));
        } catch (IOException | RuntimeException | LinkageError | ServiceConfigurationError e) {
            if (started != null) {
                ProviderRunner.stop(started, config.providerTimeoutMs());
            }
            stop();
            String cause = e.getCause() == null ? "" : ", caused by " + e.getCause();
            throw new AuthSetupFailure("Cannot start " + check.setting() + ": " + e + cause, e);
        }
    }

    private String requireUsable(String scheme) {
        if (scheme == null || !SCHEME_NAME.matcher(scheme).matches()) {
            throw new IllegalArgumentException("the scheme \"" + scheme
                    + "\" is invalid; expected 1 to 64 ASCII letters, digits, dots, hyphens or underscores");
        } else if (BUILT_IN_SCHEMES.contains(scheme) || has(scheme)) {
            throw new IllegalArgumentException(
                    "the scheme \"" + scheme + "\" is built in or belongs to another provider; choose another name");
        }
        return scheme;
    }

    private static Map<String, String> options(String name, AccessConfig config) {
        Map<String, String> options = new TreeMap<>();
        config.providers().forEach((key, value) -> {
            if (key.startsWith(name + ".")) {
                options.put(key.substring(name.length() + 1), value);
            }
        });
        return options;
    }

    public Set<String> schemes() {
        return Set.copyOf(byScheme.keySet());
    }

    /** Returns true if a custom provider handles this scheme. The scheme may be null. */
    public boolean has(String scheme) {
        return byScheme.containsKey(scheme);
    }

    /** Returns true if a configuration key names a class that is missing or is not a provider. */
    public boolean anyMissing() {
        return anyMissing;
    }

    /**
     * Calls the provider of a scheme for which {@link #has} is true. Returns at once. The future completes within the time limit, on any
     * thread, and never exceptionally. If the provider could not decide, the outcome is {@code CLOSED}, which means that the connection
     * should be closed so that the client retries.
     *
     * @param credentials may be null
     * @param identities the client's identities so far
     */
    public CompletableFuture<Decision> authenticate(
            String scheme,
            byte[] credentials,
            InetAddress address,
            List<X509Certificate> certificates,
            List<AuthId> identities) {
        return byScheme.get(scheme)
                .authenticate(credentials == null ? new byte[0] : credentials, address, certificates, identities);
    }

    /** The number of authentications that did not succeed, for any reason. */
    public long failures() {
        return byScheme.values().stream().mapToLong(ProviderRunner::failures).sum();
    }

    /** The number of those failures in which a provider threw, was too slow or returned an invalid result. */
    public long errors() {
        return byScheme.values().stream().mapToLong(ProviderRunner::errors).sum();
    }

    public void stop() {
        byScheme.values().forEach(ProviderRunner::stop);
    }
}
