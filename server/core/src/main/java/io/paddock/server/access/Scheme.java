package io.paddock.server.access;

import io.paddock.common.AuthId;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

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

    /**
     * Indexes the IDs of many entries. For a connection's own ID, the function returns a few candidates, among them all IDs that it
     * {@link #matches}. Any thread may call the function.
     */
    default Function<String, Collection<String>> index(Set<String> ids) {
        return own -> ids.contains(own) ? List.of(own) : List.of();
    }

    /** Do its identities stand in for scheme {@code auth}? */
    boolean isAuthenticated();

    /** An auth packet of this scheme; auth may be null. */
    Decision onPacket(byte[] auth, List<AuthId> who);

    default String userName(String id) {
        return id;
    }
}
