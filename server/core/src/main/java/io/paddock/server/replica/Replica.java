package io.paddock.server.replica;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.election.ElectionOptions;
import io.paddock.server.election.FastElection;
import io.paddock.server.election.Notification;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.read.DeferredRead;
import io.paddock.server.replica.connection.Attachment;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.CloseReason;
import io.paddock.server.replica.connection.SessionMarker;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.replica.context.StepTime;
import io.paddock.server.replica.leader.Sequencer;
import io.paddock.server.replica.leader.ServingAsLeader;
import io.paddock.server.replica.requests.Attachments;
import io.paddock.server.replica.requests.PendingRequest;
import io.paddock.server.replica.requests.PendingRequests;
import io.paddock.server.replica.requests.Serving;
import io.paddock.server.replica.requests.ServingAsLearner;
import io.paddock.server.replica.sessions.LocalSessions;
import io.paddock.server.replica.sessions.SessionIds;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.replica.stream.AppliedStream;
import io.paddock.server.replica.stream.ClientWrite;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.SpaceUsage;
import io.paddock.server.tree.AclRules;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.Change;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.PrepareOptions;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.txn.WriteResults;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.LeaderTransfer;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.Synchronizing;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.RecentTxns;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.OwnCapacity;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * One server: its participation in the ensemble, its copy of the state, and the sessions that it knows. Stepped by events; a step
 * ends with {@link #applyCommitted}, behind the gate, or {@linkplain #mayApplyLater leaves it to a later one}: that is the only place where the tree changes. A server that is alone is its
 * own ensemble, which it leads from the start.
 *
 * <p>Owned by the replica thread. Times are given: monotonic milliseconds, and the wall clock for transactions.
 */
public final class Replica {

    /** What a snapshot has of a znode besides path and data, about. */
    private static final long ZNODE_BYTES = 80;

    /** Some ten thousand short transactions, which are applied in as many microseconds. */
    private static final long LATER_BYTES_MAX = 2 << 20;

    private final AclRules acls;
    private final PrepareOptions prepareOptions;
    private final ReplicaOptions options;
    private final PeerWorld world;
    private final ReplicaListener listener;
    private final Participation participation;
    private final long sid;
    private final boolean alone;
    private final Random random;
    /** Made anew when this peer serves: only then does it know all sessions. */
    private SessionIds sessionIds;

    private boolean knowsSessions;

    /** Nothing was applied since the role has begun. */
    private boolean roleIsNew;

    private boolean stopping;
    /** Whether clients may read although there is no quorum. */
    private boolean readOnly;

    private Tree tree;
    private Apply apply;
    /** What this peer does for clients in its present role. Never null. */
    private Serving serving = Serving.NOBODY;

    private final History history;
    private final OwnCapacity capacity;
    private final long uncommittedBytesMax;
    private final AppliedStream stream;
    private final WriteResults results;
    private final TreeCheck check;
    private final LocalSessions locals;
    private final Attachments attachments;
    private final PendingRequests requests;
    private final ConnectionHold hold;

    private final StepTime time = new StepTime();
    /** Of the newest transaction that is known. */
    private long lastTxnTimeMs;
    /** The same, also if it cannot be true: ids of sessions are given away by the clock, however wrong it was. */
    private long newestTimeMs;

    /** @param beginning its random has a seed of its own for each peer */
    public Replica(
            Tree tree,
            AclRules acls,
            PrepareOptions prepareOptions,
            ReplicaOptions options,
            Self self,
            FastElection election,
            PeerWorld world,
            ReplicaListener listener,
            Beginning beginning) {
        this(tree, acls, prepareOptions, options, self, false, election, world, listener, beginning);
    }

    private Replica(
            Tree tree,
            AclRules acls,
            PrepareOptions prepareOptions,
            ReplicaOptions options,
            Self self,
            boolean alone,
            FastElection election,
            PeerWorld world,
            ReplicaListener listener,
            Beginning beginning) {
        this.acls = acls;
        this.prepareOptions = prepareOptions;
        this.options = options;
        this.world = world;
        this.listener = listener;
        this.sid = self.sid();
        this.alone = alone;
        this.random = beginning.random();
        this.newestTimeMs = beginning.newestTxnMs();
        this.history = self.history();
        this.capacity = self.capacity();
        capacity.set(new Capacity(prepareOptions.space().treeBytes(), DiskLevel.NORMAL));
        this.uncommittedBytesMax = prepareOptions.space().uncommittedBytes();
        history.limitOutstanding(uncommittedBytesMax);
        this.participation =
                new Participation(self, alone, election, world, new Roles(), beginning.random(), beginning.memberMs());
        this.check = new TreeCheck(world::diverged);
        this.results = beginning.results();
        results.continueAt(tree.lastZxid());
        this.stream = new AppliedStream(tree.lastZxid(), results);
        this.locals = new LocalSessions(options, stream, listener, time);
        this.attachments = new Attachments(stream, time);
        this.requests = new PendingRequests(attachments, locals, stream);
        this.hold = new ConnectionHold(self.options(), attachments, requests, time, world::holdEnded);
        use(tree);
        at(beginning.memberMs(), beginning.nowMs(), beginning.wallMs());
        this.lastTxnTimeMs = time.plausible(beginning.newestTxnMs());
    }

    /**
     * Of a server that is no member of an ensemble. It serves from here on.
     *
     * @param log takes what is to be written
     */
    public static Replica alone(
            Tree tree,
            AclRules acls,
            PrepareOptions prepareOptions,
            ReplicaOptions options,
            Consumer<Proposal> log,
            ReplicaListener listener,
            Beginning beginning) {
        long sid = options.serverId();
        Ensemble itself = Ensemble.majority(0, List.of(new Peer(sid, List.of(), true, null)));
        RecentTxns forNobody = new RecentTxns(0, tree.lastZxid(), List.of());
        Replica replica = new Replica(
                tree,
                acls,
                prepareOptions,
                options,
                new Self(
                        sid,
                        Configuration.fixed(itself),
                        ZabOptions.alone(options.tickMs()),
                        new History(0, 0, tree.lastZxid(), forNobody)),
                true,
                new FastElection(sid, itself, itself, "", ElectionOptions.DEFAULTS),
                new OwnLog(log),
                listener,
                beginning);
        replica.onTick();
        replica.meetSessions();
        return replica;
    }

    /** The time of the events that follow: monotonic, and of the clock on the wall. */
    public void at(long newNowMs, long newWallMs) {
        at(newNowMs, newNowMs, newWallMs);
    }

    /**
     * The same, where sessions do not grow old as members do.
     *
     * @param memberMs monotonic; by which members watch each other
     * @param newNowMs monotonic; by which sessions and znodes grow old
     */
    public void at(long memberMs, long newNowMs, long newWallMs) {
        time.at(memberMs, newNowMs, newWallMs);
        participation.at(memberMs);
    }

    public EnsembleRole role() {
        return participation.role();
    }

    public Configuration configuration() {
        return participation.configuration();
    }

    public boolean serves() {
        return participation.role().serves();
    }

    /** Whether this server keeps its client connections open while it cannot forward their writes. */
    public boolean holdsClients() {
        return hold.isActive();
    }

    /** Closes the connections that this server holds, if it does. */
    public void closeHeldClients(CloseReason reason) {
        hold.abandon(reason);
    }

    /** By clients: with a quorum, or in read-only mode. */
    public boolean mayBeRead() {
        return serves() || readOnly;
    }

    public Tree tree() {
        return tree;
    }

    /** The end of the stream: where a new client loop starts to follow. */
    public Applied tail() {
        return stream.tail();
    }

    // Of the ensemble.

    /** To be called some times per tick. */
    public void onTick() {
        participation.onTick();
        serving.afterCommits();
        serving.onTick();
        if (!history.hasUnapplied()) {
            hold.confirm(role());
        }
        hold.onTick(role());
        if (!stopping && mayBeRead()) { // Or nobody of them could be heard.
            locals.onTick();
        }
    }

    public void onNotification(long from, Notification notification) {
        participation.onNotification(from, notification);
    }

    public void onReachable(long sid, boolean reachable) {
        participation.onReachable(sid, reachable);
    }

    public void onLinked(long link, long dialled) {
        participation.onLinked(link, dialled);
    }

    public void onDialFailed() {
        participation.onDialFailed();
    }

    public void onUnlinked(long link, String why) {
        participation.onUnlinked(link, why);
    }

    /** A SNAP packet comes here when the stream behind it has been received. */
    public void onPacket(long link, QuorumPacket packet) {
        if (hold.isActive() && role() instanceof Synchronizing && replacesTree(packet)) {
            hold.abandon(CloseReason.SNAPSHOT);
        }
        participation.onPacket(link, packet);
        serving.afterCommits();
    }

    private boolean replacesTree(QuorumPacket packet) {
        return packet.type() == PacketType.SNAP
                || (packet.type() == PacketType.TRUNC && packet.zxid() < tree.lastZxid());
    }

    /** A snapshot is on its way over this link, and some more of it has got through. */
    public void onPartMoved(long link) {
        participation.onPartMoved(link);
    }

    /** All that had arrived on that link when it was asked for has been told. */
    public void onCaughtUp(long link) {
        participation.onCaughtUp(link);
    }

    /** An operator sends this observer to that follower. Returns false, and changes nothing, if it cannot observe there. */
    public boolean tryObserveThrough(long master) {
        return participation.tryObserveThrough(master);
    }

    public boolean isStopping() {
        return stopping;
    }

    /** Starts to pass the leadership to that server, or to {@link LeaderTransfer#ANY}. Returns null if this server is not the leader. */
    public LeaderTransfer transferLeadership(long successor) {
        return role() instanceof Leading leading ? leading.transferTo(successor, time.memberMs(), world) : null;
    }

    /** The end of this server has begun: what it had under way is finished, and little that is new is begun. */
    public void onStopping() {
        stopping = true;
        serving.onStopping();
    }

    public SpaceUsage space() {
        return new SpaceUsage(tree.heapBytes(), capacity.get(), role().capacity());
    }

    // Of the disk.

    /** Sets the level of this server's own disk. It takes effect with the next tick. */
    public void onDiskLevel(DiskLevel level) {
        capacity.set(new Capacity(capacity.get().treeBytes(), level));
    }

    /** Lowers a leader's limit on uncommitted transactions below the one from the memory budget, or lifts it back. */
    public void limitUncommitted(long bytes) {
        history.limitOutstanding(Math.min(bytes, uncommittedBytesMax));
    }

    /** The snapshot that is being saved: some more of it has been written. */
    public void onDiskMoved() {
        participation.onDiskMoved();
    }

    /** All of the log up to that zxid is on disk. */
    public void onLogSynced(long zxid) {
        participation.onLogSynced(zxid);
        serving.afterCommits();
    }

    /**
     * The log ends there now.
     *
     * @param reloaded the tree as the log has it now, if it showed more before; else null
     */
    public void onTruncated(long zxid, Tree reloaded) {
        if (reloaded != null) {
            use(reloaded);
        }
        participation.onTruncated(zxid);
    }

    public void onTruncateRefused() {
        hold.abandon(CloseReason.SNAPSHOT);
        participation.onTruncateRefused();
    }

    /** The tree that this peer has is on disk, as it has asked by {@code OWN_TREE}. */
    public void onOwnTreeSaved(long zxid) {
        participation.onSnapshotSaved(zxid);
    }

    /**
     * Frees the heap of the tree, for the one that {@link #onSnapshotSaved} brings. Only while that is awaited: until then no role begins, and
     * nobody may be served. Operators see an empty tree meanwhile, on which they have no rights.
     */
    public void makeRoomForSnapshot() {
        assert !history.atRest() && !serves() && !readOnly : "the tree is in use";
        world.alone(() -> {
            Tree former = tree;
            Tree standIn = new Tree(0);
            standIn.setAcl(standIn.find(Path.ROOT), Acl.READ_ONLY, 0);
            standIn.lastZxid(former.lastZxid());
            use(standIn);
            former.discard();
        });
    }

    public void onSnapshotSaved(long zxid, Tree received) {
        adopt(received);
        if (role().leadership() == null) {
            results.distrustUntilSynchronized(); // A snapshot from ZooKeeper may already show later transactions.
        }
        participation.onSnapshotSaved(zxid);
    }

    private void adopt(Tree received) {
        use(received);
        newestTimeMs = Math.max(newestTimeMs, received.newestTimeMs());
        lastTxnTimeMs = Math.max(lastTxnTimeMs, time.plausible(received.newestTimeMs()));
        check.onReceived();
    }

    /** Whether this server leads an ensemble that has no other member, and none is proposed. */
    public boolean isSoleLeader() {
        return role() instanceof Leading
                && configuration().current().peers().size() == 1
                && !configuration().changes();
    }

    /**
     * Replaces the history of a {@linkplain #isSoleLeader sole leader} with that tree. The tree gets a new epoch, because clients
     * have seen zxids of both histories and reconnect only to a server that is not behind them. Uncommitted proposals are dropped.
     */
    public void restore(Tree given) {
        assert isSoleLeader() : "other servers have the history that is replaced";
        world.alone(this::applyCommitted);
        participation.stepDown("an operator restores a snapshot");
        hold.abandon(CloseReason.SNAPSHOT);
        given.lastZxid(history.startOfEpochAfter(given.lastZxid()));
        world.alone(() -> adopt(given));
        history.restore(given.lastZxid(), world);
    }

    public void onEpochsPersisted(long accepted, long current) {
        participation.onEpochsPersisted(accepted, current);
    }

    /**
     * Without a quorum clients may read what this server has, or may not any more. It has to end before this peer follows or leads:
     * then the tree changes.
     *
     * @return false if there is nothing that could be shown
     */
    public boolean onReadOnly(boolean begins) {
        if (begins && (history.blank() || history.isBeingRewritten() || serves() || hold.isActive())) {
            return false;
        }
        readOnly = begins;
        hold.forgetClients();
        if (!begins && options.newSessions() == SessionScope.GLOBAL) {
            locals.endAll(); // With a leader each session is known to all.
        }
        return true;
    }

    // Of clients. Only while this peer serves or holds them: otherwise they are disconnected, and nothing is answered.

    /** A client wants a new session. Answered by {@link SessionOpened}. */
    public void onOpenSession(ClientConnection connection, int timeoutMs) {
        if (hold.isActive() || !locals.admitsAnother(capacity.get(), tree.heapBytes())) {
            stream.opened(SessionOpened.elsewhere(connection, 0));
            return;
        } else if (!knowsSessions) {
            meetSessions();
        }
        long id = sessionIds.next(known -> tree.sessions().containsKey(known) || locals.contains(known));
        Attachment attachment = attachments.attach(id, connection, timeoutMs);
        if (readOnly || options.newSessions() != SessionScope.GLOBAL) {
            locals.open(id, timeoutMs, connection);
        } else {
            requests.createSession(attachment);
        }
    }

    private void meetSessions() {
        knowsSessions = true;
        sessionIds = SessionIds.from(
                        sid, time.wallMs(), newestTimeMs, tree.sessions().keySet(), random)
                .notBelow(sessionIds);
    }

    /** A client wants to go on with a session; its password was right. Answered by {@link SessionOpened}. */
    public void onResumeSession(ClientConnection connection, long id, int timeoutMs) {
        if (!hold.isActive() && locals.tryResume(id, timeoutMs, connection)) {
            attachments.attach(id, connection, timeoutMs);
        } else if (serves() && !hold.isActive()) {
            serving.resumeSession(attachments.beginResumption(id, connection, timeoutMs));
        } else if (readOnly || hold.isActive()) {
            stream.opened(SessionOpened.elsewhere(connection, id)); // It may live: only a leader knows.
        }
    }

    /** The session was heard at that (monotonic) time. */
    public void onTouched(long id, long heardMs) {
        if (hold.isActive() || serving.usesMarkers()) {
            attachments.onActive(id, heardMs);
        }
        if (!locals.tryTouch(id, heardMs)) {
            serving.touched(id, heardMs);
        }
    }

    /** Of a client, or a sync. Answered by {@link Answer}. */
    public void onWrite(WriteRequest request, ClientConnection connection) {
        if (request.type() == OpCode.SYNC) {
            onSync(request);
        } else if (request.type() == OpCode.CLOSE_SESSION && locals.contains(request.sessionId())) {
            locals.close(request, tree.lastZxid());
        } else {
            requests.write(request, connection);
        }
    }

    /** The client wants to see everything that anybody was told by now. Answered when its session may read it. */
    public void onSync(WriteRequest request) {
        requests.sync(request);
    }

    /** Transactions that were made here and are not committed. */
    public int outstanding() {
        return serving.leads() ? history.outstandingCount() : 0;
    }

    /** Digests of the tree at every 128th zxid, the last thousand of them, oldest first. */
    public List<DigestHistory.Mark> digests() {
        return check.marks();
    }

    /** Changes of znodes that were ever prepared, and of these {@link #changesRemoved} that wait no more. */
    public long changesQueued() {
        return serving.changesQueued();
    }

    public long changesRemoved() {
        return serving.changesRemoved();
    }

    /** Clients that came back to their sessions and wait for the word of the leader. */
    public int pendingRevalidations() {
        return serving.pendingRevalidations();
    }

    /** Requests that the leader has not proposed yet, because of its limits, a zxid rollover, or a leader change. */
    public int heldRequests() {
        return serving.heldRequests() + requests.unsent();
    }

    /** Syncs and session resumptions that wait for a quorum or a commit; on a learner, for the leader. */
    public int waitingSyncs() {
        return serving.waitingSyncs();
    }

    /** Sessions that only this server knows. */
    public long localSessions() {
        return locals.count();
    }

    /** Deadlines (monotonic ms) and the sessions that expire then, as far as this server decides it. */
    public SortedMap<Long, List<Long>> sessionsByDeadline() {
        return serving.sessionsByDeadline();
    }

    /** The same for some sessions, by their ids: a copy, without those that this server does not expire. */
    public Map<Long, Long> deadlinesOf(List<Long> sessionIds) {
        return serving.deadlinesOf(sessionIds);
    }

    // The end of a step.

    /** No more events come in this step. */
    public void onStepEnd() {
        if (participation.role() instanceof Leading leading) {
            leading.onStepEnd(world);
            if (leading.isTransferring()) {
                participation.continueTransfer();
                serving.afterCommits(); // If the transfer has failed, the requests that waited for it continue.
            }
        } else if (requests.isBarrierPassed()) {
            world.alone(this::applyCommitted);
            hold.onBarrierPassed(role(), serving);
        }
    }

    /** True if this step has something to apply or to publish. */
    public boolean hasNews() {
        return mayApplyNext() || stream.hasAnswers();
    }

    /** A new leader commits its whole log before it is established. Held clients must not see that until a quorum has it. */
    private boolean mayApplyNext() {
        return history.hasUnapplied() && !(hold.isActive() && role() instanceof Establishing);
    }

    /**
     * Whether the news may wait for a later step, while what this one has sent is on its way. To the replica that is one long step. Not if anything
     * is judged by the tree that it does not show yet: a role that has just begun, or a quota. Nor if much has gathered: then the writers have to be slowed down.
     */
    public boolean mayApplyLater() {
        return serves()
                && !stopping
                && !roleIsNew
                && history.unappliedBytes() < LATER_BYTES_MAX
                && !(role() instanceof Leading leading && leading.needsApplied() > tree.lastZxid());
    }

    /** Applies what was committed and links it to the stream. Behind the gate. */
    public Applied applyCommitted() {
        while (mayApplyNext()) {
            apply(history.takeUnapplied());
        }
        roleIsNew = false;
        history.snapshotBytes(snapshotBytes());
        Applied step = stream.end(tree, offersTracking());
        step.closedSessions().forEach(attachments::onSessionEnded);
        hold.confirm(role());
        serving.onApplied(tree.lastZxid());
        return step;
    }

    /**
     * In an ensemble, only markers fence a connection for good. With local sessions they do not: once a session is closed, a leader takes a late write of it for the
     * write of a local session.
     */
    private boolean offersTracking() {
        return (alone || hold.isActive() || serving.usesMarkers())
                && options.newSessions() == SessionScope.GLOBAL
                && options.writesTracked();
    }

    /** For a learner: the tree with everything that is committed. To be closed. */
    public TreeCapture captureCommitted() {
        if (history.hasUnapplied() && role() instanceof Establishing) {
            hold.abandon(CloseReason.SNAPSHOT);
        }
        world.alone(this::applyCommitted);
        return tree.capture();
    }

    /** What a snapshot of the tree would take, about. */
    public long snapshotBytes() {
        return tree.dataSize() + tree.size() * ZNODE_BYTES + tree.aclBytes();
    }

    private void apply(Proposal proposal) {
        LoggedTxn txn = proposal.txn();
        int changesBefore = stream.changeCount();
        PendingRequest pending = requests.take(txn);
        List<DeferredRead.Result> readsBefore = pending == null
                ? List.of()
                : ClientWrite.lookUpReadsBefore(pending.request().origin());
        Outcome outcome = apply.apply(txn);
        results.onApplied(txn, outcome);
        listener.applied(txn.txn());
        lastTxnTimeMs = Math.max(time.plausible(lastTxnTimeMs), txn.header().timeMs());
        newestTimeMs = Math.max(newestTimeMs, lastTxnTimeMs);
        check.onApplied(txn, tree.digest());
        publish(txn);
        if (pending != null) {
            answer(pending, txn, outcome, readsBefore);
        }
        if (txn.header().type() == OpCode.CLOSE_SESSION) {
            for (Change change : stream.changesSince(changesBefore)) {
                listener.ephemeralDeleted(txn.header().sessionId(), change.path());
            }
        }
    }

    private void publish(LoggedTxn txn) {
        long id = txn.header().sessionId();
        OpCode type = txn.header().type();
        if (type == OpCode.CREATE_SESSION) {
            serving.onSessionOpened(id);
        } else if (type == OpCode.CLOSE_SESSION) {
            stream.closed(id);
            serving.onSessionClosed(id);
        } else if (SessionMarker.isMarker(txn)) {
            attachments.onMarker(id, txn.zxid());
        }
    }

    private void answer(PendingRequest pending, LoggedTxn txn, Outcome outcome, List<DeferredRead.Result> readsBefore) {
        WriteRequest request = pending.request();
        if (pending.createsSession() && outcome.err() == ErrorCode.QUOTA_EXCEEDED.code()) {
            attachments.turnAway(pending.attachment());
            stream.closed(request.sessionId());
        } else if (pending.createsSession() && pending.attachment().isRevoked()) {
            attachments.turnAway(pending.attachment());
        } else if (pending.createsSession()) {
            int timeoutMs = outcome.err() == 0 ? tree.sessions().getOrDefault(request.sessionId(), 0) : 0;
            stream.opened(new SessionOpened(pending.attachment().connection(), request.sessionId(), timeoutMs));
        } else if (request.origin() != null) {
            // Decided first: the transaction of another connection cannot be read with this request's operations.
            boolean moved = outcome.err() == ErrorCode.SESSION_MOVED.code()
                    || pending.mayBeOfAnotherConnection(txn.txn(), attachments.lastMarker(request.sessionId()));
            if (request.type() == OpCode.CLOSE_SESSION && pending.isAttached()) {
                pending.attachment().onClosedByClient();
            }
            Outcome own = moved ? null : pending.outcome(txn.txn(), outcome);
            stream.answered(new Answer(
                    request.origin(), txn.zxid(), moved ? null : locals.toClient(request, own), readsBefore));
            if (!moved) {
                listener.carriedOut(request, own);
            }
        }
    }

    /** Returns false while this server follows a leader that does not understand Keeper's writes. */
    public boolean acceptsKeeperWrites() {
        return serving.acceptsKeeperWrites();
    }

    /** Never while this peer serves. */
    private void use(Tree newTree) {
        assert !hold.isActive() : "held clients still read the former tree";
        if (tree != null) { // The first tree comes with its record.
            results.restart(newTree.lastZxid());
        }
        tree = newTree;
        apply = new Apply(newTree, stream.changes());
        stream.restart(newTree.lastZxid());
        check.onRestored(newTree);
    }

    // Roles.

    private final class Roles implements Participation.Transitions {
        @Override
        public void transition(EnsembleRole from, EnsembleRole to) {
            onTransition(from, to);
        }

        @Override
        public void goesOn(EnsembleRole role) {
            check.became(role);
            world.goesOn(role);
            serving.onNextEpoch();
        }
    }

    private void onTransition(EnsembleRole from, EnsembleRole to) {
        if (from.serves()) {
            endServing(from, to);
        } else if (to instanceof Synchronizing || to instanceof Leading) {
            hold.onJoining(to.leadership());
        } else if (from instanceof Establishing && history.hasUnapplied()) {
            hold.abandon(CloseReason.FAILED_LEADERSHIP); // The tree is about to show transactions that may be lost.
        }
        serving = Serving.NOBODY;
        knowsSessions = false;
        check.became(to);
        if (to instanceof Leading || (to.serves() && hold.isActive())) {
            world.alone(this::applyCommitted);
        }
        serving = servingAs(to);
        roleIsNew = true;
        if (stopping) {
            serving.onStopping();
        }
        world.transition(from, to);
        if (to.serves()) {
            locals.forgive();
            results.onSynchronized(history.end());
        }
        serving.begin();
        if (to.serves()) {
            hold.onServing(to, serving);
        }
    }

    private void endServing(EnsembleRole from, EnsembleRole to) {
        boolean holds = hold.isActive() || (!stopping && hold.canFollow(from));
        if (holds || (to instanceof Looking looking && looking.appointed() != Looking.NOBODY)) {
            world.alone(this::applyCommitted); // Clients get the responses that are due, such as that to a reconfig.
        }
        if (holds) {
            hold.begin(from, tree.sessions(), locals);
        } else {
            hold.forgetClients();
        }
    }

    private Serving servingAs(EnsembleRole role) {
        if (role instanceof Leading leading) {
            Serving asLeader = new ServingAsLeader(
                    leading, newSequencer(leading), attachments, requests, tree.sessions(), world, time);
            leading.tell(asLeader);
            return asLeader;
        } else if (role instanceof InSync learner) {
            Serving asLearner = new ServingAsLearner(learner, tree.sessions(), attachments, requests, world);
            learner.tell(asLearner);
            return asLearner;
        }
        return Serving.NOBODY;
    }

    private Sequencer newSequencer(Leading leading) {
        return new Sequencer(
                tree,
                acls,
                prepareOptions,
                options,
                leading,
                alone,
                world,
                time,
                locals,
                listener,
                Math.max(lastTxnTimeMs, time.wallMs()));
    }
}
