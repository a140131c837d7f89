package io.paddock.simulation;

import io.paddock.common.OpCode;
import io.paddock.common.Zxid;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.SpaceOptions;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Checks the size of the committed tree (Q1), without knowing which requests a leader should accept. Whatever clients send:
 *
 * <ul>
 *   <li>The tree stays within the limit plus the reserve. Sessions have a share beside that. A tree that was larger when the limit took effect stays
 *       within one reserve of the smallest size that it has had since.
 *   <li>Persistent znodes get no part of the reserve.
 *   <li>A low disk stops the growth of persistent znodes, and a full disk stops all writes of data.
 * </ul>
 *
 * <p>The sizes come from a {@link SpaceModel} of the committed history. {@link RefusalChecker} judges the refused requests.
 */
final class SpaceChecker {

    /** @param appliedZxid the end of the leader's tree */
    record Limits(Capacity capacity, SpaceOptions options, long appliedZxid) {}

    private final SpaceModel model = new SpaceModel();
    private final RefusalChecker refusals = new RefusalChecker(model);
    private final Map<Long, Limits> limitsByZxid = new HashMap<>();
    private final TreeMap<Long, Long> turnoverByZxid = new TreeMap<>(Map.of(0L, 0L));
    private final Consumer<RarePath> reached;

    private long limitBytes = Capacity.NO_LIMIT;
    /** The last transaction that {@link #limitBytes} did not govern. */
    private long ungovernedZxid;
    /** The smallest size that the tree has had under {@link #limitBytes}, as far as a leader could know it. */
    private long smallestBytes = Long.MAX_VALUE;

    SpaceChecker(Consumer<RarePath> reached) {
        this.reached = reached;
    }

    SpaceModel model() {
        return model;
    }

    void onProposed(long zxid, Limits limits) {
        limitsByZxid.put(zxid, limits);
        if (limits.capacity.treeBytes() > limits.options.treeBytes()) {
            throw new Broken("Q1", "a leader with " + limits.options + " enforces only " + limits.capacity);
        }
    }

    static boolean storesData(ClientRequest request) {
        return request instanceof Multi multi
                ? multi.ops().stream().anyMatch(SpaceChecker::storesData)
                : request instanceof Create || request instanceof SetData || request instanceof SetAcl;
    }

    /** @param request null if no client has sent it as a write */
    void onCommitted(LoggedTxn txn, ClientRequest request, GhostNode node) {
        Limits limits = limitsByZxid.remove(txn.zxid()); // Null if a stranger has proposed it.
        long sessionId = txn.header().sessionId();
        int err = CommittedHistory.errorOf(txn.txn());
        List<Txn> parts = txn.txn() instanceof Txn.Multi multi ? multi.parts() : List.of(txn.txn());
        boolean governed = limits != null && txn.header().type() != OpCode.RECONFIG;
        trackLimit(txn.zxid(), governed ? limits : null);
        long znodeBytes = model.znodeBytes();
        long persistentBytes = model.persistentBytes();
        if (err == 0) {
            for (Txn part : parts) {
                model.apply(sessionId, part);
                if (governed) {
                    requireAllowed(part, txn, limits);
                }
            }
            if (governed && smallestBytes != Long.MAX_VALUE) {
                requireBounded(txn, limits);
            }
            if (governed && model.znodeBytes() > znodeBytes) {
                onGrown(txn, limits, model.persistentBytes() > persistentBytes);
            }
        } else if (limits != null && err == limits.options.error().code()) {
            RarePath cause = refusals.causeOf(request, sessionId, limits, inFlightBytes(limits));
            if (cause == null) {
                throw new Broken("Q3", describe(txn, limits) + " refuses " + request + " without cause");
            }
            reached.accept(cause);
        }
        turnoverByZxid.put(txn.zxid(), model.turnoverBytes());
        if (node.digest != null && node.heapBytes != model.bytes()) {
            throw new Broken(
                    "Q2",
                    "the servers count " + node.heapBytes + " bytes at " + node + ", but its history takes "
                            + model.bytes());
        }
    }

    /** @param limits null if no limit applies to the transaction */
    private void trackLimit(long zxid, Limits limits) {
        long nextBytes = limits == null ? Capacity.NO_LIMIT : limits.capacity.treeBytes();
        if (nextBytes != limitBytes || nextBytes == Capacity.NO_LIMIT) {
            limitBytes = nextBytes;
            ungovernedZxid = nextBytes == Capacity.NO_LIMIT ? zxid : turnoverByZxid.lastKey();
            smallestBytes = Long.MAX_VALUE;
        }
        if (limitBytes != Capacity.NO_LIMIT && limits.appliedZxid >= ungovernedZxid) {
            smallestBytes = Math.min(smallestBytes, bytesBesideSessions(limits) + inFlightBytes(limits));
        }
    }

    /** By how much the leader may have overestimated the tree, because it had not applied all earlier transactions. */
    private long inFlightBytes(Limits limits) {
        return model.turnoverBytes()
                - turnoverByZxid.floorEntry(Math.max(0, limits.appliedZxid)).getValue();
    }

    private long bytesBesideSessions(Limits limits) {
        return model.bytes() - Math.min(model.sessionBytes(), limits.capacity.sessionBytes());
    }

    private void requireBounded(LoggedTxn txn, Limits limits) {
        long reserveBytes = limitBytes / 32;
        long ceiling = (smallestBytes <= limitBytes + reserveBytes ? limitBytes : smallestBytes) + reserveBytes;
        require(bytesBesideSessions(limits) <= ceiling, txn, limits, "takes the tree beyond the reserve");
        require(
                model.persistentBytes() <= Math.max(limitBytes, smallestBytes),
                txn,
                limits,
                "gives the reserve to persistent znodes");
    }

    private void onGrown(LoggedTxn txn, Limits limits, boolean persistent) {
        boolean aboveLimit = model.bytes() > limitBytes && smallestBytes != Long.MAX_VALUE;
        boolean hasSpace = !aboveLimit && limits.capacity.disk() == DiskLevel.NORMAL;
        require(hasSpace || !persistent, txn, limits, "adds persistent data without space");
        if (aboveLimit) {
            reached.accept(RarePath.RESERVE_USED);
        }
    }

    private void requireAllowed(Txn part, LoggedTxn txn, Limits limits) {
        boolean stores = part instanceof Txn.Create || part instanceof Txn.SetData || part instanceof Txn.SetAcl;
        require(!stores || limits.capacity.disk() != DiskLevel.DELETES_ONLY, txn, limits, "writes to a full disk");
        if (part instanceof Txn.Create create) {
            int children = model.znode(create.path().parent()).children();
            require(children <= limits.options.childrenPerZnode(), txn, limits, "makes too many children");
            int ephemerals = create.ephemeral()
                    ? model.ephemerals(txn.header().sessionId()).size()
                    : 0;
            require(ephemerals <= limits.options.ephemeralsPerSession(), txn, limits, "makes too many ephemerals");
        } else if (part instanceof Txn.CreateSession && smallestBytes != Long.MAX_VALUE) {
            boolean fits = model.bytes() <= limitBytes || model.sessionBytes() <= limits.capacity.sessionBytes();
            require(fits, txn, limits, "exceeds the share of the sessions");
        }
    }

    private void require(boolean condition, LoggedTxn txn, Limits limits, String violation) {
        if (!condition) {
            throw new Broken("Q1", describe(txn, limits) + " " + violation);
        }
    }

    private String describe(LoggedTxn txn, Limits limits) {
        return txn.header().type() + " " + Zxid.toHex(txn.zxid()) + ", with a tree of " + model.bytes() + " bytes and "
                + limits + ",";
    }
}
