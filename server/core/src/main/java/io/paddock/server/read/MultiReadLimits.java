package io.paddock.server.read;

import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetChildren2;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.MultiRead;
import io.paddock.server.tree.ChildCursor;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeView;
import java.util.function.IntToLongFunction;
import java.util.function.ToIntFunction;

/**
 * The operator's limits on one multiRead, counted as ZooKeeper 3.9.7 counts them. Zero or less means no limit.
 *
 * @param contentBytesMax the limit on the content of the response. Data counts with its length, and each child name with its number of
 *     characters plus 4. Stats and failed operations do not count.
 */
public record MultiReadLimits(int opsMax, long contentBytesMax) {

    public static final MultiReadLimits NONE = new MultiReadLimits(0, 0);

    /**
     * Returns a negative number if the request exceeds a limit. Otherwise returns the bytes that remain for ClickHouse Keeper's list
     * operations. The size of those lists is not known until they are served.
     *
     * @param readableNode returns the znode that an operation reads, or {@link Tree#NONE} if the operation fails
     */
    long spareBytes(MultiRead multi, TreeView tree, ToIntFunction<ClientRequest> readableNode) {
        if (opsMax > 0 && multi.ops().size() > opsMax) {
            return -1;
        } else if (contentBytesMax <= 0) {
            return Long.MAX_VALUE;
        }
        // Try the length in bytes first. It is an upper bound on the characters, and needs no visit to the children.
        long spare = spareBytes(multi, tree, readableNode, node -> tree.childrenBytes(node) - Integer.BYTES);
        return spare >= 0 ? spare : spareBytes(multi, tree, readableNode, node -> countNames(tree, node));
    }

    private long spareBytes(
            MultiRead multi, TreeView tree, ToIntFunction<ClientRequest> readableNode, IntToLongFunction names) {
        long spare = contentBytesMax;
        for (int i = 0; i < multi.ops().size() && spare >= 0; i++) {
            ClientRequest op = multi.ops().get(i);
            boolean lists = op instanceof GetChildren || op instanceof GetChildren2;
            int node = lists || op instanceof GetData ? readableNode.applyAsInt(op) : Tree.NONE;
            if (node != Tree.NONE) {
                spare -= lists ? names.applyAsLong(node) : tree.dataLength(node);
            }
        }
        return spare;
    }

    /** Returns the size of the child names as ZooKeeper counts it. Stops counting once the limit is exceeded. */
    private long countNames(TreeView tree, int parent) {
        ChildCursor cursor = tree.newChildCursor();
        long count = 0;
        for (int n = cursor.first(parent); n != Tree.NONE && count <= contentBytesMax; n = cursor.next(n)) {
            count += Integer.BYTES + cursor.nameChars(n);
        }
        return count;
    }
}
