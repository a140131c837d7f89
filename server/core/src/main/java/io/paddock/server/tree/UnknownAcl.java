package io.paddock.server.tree;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import java.util.List;

/**
 * A placeholder for an ACL that is missing from a ZooKeeper snapshot. A znode keeps the placeholder until the
 * transaction that set its ACL is applied (storage, section 5.5).
 */
public final class UnknownAcl {

    /** The placeholder, which allows nothing. It has one entry, because an empty ACL would allow everything. */
    public static final List<Acl> LIST = List.of(new Acl(0, new AuthId("digest", "not-in-the-snapshot:")));

    private UnknownAcl() {}

    /** Returns the path of a znode that has the placeholder, or null. Returns immediately if no znode has it. */
    public static Path findUser(Tree tree) {
        return findUser(tree, Znodes.ROOT);
    }

    /** Like {@link #findUser(Tree)}, but searches only the subtree of the znode {@code top}. */
    public static Path findUser(Tree tree, int top) {
        int n = tree.acls().contains(LIST) ? top : Znodes.NONE;
        while (n != Znodes.NONE && !tree.acl(n).equals(LIST)) {
            n = tree.znodes().nextInSubtree(n, top, false);
        }
        return n == Znodes.NONE ? null : tree.path(n);
    }
}
