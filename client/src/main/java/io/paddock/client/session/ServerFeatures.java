package io.paddock.client.session;

import io.paddock.client.NodeData;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.KeeperFeature;
import io.paddock.common.protocol.RaiseVersions;

/**
 * The extensions that the server of one connection offers. A server closes the connection on a request that it does not know, and the servers of an
 * ensemble may differ. So each connection reads a probe path before its first request that needs an extension.
 *
 * <p>Owned by the I/O thread.
 */
final class ServerFeatures {

    /** Whether the server supports paging; null until probed. */
    private Boolean paging;

    /** Whether the server supports {@link RaiseVersions}; null until probed. */
    private Boolean raising;

    /** The server's ClickHouse Keeper feature flags; null until probed. Written by the I/O thread, read by any thread. */
    private volatile byte[] keeperFlags;

    private boolean probing;

    /** Returns the path to read before this operation can be sent, or null. */
    Path probeFor(OpCode op) {
        if (op == OpCode.GET_CHILDREN_PAGE) {
            return paging == null ? GetChildrenPage.PROBE : null;
        } else if (op == OpCode.RAISE_VERSIONS) {
            return raising == null ? RaiseVersions.PROBE : null;
        }
        return op.isKeeperExtension() && keeperFlags == null ? KeeperFeature.FLAGS_PATH : null;
    }

    void onProbeSent() {
        probing = true;
    }

    /** No request is sent during a probe, so that the requests keep their order. */
    boolean isProbing() {
        return probing;
    }

    /** Records the result of a probe. {@code found} is null if the server responded with an error. */
    void onProbed(Path probe, NodeData found) {
        probing = false;
        if (probe.equals(GetChildrenPage.PROBE)) {
            paging = found != null;
        } else if (probe.equals(RaiseVersions.PROBE)) {
            raising = found != null;
        } else {
            // Any client can create a znode at this path, even on ZooKeeper. Only the server's own flags have czxid 0.
            boolean announced = found != null && found.stat().czxid() == 0 && found.data() != null;
            keeperFlags = announced ? found.data() : new byte[0];
        }
    }

    /** Returns whether a probe has shown that the server does not support this ClickHouse Keeper operation. May be called from any thread. */
    boolean lacks(OpCode op) {
        return keeperFlags != null && !offers(op);
    }

    boolean offers(OpCode op) {
        return switch (op) {
            case GET_CHILDREN_PAGE -> Boolean.TRUE.equals(paging);
            case RAISE_VERSIONS -> Boolean.TRUE.equals(raising);
            case REMOVE_RECURSIVE -> KeeperFeature.REMOVE_RECURSIVE.isIn(keeperFlags);
            case LIST_WITH_DATA -> KeeperFeature.LIST_WITH_DATA.isIn(keeperFlags);
            default -> !op.isKeeperExtension();
        };
    }
}
