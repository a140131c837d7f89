package io.paddock.server.admin.console;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.paddock.server.admin.http.Authorization;
import io.paddock.server.admin.http.DataAccess;
import io.paddock.server.admin.http.Sender;
import java.util.List;

/**
 * Applies the entry requirements of the client port to the console: a page sees znodes and their paths only if the client port
 * would serve it. Owned by the thread of the port.
 *
 * @param requiredSchemes a client must authenticate with one of these; empty if authentication is optional
 */
record TreeAccess(DataAccess data, List<String> requiredSchemes) {

    /** Throws a {@link Refusal} if no login in the console could give this sender access. */
    void checkPossible(Sender sender) {
        if (data.admit(null, null, sender) == DataAccess.Judgement.CERTIFICATE_REQUIRED) {
            throw restricted(Authorization.CERTIFICATE_REQUIRED);
        } else if (requiresLogin() && !requiredSchemes.contains("digest")) {
            throw restricted("This server requires authentication with " + String.join(" or ", requiredSchemes)
                    + ", and the console supports only digest. Use zkCli.sh");
        }
    }

    /**
     * Throws a {@link Refusal} if this page has no access now. The server would close a session that sends a request before a
     * required login.
     *
     * @param visit null if the page has no session
     */
    void check(Sender sender, Visit visit) {
        checkPossible(sender);
        if (requiresLogin() && (visit == null || !visit.isLoggedIn())) {
            throw new Refusal(HttpResponseStatus.FORBIDDEN, "NO_AUTH", "This server requires authentication. Log in.");
        }
    }

    private boolean requiresLogin() {
        return !requiredSchemes.isEmpty() && !requiredSchemes.contains("ip");
    }

    private static Refusal restricted(String reason) {
        return new Refusal(
                HttpResponseStatus.FORBIDDEN, "RESTRICTED", "The console cannot show znodes. " + reason + ".");
    }
}
