package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.server.replica.connection.SessionMarker;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import io.paddock.server.txn.TxnShape;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Every version of every znode, and the watch events of every committed transaction. Built from the transactions alone, without
 * the server's tree. Also checks that the writes of a connection commit in order and without a gap (C2).
 */
final class CommittedHistory {

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Znode(
            byte[] data, long czxid, long mzxid, long pzxid, int version, long owner, List<Acl> acl, int aversion) {}

    /** An event, and the ACL that decides who may receive it. */
    record Change(Event event, List<Acl> acl) {}

    record Event(long zxid, WatchEventType type, Path path) {
        @Override
        public String toString() {
            return type + " " + path + (zxid < 0 ? "" : " at " + Zxid.toHex(zxid));
        }
    }

    /** A write that a client has sent. */
    static final class Write {
        /** The previous write on the same connection, or null. */
        private final Write previous;

        private final int xid;
        /** Counts the requests of the session across its connections. */
        private final int number;

        private LoggedTxn committed;
        /** Refusals with this write's xid that may also belong to an older connection. */
        private final List<LoggedTxn> ambiguous = new ArrayList<>();
        /** The write of an older connection with the same xid, which the leader must refuse after this connection's marker; or null. */
        private Write sameXid;

        private Predicate<GhostNode> mayFollow = log -> true;

        private final ClientRequest body;
        private final Caller caller;
        /** Whether its server has refused any write without a transaction since this one was sent. */
        private final BooleanSupplier serverHasRefused;

        private boolean refusedWithoutTxn;
        private boolean refusedAsReadOnly;
        private boolean reportedNotExecuted;
        /** The same write on a later connection, or null. */
        private Write repetition;

        private Write(
                Write previous,
                int xid,
                int number,
                ClientRequest body,
                Caller caller,
                BooleanSupplier serverHasRefused) {
            this.previous = previous;
            this.xid = xid;
            this.number = number;
            this.body = body;
            this.caller = caller;
            this.serverHasRefused = serverHasRefused;
        }

        /** The connection's marker may still be lost. In a log without it, a transaction with this xid is of an older connection. */
        void followsOnly(Predicate<GhostNode> hasMarker) {
            mayFollow = hasMarker;
        }

        private boolean mayBeRefusedWithoutTxn() {
            return committed == null
                    && serverHasRefused.getAsBoolean()
                    && (RefusalChecker.needsDiskSpace(body) || followsManyFailures());
        }

        /** A full disk refuses deletes only on a connection with 2,000 failed writes. */
        private boolean followsManyFailures() {
            int failures = 0;
            for (Write write = previous; write != null; write = write.previous) {
                failures += write.committed != null && errorOf(write.committed.txn()) != 0 ? 1 : 0;
            }
            return failures >= 2_000;
        }

        void onRefusedWithoutTxn() {
            if (!mayBeRefusedWithoutTxn()) {
                throw new Broken(committed == null ? "Q3" : "Q4", body + " is refused without a transaction");
            }
            refusedWithoutTxn = true;
        }

        void onRefusedAsReadOnly() {
            refusedAsReadOnly = true;
            checkReport();
        }

        /** A server has told the client that this write will never be executed. */
        void onReportedNotExecuted() {
            reportedNotExecuted = true;
            checkReport();
        }

        private void checkReport() {
            if (reportedNotExecuted && wasExecuted()) {
                throw new Broken("C12", body.op() + " is reported as not executed, and has " + committed.header());
            } else if (refusedAsReadOnly && committed != null) {
                throw new Broken("RO1", body.op() + " is refused by a read-only server, and has " + committed.header());
            }
        }

        /** A leader refuses the write of a fenced connection or of an ended session without looking at it. */
        boolean wasExecuted() {
            return committed != null
                    && errorOf(committed.txn()) != ErrorCode.SESSION_MOVED.code()
                    && errorOf(committed.txn()) != ErrorCode.SESSION_EXPIRED.code();
        }

        void onRepeated(Write again) {
            repetition = again;
        }

        /** Null unless the write, or its last repetition, is committed. */
        LoggedTxn committed() {
            return repetition == null ? committed : repetition.committed();
        }
    }

    private record RequestId(long sessionId, int xid) {}

    private final Witness witness;
    private final SpaceChecker space;
    private final Map<Long, LoggedTxn> proposed = new HashMap<>();
    private final Set<Long> globalSessions = new HashSet<>();
    private final Map<Long, Long> sessionEnds = new HashMap<>();
    private final Map<Long, Broken> forbidden = new HashMap<>();
    /** By session: the zxids of its markers, in the order of their proposal. */
    private final Map<Long, List<Long>> markers = new HashMap<>();
    /** The latest write with each xid. */
    private final Map<RequestId, Write> writes = new HashMap<>();
    /** The write that had the transaction's xid when the transaction was proposed, or null. A later connection may use that xid again. */
    private final Map<Long, Write> writesByZxid = new HashMap<>();
    /** By path, then by zxid. A null version is a deletion. */
    private final TreeMap<String, TreeMap<Long, Znode>> versions = new TreeMap<>();

    private final TreeMap<Long, List<Change>> changes = new TreeMap<>();
    private GhostNode applied;
    private BiConsumer<Long, Txn> observer = (sessionId, txn) -> {};

    CommittedHistory(Witness witness, SpaceChecker space) {
        this.space = space;
        this.witness = witness;
        this.applied = witness.root();
        put(Path.ROOT, 0, new Znode(new byte[0], 0, 0, 0, 0, 0, Acl.OPEN, 0));
        put(Path.of("/zookeeper/quota"), 0, znode(Path.ROOT, 0));
    }

    SpaceChecker space() {
        return space;
    }

    /** The observer gets the session and each successful transaction, and also each part of a multi. */
    void observe(BiConsumer<Long, Txn> newObserver) {
        observer = newObserver;
    }

    /** Whether a committed transaction has created the session. It may have ended since. */
    boolean isGlobal(long sessionId) {
        return globalSessions.contains(sessionId);
    }

    /** A server logs the transaction. Returns its header with the number of its request in place of the xid, because xids may restart. */
    TxnHeader onProposed(LoggedTxn txn, GhostNode log, boolean byLeader) {
        TxnHeader header = txn.header();
        proposed.put(txn.zxid(), txn);
        if (byLeader || !writesByZxid.containsKey(txn.zxid())) {
            writesByZxid.put(txn.zxid(), writeOf(header, log));
            if (SessionMarker.isMarker(txn)) {
                markersOf(header.sessionId()).add(txn.zxid());
            }
        }
        Write write = writesByZxid.get(txn.zxid());
        return write == null
                ? header
                : new TxnHeader(header.sessionId(), write.number, header.zxid(), header.timeMs(), header.type());
    }

    private Write writeOf(TxnHeader header, GhostNode log) {
        Write write = writes.get(new RequestId(header.sessionId(), header.cxid()));
        while (write != null && write.sameXid != null && !write.mayFollow.test(log)) {
            write = write.sameXid;
        }
        return write;
    }

    private List<Long> markersOf(long sessionId) {
        return markers.computeIfAbsent(sessionId, id -> new ArrayList<>());
    }

    /** Returns a test of whether a log has a marker of the session that is not proposed yet. */
    Predicate<GhostNode> hasMarkerFromNowOn(long sessionId) {
        List<Long> all = markersOf(sessionId);
        int earlier = all.size();
        return log -> all.stream().skip(earlier).map(witness::node).anyMatch(marker -> marker.isPrefixOf(log));
    }

    /** The transaction that the write's response at that zxid must agree with; null if there is none. */
    LoggedTxn txnOf(Write write, long zxid) {
        return write.ambiguous.stream()
                .filter(txn -> txn.zxid() == zxid)
                .findFirst()
                .orElse(write.committed);
    }

    /** The transaction with that zxid must never be committed. */
    void forbid(long zxid, Broken violation) {
        forbidden.put(zxid, violation);
    }

    Write onSent(
            long sessionId,
            int xid,
            int number,
            Write previous,
            ClientRequest body,
            Caller caller,
            ServerSpace server) {
        long refusals = server.refusals();
        Write write = new Write(previous, xid, number, body, caller, () -> server.refusals() > refusals);
        write.sameXid = writes.put(new RequestId(sessionId, xid), write);
        return write;
    }

    boolean hasEnded(long sessionId, long zxid) {
        return sessionEnds.getOrDefault(sessionId, Long.MAX_VALUE) <= zxid;
    }

    /** Whether {@link #catchUp} has passed a transaction with that zxid that ends a session. */
    boolean hasEndedAt(long zxid) {
        return sessionEnds.containsValue(zxid);
    }

    boolean isCommitted(long zxid) {
        return witness.node(zxid).isPrefixOf(witness.committed());
    }

    /** A recovery has just started a history that has none of the clients' znodes. */
    void startAtRecovery() {
        applied = witness.committed();
    }

    /** Applies the transactions that were committed since the last call. */
    void catchUp() {
        ArrayDeque<Long> zxids = new ArrayDeque<>();
        for (GhostNode node = witness.committed(); node.height > applied.height; node = node.previous) {
            zxids.push(node.zxid);
        }
        applied = witness.committed();
        for (long zxid : zxids) {
            if (forbidden.containsKey(zxid)) {
                throw forbidden.get(zxid);
            }
            LoggedTxn txn = proposed.remove(zxid);
            Write write = writesByZxid.get(zxid);
            checkOrder(txn, write);
            space.onCommitted(txn, write == null ? null : write.body, witness.node(zxid));
            if (write != null && txn.equals(write.committed) && AclModel.covers(write.body)) {
                new AclModel(this, zxid - 1, write.caller).check(write.body, txn);
            }
            if (errorOf(txn.txn()) == 0) {
                apply(txn.header(), txn.txn());
            }
        }
    }

    /** The error of a failed transaction, or of the failed part of a multi; otherwise 0. */
    static int errorOf(Txn txn) {
        if (txn instanceof Txn.Multi multi) {
            return multi.parts().stream()
                    .mapToInt(CommittedHistory::errorOf)
                    .filter(err -> err != 0)
                    .findFirst()
                    .orElse(0);
        }
        return txn instanceof Txn.Failure failure ? failure.err() : 0;
    }

    private void checkOrder(LoggedTxn txn, Write write) {
        TxnHeader header = txn.header();
        if (write == null || (write.sameXid != null && errorOf(txn.txn()) == ErrorCode.SESSION_MOVED.code())) {
            return;
        } else if (write.sameXid != null && errorOf(txn.txn()) == ErrorCode.SESSION_EXPIRED.code()) {
            write.ambiguous.add(txn);
            return;
        }
        String which = "write " + write.xid + " of session " + Zxid.toHex(header.sessionId());
        if (write.committed != null) {
            throw new Broken("C2", which + " is committed twice");
        } else if (write.refusedWithoutTxn) {
            throw new Broken("Q4", which + " is committed after its refusal, or after a later write");
        } else if (!TxnShape.fits(write.body, txn.txn())) {
            throw new Broken("C2", which + " asks for " + write.body + ", but becomes " + txn.txn());
        }
        write.committed = txn;
        write.checkReport();
        Write previous = write.previous;
        while (previous != null && errorOf(txn.txn()) == 0 && previous.mayBeRefusedWithoutTxn()) {
            previous.refusedWithoutTxn = true; // Its client may never receive the refusal.
            previous = previous.previous;
        }
        boolean gap = previous != null
                && (previous.committed == null || errorOf(previous.committed.txn()) == ErrorCode.SESSION_MOVED.code());
        // As in ZooKeeper, a connection that has lost its session to another one may still close it.
        boolean exempt = header.type() == OpCode.CLOSE_SESSION;
        if (gap && errorOf(txn.txn()) == 0 && !exempt) {
            throw new Broken(
                    "C2",
                    which + " takes effect at " + Zxid.toHex(header.zxid()) + " without the earlier write "
                            + previous.xid + " of its connection");
        }
    }

    private void apply(TxnHeader header, Txn txn) {
        observer.accept(header.sessionId(), txn);
        long zxid = header.zxid();
        if (txn instanceof Txn.Multi multi) {
            multi.parts().forEach(part -> apply(header, part));
        } else if (txn instanceof Txn.Create create) {
            long owner = create.ephemeral() ? header.sessionId() : 0;
            put(create.path(), zxid, new Znode(create.data(), zxid, zxid, zxid, 0, owner, create.acl(), 0));
            fire(zxid, WatchEventType.NODE_CREATED, create.path());
            changeChildren(create.path().parent(), zxid);
        } else if (txn instanceof Txn.Delete delete) {
            delete(delete.path(), zxid);
        } else if (txn instanceof Txn.SetData set) {
            if (header.type() != OpCode.RECONFIG) { // No client reads the configuration.
                Znode old = znode(set.path(), zxid);
                put(
                        set.path(),
                        zxid,
                        new Znode(
                                set.data(),
                                old.czxid,
                                zxid,
                                old.pzxid,
                                old.version + 1,
                                old.owner,
                                old.acl,
                                old.aversion));
            }
            fire(zxid, WatchEventType.NODE_DATA_CHANGED, set.path());
        } else if (txn instanceof Txn.SetAcl set) {
            Znode old = znode(set.path(), zxid);
            put(
                    set.path(),
                    zxid,
                    new Znode(
                            old.data,
                            old.czxid,
                            old.mzxid,
                            old.pzxid,
                            old.version,
                            old.owner,
                            set.acl(),
                            old.aversion + 1));
        } else if (txn instanceof Txn.CreateSession) {
            globalSessions.add(header.sessionId());
        } else if (txn instanceof Txn.CloseSession) {
            sessionEnds.putIfAbsent(header.sessionId(), zxid);
            ephemerals(header.sessionId(), zxid).forEach(path -> delete(path, zxid));
        }
    }

    private void delete(Path path, long zxid) {
        fire(zxid, WatchEventType.NODE_DELETED, path);
        put(path, zxid, null);
        changeChildren(path.parent(), zxid);
    }

    private void changeChildren(Path parent, long zxid) {
        Znode old = znode(parent, zxid);
        put(
                parent,
                zxid,
                new Znode(old.data, old.czxid, old.mzxid, zxid, old.version, old.owner, old.acl, old.aversion));
        fire(zxid, WatchEventType.NODE_CHILDREN_CHANGED, parent);
    }

    private void put(Path path, long zxid, Znode znode) {
        versions.computeIfAbsent(path.toString(), key -> new TreeMap<>()).put(zxid, znode);
    }

    private void fire(long zxid, WatchEventType type, Path path) {
        Znode znode = znode(path, zxid); // Null for the configuration, which everybody may read.
        changes.computeIfAbsent(zxid, key -> new ArrayList<>())
                .add(new Change(new Event(zxid, type, path), znode == null ? Acl.OPEN : znode.acl));
    }

    /** Null if the znode does not exist at that zxid. */
    Znode znode(Path path, long zxid) {
        TreeMap<Long, Znode> all = versions.get(path.toString());
        return all == null ? null : at(all, zxid);
    }

    private static Znode at(NavigableMap<Long, Znode> all, long zxid) {
        Map.Entry<Long, Znode> version = all.floorEntry(zxid);
        return version == null ? null : version.getValue();
    }

    /** Sorted names. The parent is not the root. */
    List<String> children(Path parent, long zxid) {
        String prefix = parent + "/";
        List<String> names = new ArrayList<>();
        versions.subMap(prefix, prefix + Character.MAX_VALUE).forEach((path, all) -> {
            if (path.indexOf('/', prefix.length()) < 0 && at(all, zxid) != null) {
                names.add(path.substring(prefix.length()));
            }
        });
        return names;
    }

    /** Sorted paths. */
    List<Path> ephemerals(long sessionId, long zxid) {
        List<Path> paths = new ArrayList<>();
        versions.forEach((path, all) -> {
            Znode znode = at(all, zxid);
            if (znode != null && znode.owner == sessionId) {
                paths.add(Path.of(path));
            }
        });
        return paths;
    }

    /** The events of each transaction after the first zxid, up to and including the second. */
    Collection<List<Change>> changes(long afterZxid, long lastZxid) {
        return afterZxid >= lastZxid
                ? List.of()
                : changes.subMap(afterZxid, false, lastZxid, true).values();
    }
}
