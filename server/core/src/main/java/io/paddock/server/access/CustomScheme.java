package io.paddock.server.access;

import io.paddock.common.AuthId;
import java.util.List;

/** The ACL rules of a custom provider's scheme. They never call the provider, because event loops and the replica thread apply them. */
public record CustomScheme(String name) implements Scheme {

    private static final int ID_LENGTH_MAX = 1024;

    /** A control character could forge a line or a field of the audit log. */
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

    /** Only {@code CustomProviders} can accept credentials of this scheme. */
    @Override
    public Decision onPacket(byte[] auth, List<AuthId> who) {
        return Decision.refused(who);
    }
}
