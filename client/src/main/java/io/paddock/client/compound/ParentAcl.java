package io.paddock.client.compound;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/**
 * The ACL of a znode's missing parents, for a client without a default ACL. A {@code NewNode} with a list of this type counts as having no
 * ACL of its own, so a default ACL takes precedence. Immutable.
 *
 * <p>DELETE on a parent allows replacing the znode, so only the znode's writers and its creator get that permission. Everybody may read and
 * create, because other applications may share the parents.
 */
public final class ParentAcl extends AbstractList<Acl> {

    private static final AuthId CREATOR = new AuthId("auth", "");

    static final ParentAcl OPEN = new ParentAcl(Acl.OPEN);

    private final List<Acl> entries;

    private ParentAcl(List<Acl> entries) {
        this.entries = List.copyOf(entries);
    }

    /**
     * Returns one or two ACLs for the parents of a znode, in the order in which to try them. Only the server knows whether a connection is
     * authenticated. It refuses the creator's entry with {@code INVALID_ACL} otherwise, and the second ACL lacks that entry.
     */
    public static List<ParentAcl> choices(List<Acl> znodeAcl) {
        if (znodeAcl instanceof ParentAcl same) {
            return List.of(same);
        }
        if (!protects(znodeAcl)) {
            return List.of(OPEN);
        }
        List<AuthId> writers = writers(znodeAcl);
        List<Acl> entries = new ArrayList<>(List.of(new Acl(Acl.READ | Acl.CREATE, AuthId.ANYONE)));
        writers.forEach(writer -> entries.add(new Acl(Acl.ALL, writer)));
        ParentAcl withoutCreator = new ParentAcl(entries);
        if (writers.stream().anyMatch(writer -> CREATOR.scheme().equals(writer.scheme()))) {
            return List.of(withoutCreator);
        }
        // Not ALL: if the creator is also a writer, the server would store the same entry twice.
        entries.add(new Acl(Acl.WRITE | Acl.DELETE | Acl.ADMIN, CREATOR));
        return List.of(new ParentAcl(entries), withoutCreator);
    }

    /** Whether a znode with this ACL needs protected parents. It does not if everybody may write it. */
    public static boolean protects(List<Acl> znodeAcl) {
        return !writers(znodeAcl).contains(AuthId.ANYONE);
    }

    private static List<AuthId> writers(List<Acl> acl) {
        return acl.stream()
                .filter(entry -> (entry.perms() & Acl.WRITE) != 0)
                .map(Acl::id)
                .distinct()
                .toList();
    }

    @Override
    public Acl get(int index) {
        return entries.get(index);
    }

    @Override
    public int size() {
        return entries.size();
    }
}
