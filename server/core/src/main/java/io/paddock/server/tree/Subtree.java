package io.paddock.server.tree;

import io.paddock.common.Path;

/**
 * An entry in a list of large subtrees. The entries of one list do not overlap.
 *
 * @param bytes the estimated heap; see {@link Footprint}
 * @param isRemainder whether a part of this subtree has its own entry, and is left out of this entry's figures
 */
public record Subtree(Path path, long bytes, int znodes, boolean isRemainder) {}
