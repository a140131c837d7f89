package io.paddock.common;

import java.util.List;
import java.util.stream.Stream;

/**
 * The ACL that a znode has while an import replaces both its data and its ACL. No request changes both at once, so without this ACL the old
 * readers could see the new data, or the new readers the old data.
 */
public final class InterimAcl {

    private InterimAcl() {}

    /** Whether the first ACL has a reader that the second may deny. Only the server knows whether different IDs overlap. */
    public static boolean hasOtherReader(List<Acl> acl, List<Acl> other) {
        return acl.stream().anyMatch(entry -> reads(entry) && !mayRead(entry.id(), other));
    }

    /** Grants READ only where both ACLs do, and every other permission of either ACL. */
    public static List<Acl> between(List<Acl> old, List<Acl> wanted) {
        return Stream.concat(withCommonReaders(old, wanted), withCommonReaders(wanted, old))
                .distinct()
                .toList();
    }

    private static Stream<Acl> withCommonReaders(List<Acl> acl, List<Acl> other) {
        return acl.stream()
                .map(entry -> mayRead(entry.id(), other) ? entry : new Acl(entry.perms() & ~Acl.READ, entry.id()));
    }

    private static boolean mayRead(AuthId id, List<Acl> acl) {
        return acl.stream()
                .anyMatch(entry ->
                        reads(entry) && (entry.id().equals(id) || entry.id().equals(AuthId.ANYONE)));
    }

    private static boolean reads(Acl entry) {
        return (entry.perms() & Acl.READ) != 0;
    }
}
