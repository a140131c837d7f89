package io.paddock.server.admin.console;

import io.paddock.common.AuthId;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * What the console must know about a user, and cannot learn as a client. Implemented by the runtime. Any thread may call the methods. They wait for
 * the replica, and throw {@link IllegalStateException} if it is too busy.
 */
public interface Permissions {

    /** The {@code digest} scheme has no list of users and accepts any password. Only the ACLs and the super user can show that one is wrong. */
    enum Password {
        CORRECT,
        /** ACLs or the super user have this user name, and all of them have another password. */
        WRONG,
        /** Nothing has this user name. */
        UNVERIFIED
    }

    /** Judges the {@code user:password} of a digest login. */
    Password check(byte[] credential);

    /**
     * Whether the user has all permissions on the root, as the {@code snapshot} command requires.
     *
     * @param credential {@code user:password} of a digest login, or null
     */
    boolean hasAll(List<AuthId> identities, byte[] credential);

    /** Whether the access policy lets the user see the paths of all clients. This method does not wait. */
    boolean mayListPaths(InetSocketAddress from, List<AuthId> identities, byte[] credential);
}
