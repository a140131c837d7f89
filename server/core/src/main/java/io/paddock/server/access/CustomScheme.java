package io.paddock.server.access;

import io.paddock.common.AuthId;
import java.util.List;

/**
 * The ACL rules for the scheme of a custom authentication provider (a plug-in). These rules never call the provider, because they run on
 * the event loops and the replica thread.
 */
public record CustomScheme(String name) implements Scheme {

    private static final int ID_LENGTH_MAX = 1024;

    /** Returns true if the ID is acceptable. Control characters are rejected, because they could forge a line or a field in the audit log. */
    public static boolean isId(String id) {
        return id != null
                && !id.isEmpty()
                && id.length() <= ID_LENGTH_MAX
                && id.chars().noneMatch(Character::isISOControl);
    }

    /** Accepts every ID, so that a client can write back an ACL that ZooKeeper stored under the original provider's rules. */
    @Override
    public boolean isValid(String id) {
        return true;
    }

    @Override
    public boolean isAuthenticated() {
        return true;
    }

    /** Always refuses the auth packet. Credentials of this scheme are checked by {@code CustomProviders} instead. */
    @Override
    public Decision onPacket(byte[] auth, List<AuthId> identities) {
        return Decision.refused(identities);
    }
}
