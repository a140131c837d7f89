package io.paddock.server.storage.space;

import io.paddock.server.tree.Tree;

/**
 * The estimated disk space that a tree needs.
 *
 * @param snapshotBytes the size of an uncompressed snapshot
 * @param deleteBytes the size of the log records that delete every znode
 */
public record TreeSize(long snapshotBytes, long deleteBytes) {

    private static final long ZNODE_BYTES = 80;
    private static final long SESSION_BYTES = 12;
    private static final long DELETE_BYTES = 64;

    /**
     * The assumed maximum path length, because the tree knows only the total size of paths and data. If paths are longer, the estimate is
     * too low. That is safe: the first deletes then shrink the tree so much that the server can take a snapshot and purge the log before
     * the space runs out.
     */
    private static final long PATH_BYTES_MAX = 128;

    public static TreeSize of(Tree tree) {
        long znodes = tree.size();
        return new TreeSize(
                tree.dataSize()
                        + znodes * ZNODE_BYTES
                        + tree.aclBytes()
                        + tree.sessions().size() * SESSION_BYTES,
                znodes * DELETE_BYTES + Math.min(tree.dataSize(), znodes * PATH_BYTES_MAX));
    }
}
