package io.paddock.client.compound;

import io.paddock.client.NodeData;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The operations of Paddock and of ClickHouse Keeper that replace many ordinary requests. A client sends them only to a server that
 * announces them. If the server does not announce an operation, or refuses the request for any reason, the caller falls back to ordinary
 * requests. Errors are therefore the same with every server.
 */
public interface Extensions {

    Extensions NONE = new Extensions() {};

    /** Returns the extensions of a client. Other implementations of {@code Client} have none. */
    static Extensions of(Requests client) {
        return client instanceof Extensions extensions ? extensions : NONE;
    }

    /** Reads the stats of all children atomically, and returns them by name. The data is null unless {@code withData} is true. */
    default CompletableFuture<Optional<Map<String, NodeData>>> tryReadChildren(String path, boolean withData) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** Deletes a subtree atomically. The result is true if the subtree is gone, and false if nothing was changed. */
    default CompletableFuture<Boolean> tryDeleteSubtree(String path, int znodesMax) {
        return CompletableFuture.completedFuture(false);
    }

    /**
     * Raises a znode's sequence counter and data version. The result is false if the server or its leader does not support the request.
     * Unlike in the other methods, any other refusal fails the future.
     */
    default CompletableFuture<Boolean> tryRaiseVersions(String path, int nextSequence, int dataVersion) {
        return CompletableFuture.completedFuture(false);
    }
}
