package io.paddock.server.admin.console;

import io.paddock.common.AuthId;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * Permission checks that the web console cannot do as an ordinary client. Implemented by the runtime. Thread-safe. The methods wait for the
 * replica thread, and throw {@link IllegalStateException} if it is too busy.
 */
public interface Permissions {

    /**
     * The result of a password check. The {@code digest} scheme has no list of users and accepts any password, so only the ACLs and the
     * super user can show that a password is wrong.
     */
    enum Password {
        CORRECT,
        /** The user appears in ACLs or is the super user, but always with a different password. */
        WRONG,
        /** The user appears in no ACL, and is not the super user. */
        UNVERIFIED
    }

    /** Checks digest credentials of the form {@code user:password}. */
    Password check(byte[] credential);

    /**
     * Whether the user has all permissions on the root, as the {@code snapshot} command requires.
     *
     * @param credential digest credentials of the form {@code user:password}, or null
     */
    boolean hasAll(List<AuthId> identities, byte[] credential);

    /** Whether the access policy lets the user see the znode paths that other clients use. This method does not block. */
    boolean mayListPaths(InetSocketAddress from, List<AuthId> identities, byte[] credential);
}
