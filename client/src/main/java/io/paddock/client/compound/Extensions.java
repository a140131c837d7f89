package io.paddock.client.compound;

import io.paddock.client.NodeData;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The operations of Paddock and of ClickHouse Keeper that replace many ordinary requests. A client sends them only to a server that announces them. If the server
 * does not, or refuses the request for any reason, the caller uses ordinary requests. So errors are the same with every server.
 */
public interface Extensions {

    Extensions NONE = new Extensions() {};

    /** Returns the extensions of a client. Other implementations of {@code Client} have none. */
    static Extensions of(Requests client) {
        return client instanceof Extensions extensions ? extensions : NONE;
    }

    /** Reads the stats of all children atomically, by name. The data is null unless it is asked for. */
    default CompletableFuture<Optional<Map<String, NodeData>>> tryReadChildren(String path, boolean withData) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** Deletes a subtree atomically. The result is true if the subtree is gone, and false if nothing was changed. */
    default CompletableFuture<Boolean> tryDeleteSubtree(String path, int znodesMax) {
        return CompletableFuture.completedFuture(false);
    }

    /** Raises a znode's numbers. The result is false if the server or its leader lacks the request. Unlike above, other refusals are failures. */
    default CompletableFuture<Boolean> tryRaiseVersions(String path, int nextSequence, int dataVersion) {
        return CompletableFuture.completedFuture(false);
    }
}
