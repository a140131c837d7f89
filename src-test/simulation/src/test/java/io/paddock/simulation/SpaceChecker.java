package io.paddock.simulation;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.SpaceOptions;
import io.paddock.server.tree.Footprint;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Judges each committed transaction by the rules in docs/operations/space.md: an accepted write keeps the limits that its leader had (Q1), and a refused
 * one would have exceeded them (Q3). The state is a {@link SpaceModel} of the committed history, so it does not matter what was in flight.
 */
final class SpaceChecker {

    private static final int SMALL_BYTES = 2 << 10;
    private static final int FEW_EPHEMERALS = 100;

    /** @param appliedZxid the end of the leader's tree */
    record Limits(Capacity capacity, SpaceOptions options, long appliedZxid) {}

    private record Late(long freedBytes, long addedBytes) {}

    private final SpaceModel model = new SpaceModel();
    private final Map<Long, Limits> limitsByZxid = new HashMap<>();
    private final TreeMap<Long, Late> lateByZxid = new TreeMap<>(Map.of(0L, new Late(0, 0)));
    private final Consumer<RarePath> reached;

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

    /** Whether a full disk is a reason to refuse the request. */
    static boolean storesData(ClientRequest request) {
        return request instanceof Multi multi
                ? multi.ops().stream().anyMatch(SpaceChecker::storesData)
                : request instanceof Create || request instanceof SetData || request instanceof SetAcl;
    }

    /** @param request null if no client has sent it as a write */
    void onCommitted(LoggedTxn txn, ClientRequest request, GhostNode node) {
        Limits limits = limitsByZxid.remove(txn.zxid());
        long sessionId = txn.header().sessionId();
        int err = CommittedHistory.errorOf(txn.txn());
        List<Txn> parts = txn.txn() instanceof Txn.Multi multi ? multi.parts() : List.of(txn.txn());
        if (err == 0 && limits == null) { // A stranger has proposed it.
            parts.forEach(part -> model.apply(sessionId, part));
        } else if (err == 0) {
            requireWithinLimits(new Change(model, limits, sessionId, parts), txn);
        } else if (err == ErrorCode.QUOTA_EXCEEDED.code() && limits != null) {
            requireCause(limits, request, txn);
        }
        lateByZxid.put(txn.zxid(), new Late(model.lateFreedBytes(), model.lateAddedBytes()));
        if (node.digest != null && node.heapBytes != model.bytes()) {
            throw new Broken(
                    "Q2",
                    "the servers count " + node.heapBytes + " bytes at " + node + ", but its history takes "
                            + model.bytes());
        }
    }

    private void requireWithinLimits(Change change, LoggedTxn txn) {
        long lateBytes = model.lateAddedBytes() - late(change.limits).addedBytes;
        RarePath exceeded = change.exceededLimit(model.bytes() - change.bytesBefore, model.bytes() - lateBytes);
        if (exceeded != null && !(exceeded == RarePath.REFUSED_FOR_TREE && change.fitsIntoReserveAlone())) {
            throw new Broken("Q1", describe(txn, change.limits) + " is accepted instead of " + exceeded);
        }
        if (change.reserveBytes > 0
                && model.bytes() > Math.max(change.bytesBefore, change.limits.capacity.treeBytes())) {
            reached.accept(RarePath.RESERVE_USED);
        }
    }

    private void requireCause(Limits limits, ClientRequest request, LoggedTxn txn) {
        SpaceModel after = new SpaceModel(model);
        List<ClientRequest> ops =
                request instanceof Multi multi ? multi.ops() : request == null ? List.of() : List.of(request);
        List<Txn> parts = request == null
                ? List.of(new Txn.CreateSession(1))
                : ops.stream().map(SpaceChecker::asTxn).toList();
        RarePath cause = RarePath.REFUSED_FOR_DISK;
        if (limits.capacity.disk() != DiskLevel.DELETES_ONLY || !storesData(request)) {
            Change change = new Change(after, limits, txn.header().sessionId(), parts);
            long bytes = after.bytes() + after.lateFreedBytes();
            cause = change.exceededLimit(
                    bytes - model.bytes() - model.lateFreedBytes(), bytes - late(limits).freedBytes);
        }
        if (cause == null) {
            throw new Broken("Q3", describe(txn, limits) + " refuses " + request + " without cause");
        }
        reached.accept(cause);
    }

    private Late late(Limits limits) {
        return lateByZxid.floorEntry(Math.max(0, limits.appliedZxid)).getValue();
    }

    private String describe(LoggedTxn txn, Limits limits) {
        return txn.header().type() + " " + Zxid.toHex(txn.zxid()) + ", with a tree of " + model.bytes() + " bytes and "
                + limits + ",";
    }

    /** The transaction that the operation would have become. */
    private static Txn asTxn(ClientRequest op) {
        if (op instanceof Create create) {
            boolean sequential = create.flags() == 2 || create.flags() == 3;
            Path path = sequential ? Path.of(create.path() + "9999999999") : create.path();
            boolean ephemeral = create.flags() == 1 || create.flags() == 3;
            return new Txn.Create(create.op(), path, create.data(), create.acl(), ephemeral, 0, 0);
        } else if (op instanceof SetData set) {
            return new Txn.SetData(OpCode.SET_DATA, set.path(), set.data(), 0);
        } else if (op instanceof SetAcl set) {
            return new Txn.SetAcl(set.path(), set.acl(), 0);
        } else if (op instanceof Delete delete) {
            return new Txn.Delete(OpCode.DELETE, delete.path());
        }
        throw new Broken("Q3", op.op() + " is refused for space");
    }

    /** One transaction, applied to a model up to the first operation that exceeds a limit of its own. */
    private static final class Change {
        private final SpaceModel model;
        private final Limits limits;
        private final long sessionId;
        private final long bytesBefore;
        private long reserveBytes;
        private boolean onlySmallZnodesGrow = true;
        private boolean opensSession;
        private boolean reconfigures;
        private RarePath exceededByOp;

        Change(SpaceModel model, Limits limits, long sessionId, List<Txn> parts) {
            this.model = model;
            this.limits = limits;
            this.sessionId = sessionId;
            this.bytesBefore = model.bytes();
            this.reserveBytes = limits.capacity.treeBytes() / 64 * 2; // Two equal halves.
            for (int i = 0; i < parts.size() && exceededByOp == null; i++) {
                apply(parts.get(i));
            }
        }

        private void apply(Txn part) {
            long before = model.bytes() + model.lateFreedBytes();
            model.apply(sessionId, part);
            long growth = model.bytes() + model.lateFreedBytes() - before;
            opensSession = part instanceof Txn.CreateSession;
            reconfigures = part.type() == OpCode.RECONFIG;
            if (part instanceof Txn.Create create) {
                onStored(create.path(), growth, growth);
                if (model.znode(create.path().parent()).children() > limits.options.childrenPerZnode()) {
                    exceededByOp = RarePath.REFUSED_FOR_CHILDREN;
                } else if (create.ephemeral()
                        && model.ephemerals(sessionId).size() > limits.options.ephemeralsPerSession()) {
                    exceededByOp = RarePath.REFUSED_FOR_EPHEMERALS;
                }
            } else if (part instanceof Txn.SetData set && !reconfigures) {
                onStored(
                        set.path(),
                        growth,
                        model.znode(set.path()).container() ? Long.MAX_VALUE : model.bytesOf(set.path()));
            } else if (part instanceof Txn.SetAcl set) {
                onStored(set.path(), growth, Long.MAX_VALUE);
            }
        }

        /** @param znodeBytes decides whether the operation may use the reserve */
        private void onStored(Path path, long growth, long znodeBytes) {
            SpaceModel.Znode znode = model.znode(path);
            if (limits.capacity.disk() == DiskLevel.DELETES_ONLY) {
                exceededByOp = RarePath.REFUSED_FOR_DISK;
            } else if (growth > 0 && znodeBytes <= SMALL_BYTES && znode.container()) {
                reserveBytes = Math.min(reserveBytes, limits.capacity.treeBytes() / 64);
            } else if (growth > 0
                    && (znodeBytes > SMALL_BYTES
                            || znode.owner() == 0
                            || model.ephemerals(znode.owner()).size() > FEW_EPHEMERALS)) {
                reserveBytes = 0;
                onlySmallZnodesGrow = false;
            }
        }

        /** Returns null if the change keeps all limits. */
        RarePath exceededLimit(long growth, long treeBytes) {
            long limit = limits.capacity.treeBytes();
            if (exceededByOp != null || growth <= 0 || reconfigures) {
                return exceededByOp;
            } else if (opensSession) {
                long otherSessionBytes =
                        (model.sessions() - 1L) * Footprint.SESSION_BYTES + Math.max(0, treeBytes - model.bytes());
                return treeBytes > limit && otherSessionBytes >= Math.max(256 << 10, limit / 16)
                        ? RarePath.REFUSED_FOR_SESSIONS
                        : null;
            } else if (limits.capacity.disk() != DiskLevel.NORMAL && !onlySmallZnodesGrow) {
                return RarePath.REFUSED_FOR_DISK;
            }
            return treeBytes - limit > reserveBytes ? RarePath.REFUSED_FOR_TREE : null;
        }

        /** Locks must also work on a tree that is far above its limit. */
        boolean fitsIntoReserveAlone() {
            long ownedBytes = model.paths()
                    .filter(path -> model.znode(path).isOwned())
                    .mapToLong(path -> Math.min(SMALL_BYTES, model.bytesOf(path)))
                    .sum();
            return reserveBytes > 0 && ownedBytes <= reserveBytes;
        }
    }
}
