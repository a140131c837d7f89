package io.paddock.server.access;

import io.paddock.common.AuthId;
import java.util.List;

/** What one scheme knows of its identities (client protocol, section 7.3). Immutable. */
interface Scheme {

    String name();

    /** May this be the id of an ACL entry? Never null. */
    boolean isValid(String id);

    /** Returns why no client can have this valid ID, or null. The text contains no secret. */
    default String mistakeIn(String id) {
        return null;
    }

    /** Is this identity of a connection one of this scheme? */
    default boolean has(AuthId identity) {
        return identity.scheme().equals(name());
    }

    /** Does a connection with its own id match this id of an ACL entry? */
    default boolean matches(String own, String id) {
        return own.equals(id);
    }

    /** Do its identities stand in for scheme {@code auth}? */
    boolean isAuthenticated();

    /** An auth packet of this scheme; auth may be null. */
    Decision onPacket(byte[] auth, List<AuthId> who);

    default String userName(String id) {
        return id;
    }
}
