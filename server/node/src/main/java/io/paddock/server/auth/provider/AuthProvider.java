package io.paddock.server.auth.provider;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A custom authentication scheme.
 *
 * <p>An implementation is a public class with a public constructor without parameters. Its jar lists the class in {@code
 * META-INF/services/io.paddock.server.auth.provider.AuthProvider}, and {@code authProvider.<name>=<class>} in {@code zoo.cfg} enables it.
 *
 * <p>Each server creates one instance. It calls {@link #start}, then {@link #scheme}, then {@link #authenticate} any number of times, and
 * finally {@link #stop}.
 */
public interface AuthProvider {

    /**
     * Prepares the provider before the server opens its client port. An exception aborts the server's startup.
     *
     * @param options the keys {@code authProvider.<name>.<option>}, by option
     */
    default void start(Map<String, String> options) throws IOException {}

    /**
     * Returns the scheme that clients name in {@code addAuth} and in ACL entries. It has 1 to 64 ASCII letters, digits, dots, hyphens or
     * underscores, and is not the name of a built-in scheme.
     */
    String scheme();

    /**
     * Checks a client's credentials. Several threads call this method at the same time, and it may block. The server interrupts a call that
     * exceeds {@code authProviderTimeoutMs}.
     *
     * <p>An unchecked exception rejects the client. The server logs exceptions, so their messages must not contain credentials.
     *
     * @return the client's IDs in this scheme, such as a user and its groups, or an empty list to reject the client. An ACL entry matches if its
     *     ID equals one of them. An ID has 1 to 1,024 characters, and no control character.
     * @throws IOException if the provider cannot decide now. The server closes the connection, and the client tries again.
     */
    List<String> authenticate(AuthRequest request) throws IOException, InterruptedException;

    /** Releases the provider's resources when the server stops. Interrupted calls of {@link #authenticate} may still be running. */
    default void stop() throws IOException {}
}
