package io.paddock.server.admin.console;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.paddock.common.AuthId;
import io.paddock.server.admin.http.Authorization;
import io.paddock.server.admin.http.DataAccess;
import io.paddock.server.admin.http.Sender;
import java.util.List;
import java.util.stream.Stream;

/**
 * Applies the client port's authentication requirements to the web console. A console page sees znodes and their paths only if the client
 * port would serve the same user. Owned by the AdminServer's event loop.
 *
 * @param requiredSchemes a client must authenticate with one of these; empty if authentication is optional
 */
record TreeAccess(DataAccess data, Permissions permissions, List<String> requiredSchemes) {

    private static final List<String> PROXY_HEADERS = List.of("forwarded", "x-forwarded-for", "x-real-ip", "via");

    /**
     * Returns the initial credentials of a new session. Throws a {@link Refusal} if the session could not get access even by authenticating
     * in the console.
     */
    Credentials admit(Sender sender, HttpHeaders headers) {
        // The certificate of a proxy does not identify the users behind it.
        List<AuthId> identities =
                PROXY_HEADERS.stream().anyMatch(headers::contains) ? List.of() : data.certificateIdentities(sender);
        checkPossible(sender, identities.stream().map(AuthId::scheme));
        return new Credentials(
                sender.address(),
                identities.isEmpty() ? null : sender.certificates().get(0),
                identities);
    }

    /**
     * Throws a {@link Refusal} if this page may not even try to authenticate.
     *
     * @param session null if the page has no session
     */
    void checkLogin(Sender sender, ConsoleSession session) {
        if (session != null && !session.credentials().isPresentedBy(sender)) {
            throw new Refusal(
                    HttpResponseStatus.FORBIDDEN,
                    "CERTIFICATE",
                    "This session was opened with another client certificate. Reload the page.");
        }
        checkPossible(sender, schemes(session));
    }

    /**
     * Throws a {@link Refusal} if this page has no access now. The server would close a session that sends a request before it has
     * completed the required authentication.
     *
     * @param session null if the page has no session
     */
    void check(Sender sender, ConsoleSession session) {
        checkLogin(sender, session);
        if (!isSatisfiedBy(schemes(session))) {
            throw new Refusal(HttpResponseStatus.FORBIDDEN, "NO_AUTH", "This server requires authentication. Log in.");
        }
    }

    /** Throws a {@link Refusal} unless the access policy lets this page see the paths of other clients. The session may be null. */
    void checkListing(Sender sender, ConsoleSession session) {
        if (!permissions.mayListPaths(
                sender.address(), identitiesOf(sender, session), session == null ? null : session.password())) {
            throw new Refusal(
                    HttpResponseStatus.FORBIDDEN,
                    "PRIVILEGED",
                    "The access policy shows other clients' paths only to a user who may read /.");
        }
    }

    /** The session is null if the request names none. */
    Permissions.User user(Sender sender, ConsoleSession session) {
        return permissions.user(identitiesOf(sender, session), session == null ? null : session.password());
    }

    private static List<AuthId> identitiesOf(Sender sender, ConsoleSession session) {
        return (session == null ? new Credentials(sender.address(), null, List.of()) : session.credentials())
                .withAddress();
    }

    private void checkPossible(Sender sender, Stream<String> schemes) {
        if (data.admit(null, null, sender) == DataAccess.AccessResult.CERTIFICATE_REQUIRED) {
            throw restricted(Authorization.CERTIFICATE_REQUIRED);
        } else if (!requiredSchemes.contains("digest") && !isSatisfiedBy(schemes)) {
            throw restricted("This server requires authentication with " + String.join(" or ", requiredSchemes)
                    + (requiredSchemes.contains("x509")
                            ? ". Open the console over HTTPS with a client certificate that the client port accepts"
                            : ", and the console supports only digest and x509. Use zkCli.sh"));
        }
    }

    private static Stream<String> schemes(ConsoleSession session) {
        return session == null ? Stream.empty() : session.identities().stream().map(AuthId::scheme);
    }

    private boolean isSatisfiedBy(Stream<String> schemes) {
        return requiredSchemes.isEmpty()
                || requiredSchemes.contains("ip")
                || schemes.anyMatch(requiredSchemes::contains);
    }

    private static Refusal restricted(String reason) {
        return new Refusal(
                HttpResponseStatus.FORBIDDEN, "RESTRICTED", "The console cannot show znodes. " + reason + ".");
    }
}
