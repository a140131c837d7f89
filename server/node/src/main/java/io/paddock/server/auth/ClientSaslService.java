package io.paddock.server.auth;

import io.paddock.common.ErrorCode;
import io.paddock.common.login.JaasSection;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.access.Identities;
import io.paddock.server.access.SaslScheme;
import io.paddock.server.config.SaslConfig;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import javax.security.auth.login.LoginException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server-wide state for SASL authentication of clients (client protocol, section 7.7). Thread-safe. */
public final class ClientSaslService {

    /** The service of a server without SASL. A client that tries SASL anyway gets a response, and continues unauthenticated. */
    public static final ClientSaslService NONE = new ClientSaslService(null, null, ErrorCode.OK);

    private static final Logger LOG = LoggerFactory.getLogger(ClientSaslService.class);

    /** The first byte of the initial GSSAPI token (RFC 2743, 3.1). */
    private static final byte GSS_TOKEN = 0x60;

    private final ClientSaslSetup setup;
    private final Identities identities;
    private final ErrorCode refusal;
    private final LongAdder failures = new LongAdder();

    /** @param refusal the error sent before a failed client is disconnected; OK if the client may stay connected, unauthenticated */
    private ClientSaslService(ClientSaslSetup setup, Identities identities, ErrorCode refusal) {
        this.setup = setup;
        this.identities = identities;
        this.refusal = refusal;
    }

    /** Reads the JAAS file of this JVM. A mistake in it is logged and makes SASL authentication fail; it does not stop the server. */
    public static ClientSaslService open(SaslConfig config, AuthOptions options) {
        if (!config.configured() && !config.schemeOn() && !config.required()) {
            return NONE; // Skips looking for other JAAS configurations, which would slow down each start.
        }
        if (lacksSection(config)) {
            LOG.warn(
                    "{}. SASL authentication is off{}. To turn it on, provide a JAAS file with a '{}' section, or set"
                            + " sasl.serverconfig to the name of another section",
                    ClientSaslSetup.missingSection(config),
                    options.enforcedSchemes().equals(List.of(SaslScheme.NAME))
                            ? ", but the configuration requires it, so this server rejects every client"
                            : "",
                    config.section());
            return NONE;
        }
        return new ClientSaslService(new ClientSaslSetup(config), new Identities(options), refusal(config, options));
    }

    private static boolean lacksSection(SaslConfig config) {
        try {
            return JaasSection.find(config.section()) == null;
        } catch (LoginException unreadable) {
            return false; // The file may have the section. ClientSaslSetup reports the error.
        }
    }

    private static ErrorCode refusal(SaslConfig config, AuthOptions options) {
        if (options.enforcedSchemes().contains(SaslScheme.NAME)) {
            return ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH;
        }
        return config.keepsFailed() ? ErrorCode.OK : ErrorCode.AUTH_FAILED;
    }

    /** Starts the SASL authentication of one connection. */
    public ClientSaslSession begin() {
        return new ClientSaslSession(setup, identities, refusal, failures);
    }

    /**
     * True if this server uses DIGEST-MD5, whose tokens are text, and the token belongs to GSSAPI or PLAIN. The caller needs this check
     * because the JDK responds to any first token with a DIGEST-MD5 challenge. The client then gives up or continues unauthenticated, and
     * the server sees no failure.
     */
    public boolean isOfAnotherMechanism(byte[] token) {
        return setup != null
                && setup.usesPasswords()
                && token != null
                && token.length > 0
                && (token[0] == GSS_TOKEN || token[0] == 0);
    }

    /** True if a client that fails to authenticate may stay connected, unauthenticated. */
    public boolean keepsFailed() {
        return refusal == ErrorCode.OK;
    }

    /** Returns the number of failed authentications. */
    public long failures() {
        return failures.sum();
    }

    /** True if an authentication step may block, and therefore must not run on an event loop. */
    public boolean areSlow() {
        return setup != null && setup.isSlow();
    }
}
