package io.paddock.server.admin.console;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.paddock.server.metrics.LogLimiter;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the login form of the web console. It checks the password before it authenticates the page's session, because an identity cannot
 * be removed from a session afterwards. Owned by the AdminServer's event loop.
 */
final class Login {

    private static final Logger LOG = LoggerFactory.getLogger(Login.class);

    private final Permissions permissions;
    private final Background background;
    private final LogLimiter failures = new LogLimiter();

    Login(Permissions permissions, Background background) {
        this.permissions = permissions;
        this.background = background;
    }

    CompletableFuture<Map<String, Object>> run(
            ConsoleSession session, String scheme, byte[] credential, Executor eventLoop) {
        if (!scheme.equals("digest")) {
            return session.logIn(scheme, credential)
                    .thenApply(identityNames -> Map.of("who", identityNames, "verified", true));
        }
        return background
                .limited(eventLoop, () -> background.call(() -> permissions.check(credential)))
                .thenCompose(password -> {
                    if (password == Permissions.Password.WRONG) {
                        failures.warn(
                                LOG,
                                "A console login from " + session.credentials().address() + " had a wrong password");
                        throw new Refusal(
                                HttpResponseStatus.FORBIDDEN,
                                "PASSWORD",
                                "Wrong password: it matches no ACL that names this user.");
                    }
                    return session.logIn(scheme, credential)
                            .thenApply(identityNames ->
                                    Map.of("who", identityNames, "verified", password == Permissions.Password.CORRECT));
                });
    }
}
