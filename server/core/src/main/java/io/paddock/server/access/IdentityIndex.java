package io.paddock.server.access;

import io.paddock.common.AuthId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the identities of a large set that {@linkplain AccessRules#names name} a client. The cost depends on the client's identities and
 * on the matches, but not on the size of the set. Immutable.
 */
public final class IdentityIndex {

    private final boolean hasAnyone;
    private final Map<Scheme, Function<String, Collection<String>>> candidates = new LinkedHashMap<>();

    IdentityIndex(Collection<AuthId> identities, Function<String, Scheme> schemes) {
        hasAnyone = identities.contains(AuthId.ANYONE);
        Map<Scheme, Set<String>> ids = new LinkedHashMap<>();
        for (AuthId identity : identities) {
            Scheme scheme = schemes.apply(identity.scheme());
            if (scheme != null && identity.id() != null) {
                ids.computeIfAbsent(scheme, first -> new LinkedHashSet<>()).add(identity.id());
            }
        }
        ids.forEach((scheme, ofScheme) -> candidates.put(scheme, scheme.index(ofScheme)));
    }

    /** Returns the identities that match one of a client's. The same arguments give the same order. */
    public Set<AuthId> matching(List<AuthId> client) {
        Set<AuthId> found = new LinkedHashSet<>(hasAnyone ? List.of(AuthId.ANYONE) : List.of());
        candidates.forEach((scheme, index) -> {
            for (AuthId own : client) {
                for (String id : scheme.has(own) ? index.apply(own.id()) : List.<String>of()) {
                    if (scheme.matches(own.id(), id)) {
                        found.add(new AuthId(scheme.name(), id));
                    }
                }
            }
        });
        return found;
    }
}
