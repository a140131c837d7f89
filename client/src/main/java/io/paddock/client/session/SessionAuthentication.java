package io.paddock.client.session;

import io.paddock.client.SaslLogin;
import io.paddock.client.transport.ClientLoop;
import javax.security.auth.login.LoginException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a session authenticated with SASL: it authenticates each new connection, and renews the Kerberos ticket for the next connection.
 * Owned by the I/O thread.
 */
final class SessionAuthentication {

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    /** Null if the client does not use SASL. */
    private final SaslLogin sasl;

    private final ClientLoop loop;
    private boolean succeeded;

    SessionAuthentication(SaslLogin sasl, ClientLoop loop) {
        this.sasl = sasl;
        this.loop = loop;
    }

    /** Runs {@code onReady} when the connection is authenticated, or at once if the client does not use SASL. */
    void authenticate(Link connection, Runnable onReady) {
        if (sasl == null) {
            onReady.run();
            return;
        }
        connection.logIn(sasl, () -> {
            succeeded = true;
            onReady.run();
        });
    }

    /** Returns whether SASL authentication has succeeded on any connection. */
    boolean hasSucceeded() {
        return succeeded;
    }

    void renewTicketIfDue() {
        if (succeeded && sasl.isStale()) {
            loop.connectingPool().execute(() -> {
                try {
                    sasl.keepFresh();
                } catch (LoginException refused) {
                    LOG.warn("Authentication may fail on the next connection. {}", refused.getMessage());
                }
            });
        }
    }
}
