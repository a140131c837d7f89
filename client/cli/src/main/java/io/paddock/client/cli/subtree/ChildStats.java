package io.paddock.client.cli.subtree;

import io.paddock.client.Client;
import io.paddock.client.NodeData;
import io.paddock.client.compound.Extensions;
import java.util.Map;

/** Reads the stats of a znode's children in one request, if the server supports that and the number of children makes it worthwhile. */
public final class ChildStats {

    /** With fewer children, it is faster to read each child with pipelined requests than to spend a round trip on this request. */
    private static final int CHILDREN_MIN = 16;

    /** Reading more children at once would use much of the shell's heap, and the response would delay the server's other clients. */
    private static final int CHILDREN_MAX = 50_000;

    private ChildStats() {}

    /** Returns the children by name. The result may be incomplete or empty; the caller must read the missing children itself. */
    public static Map<String, NodeData> read(Client client, String path, int children, boolean withData)
            throws InterruptedException {
        if (children < CHILDREN_MIN || children > CHILDREN_MAX) {
            return Map.of();
        }
        return client.blocking()
                .await(Extensions.of(client).tryReadChildren(path, withData))
                .orElse(Map.of());
    }
}
