package io.paddock.server.read;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.tree.EphemeralOwner;
import io.paddock.server.tree.Tree;
import java.util.ArrayList;
import java.util.List;

/**
 * The properties of a znode that the {@code paddock access} command needs. The server provides them, because no client request reveals
 * whether a znode is a container.
 */
public record ZnodeFacts(Path path, Lifetime lifetime, int children, boolean openAcl) {
    public enum Lifetime {
        MISSING,
        PERSISTENT,
        /** A container or a TTL znode, which the leader deletes some time after its last child is deleted. */
        CONTAINER,
        EPHEMERAL
    }

    /** The suggested name of a persistent child that keeps a container alive. */
    public static final String KEEP = ".keep";

    private static final int LISTED_CHILDREN_MAX = 256;

    /**
     * Describes the znode at this path. For the root, the result also describes its children. For a container, it also describes its
     * persistent children. The children are omitted if there are more than {@link #LISTED_CHILDREN_MAX}. The tree must not change
     * meanwhile.
     */
    public static List<ZnodeFacts> around(Tree tree, Path path) {
        int node = tree.find(path);
        ZnodeFacts own = of(tree, path, node);
        List<ZnodeFacts> facts = new ArrayList<>(List.of(own));
        if ((path.isRoot() || own.lifetime == Lifetime.CONTAINER) && own.children <= LISTED_CHILDREN_MAX) {
            tree.forEachChild(node, child -> {
                if (path.isRoot() || lifetimeOf(tree.owner(child)) == Lifetime.PERSISTENT) {
                    facts.add(of(tree, tree.path(child), child));
                }
            });
        } else if (own.lifetime == Lifetime.CONTAINER) {
            facts.add(of(tree, path.child(KEEP), tree.find(path.child(KEEP))));
        }
        return facts;
    }

    private static ZnodeFacts of(Tree tree, Path path, int node) {
        return node == Tree.NONE
                ? new ZnodeFacts(path, Lifetime.MISSING, 0, true)
                : new ZnodeFacts(
                        path,
                        lifetimeOf(tree.owner(node)),
                        tree.childCount(node),
                        tree.acl(node).equals(Acl.OPEN));
    }

    private static Lifetime lifetimeOf(long owner) {
        if (EphemeralOwner.isContainer(owner) || EphemeralOwner.isTtl(owner)) {
            return Lifetime.CONTAINER;
        }
        return owner == 0 ? Lifetime.PERSISTENT : Lifetime.EPHEMERAL;
    }
}
