package io.paddock.server.replica;

import io.paddock.common.Zxid;
import io.paddock.server.election.ElectionOptions;
import io.paddock.server.election.FastElection;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.replica.connection.CloseReason;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.RecoveryMark;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.context.StepTime;
import io.paddock.server.replica.recovery.DisasterRecovery;
import io.paddock.server.replica.requests.Serving;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.LogLimit;
import io.paddock.server.space.SpaceUsage;
import io.paddock.server.tree.AclRules;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.txn.PrepareOptions;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.Synchronizing;
import io.paddock.server.zab.history.EpochMargin;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.HistoryReport;
import io.paddock.server.zab.history.InvariantViolation;
import io.paddock.server.zab.history.RecentTxns;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.OwnCapacity;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.List;
import java.util.function.Consumer;

/**
 * One server's replica. It coordinates three parts: the server's role in the ensemble ({@link Participation}), the replicated state
 * ({@link StateMachine}), and its clients' requests ({@link ClientRequests}).
 *
 * <p>An event that affects only the role goes to {@link #participation}, and a request goes to {@link #clients}. The events that this class
 * handles can commit transactions or replace the tree. {@link ReplicaDriver} delivers the events in batches called <em>steps</em>. A step
 * ends with {@link #applyCommitted} under the tree lock, or {@linkplain #mayApplyLater defers that call to a later step}.
 *
 * <p>During a leader change, the server can keep its client connections open ({@link ConnectionHold}). These <em>held</em> clients continue
 * to read the tree, so they must be disconnected before the tree is replaced or shows transactions that may be lost.
 *
 * <p>Owned by the replica thread.
 */
public final class Replica {

    /** The maximum size of the commits that may wait to be applied: about 10,000 short transactions, which take about 10 ms to apply. */
    private static final long DEFERRED_BYTES_MAX = 2 << 20;

    private final StepTime time = new StepTime();
    private final PeerWorld world;
    private final History history;
    private final OwnCapacity capacity;
    private final long uncommittedBytesMax;
    private final DisasterRecovery recovery;
    private final Participation participation;
    private final StateMachine state;
    private final ClientRequests clients;
    private final ConnectionHold hold;

    /** True if nothing has been applied since the role began. */
    private boolean roleIsNew;

    private boolean stopping;

    /** See {@link #hasEnsembleTree}. */
    private boolean ensembleTree;

    /** Creates the replica of a server in an ensemble. Each server's {@link Beginning#random} needs its own seed. */
    public Replica(
            Tree tree,
            AclRules acls,
            PrepareOptions prepareOptions,
            ReplicaOptions options,
            Self unguarded,
            FastElection election,
            PeerWorld world,
            ReplicaListener listener,
            Beginning beginning) {
        boolean standalone = world instanceof StandaloneWorld;
        this.world = world;
        this.recovery = new DisasterRecovery(unguarded, election, this::newestAppliedMs);
        Self self = unguarded.with(recovery);
        this.history = self.history();
        history.recent().onTreeLoaded(history.storedEnd(), tree.digest());
        // The current epoch stays 0 until the first synchronization is complete.
        this.ensembleTree = history.end() > 0 && history.currentEpoch() > 0;
        if (!standalone) {
            recovery.onNewTree(tree);
        }
        if (RecoveryMark.isJustRestored(tree)) {
            long ageMs = beginning.wallMs() - RecoveryMark.knownUntilMs(tree);
            history.firstEpoch(Zxid.epoch(tree.lastZxid()) + EpochMargin.forAge(ageMs));
        }
        this.capacity = self.capacity();
        this.uncommittedBytesMax = prepareOptions.space().uncommittedBytes();
        capacity.set(new Capacity(prepareOptions.space().treeBytes(), DiskLevel.NORMAL));
        history.limitOutstanding(uncommittedBytesMax);
        time.at(beginning.memberMs(), beginning.nowMs(), beginning.wallMs());
        this.participation =
                new Participation(self, election, recovery, world, new Transitions(), beginning.random(), time);
        this.state = new StateMachine(tree, beginning, new DigestCheck(world::diverged), listener);
        this.clients = new ClientRequests(
                state, acls, prepareOptions, options, self, standalone, world, listener, time, beginning.random());
        this.hold = clients.hold();
    }

    /** Creates the replica of a standalone server: an ensemble of one, which serves at once and writes to {@code log}. */
    public static Replica standalone(
            Tree tree,
            AclRules acls,
            PrepareOptions prepareOptions,
            ReplicaOptions options,
            Consumer<Proposal> log,
            ReplicaListener listener,
            Beginning beginning) {
        long sid = options.serverId();
        Ensemble singleServer = Ensemble.majority(0, List.of(new Peer(sid, List.of(), true, null)));
        History history = new History(0, 0, tree.lastZxid(), new RecentTxns(0, tree.lastZxid(), List.of()));
        Self self = new Self(sid, Configuration.fixed(singleServer), ZabOptions.alone(options.tickMs()), history);
        FastElection election = new FastElection(sid, singleServer, singleServer, "", ElectionOptions.DEFAULTS);
        PeerWorld world = new StandaloneWorld(log);
        Replica replica = new Replica(tree, acls, prepareOptions, options, self, election, world, listener, beginning);
        replica.onTick();
        replica.clients.renewSessionIds();
        return replica;
    }

    public Participation participation() {
        return participation;
    }

    public DisasterRecovery recovery() {
        return recovery;
    }

    public ClientRequests clients() {
        return clients;
    }

    public EnsembleRole role() {
        return participation.role();
    }

    public boolean serves() {
        return role().serves();
    }

    /** Whether clients may read the tree: with a quorum, or in read-only mode. */
    public boolean mayBeRead() {
        return serves() || clients.isReadOnly();
    }

    /**
     * True if the tree has the ensemble's data, which may be outdated. False for a server that has started without data or has discarded
     * its history, until that server serves.
     */
    public boolean hasEnsembleTree() {
        return ensembleTree;
    }

    /** Whether this server keeps its client connections open while it cannot forward their writes. */
    public boolean holdsClients() {
        return hold.isActive();
    }

    public boolean isStopping() {
        return stopping;
    }

    public Tree tree() {
        return state.tree();
    }

    /** Returns the latest batch of the stream of applied changes. A new client event loop starts reading there. */
    public Applied tail() {
        return state.stream().tail();
    }

    /** Returns the number of transactions that this leader has proposed and not committed; 0 in other roles. */
    public int outstanding() {
        return clients.sequencer() == null ? 0 : history.outstandingCount();
    }

    public SpaceUsage space() {
        return new SpaceUsage(
                tree().heapBytes(),
                capacity.get(),
                role().capacity(),
                capacity.log().hasSlack());
    }

    /** Returns the approximate size of a snapshot of the tree. */
    public long snapshotBytes() {
        return state.snapshotBytes();
    }

    /** Returns the tree's digests at the latest multiples of 128 zxids, oldest first. */
    public List<DigestHistory.Mark> digests() {
        return state.check().marks();
    }

    public ReplicaStatus status() {
        Tree tree = tree();
        Serving serving = clients.serving();
        return new ReplicaStatus(
                role() instanceof Leading leading
                        ? Math.max(tree.lastZxid(), Zxid.of(leading.epoch(), 0))
                        : tree.lastZxid(),
                tree.size() + 1L,
                tree.ephemeralCount(),
                tree.dataSize(),
                tree.sessions().size(),
                clients.locals().count(),
                serving.heldRequests() + clients.pending().unsent(),
                serving.waitingSyncs(),
                serving.pendingRevalidations(),
                state.check().counts());
    }

    // Time and other servers.

    /** Sets the monotonic time and the wall clock for the events that follow. */
    public void at(long nowMs, long wallMs) {
        at(nowMs, nowMs, wallMs);
    }

    /**
     * Sets the wall clock and two separate monotonic clocks: one for timeouts between servers, and one for the expiry of sessions and
     * znodes.
     */
    public void at(long memberMs, long sessionMs, long wallMs) {
        time.at(memberMs, sessionMs, wallMs);
    }

    /** Call several times per {@code tickTime}. */
    public void onTick() {
        participation.onTick();
        clients.serving().afterCommits();
        clients.serving().onTick();
        if (!history.hasUnapplied()) {
            hold.confirm(role(), state.tree().sessions());
        }
        hold.onTick(role(), participation::releasesClients, () -> tree().sessions());
        if (!stopping && mayBeRead()) { // Otherwise no client can send a heartbeat.
            clients.locals().onTick();
        }
    }

    /**
     * Call after a tick. Returns for how many ms further ticks would have no effect if no event arrives. The result is 0 or less unless this
     * server is serving and has no work. Each component that acts in {@link #onTick} must limit the result.
     *
     * <p>A standalone server never skips its ticks. They are rare anyway, and other threads run its steps while the replica thread sleeps.
     */
    long idleMs() {
        boolean hasWork = stopping
                || !history.atRest()
                || history.hasUnapplied()
                || hold.mayBeCutOff(role())
                || clients.pending().unsent() > 0;
        if (hasWork || world instanceof StandaloneWorld) {
            return 0;
        }
        return Math.min(
                participation.idleMs(),
                Math.min(clients.serving().idleMs(), clients.locals().idleMs()));
    }

    /** Called before the first event after a sleep. Records what the skipped ticks would have observed until that time. */
    void onIdleUntil(long memberMs) {
        participation.onIdleUntil(memberMs);
    }

    /** Handles a packet from another server. A SNAP packet is delivered only after the snapshot that follows it has been received. */
    public void onPacket(long connectionId, QuorumPacket packet) {
        if (hold.isActive() && role() instanceof Synchronizing && replacesTree(packet)) {
            hold.abandon(CloseReason.SNAPSHOT);
        }
        participation.onPacket(connectionId, packet);
        clients.serving().afterCommits();
    }

    /**
     * True if the packet requires disconnecting the held clients. That includes a LOG_PART from a leader that is not established yet,
     * because the tree will then show transactions that may be lost.
     */
    private boolean replacesTree(QuorumPacket packet) {
        return packet.type() == PacketType.SNAP
                || (packet.type() == PacketType.LOG_PART && packet.zxid() == 0)
                || (packet.type() == PacketType.TRUNC && packet.zxid() < tree().lastZxid());
    }

    // The disk.

    /** Sets the free-space level of this server's own disk. The level takes effect with the next tick. */
    public void onDiskLevel(DiskLevel level) {
        capacity.set(
                new Capacity(capacity.get().treeBytes(), level, capacity.get().windowBytes()));
    }

    /** Sets the limit on the log's growth. As a leader, this server proposes only transactions that fit within the limit. */
    public void limitLog(LogLimit limit) {
        capacity.limitLog(limit);
    }

    /**
     * Sets the limit on the size of uncommitted transactions. A leader enforces this limit or the limit from its memory budget, whichever
     * is lower. A follower reports the limit to its leader with the next tick.
     */
    public void limitUncommitted(long bytes) {
        history.limitOutstanding(Math.min(bytes, uncommittedBytesMax));
        capacity.setWindow(bytes);
    }

    /** Called when the log is on disk up to and including this zxid. */
    public void onLogSynced(long zxid) {
        participation.onLogSynced(zxid);
        clients.serving().afterCommits();
    }

    /**
     * Called when the log has been truncated to this zxid.
     *
     * @param reloaded the tree at that zxid, or null if the current tree shows no later transaction
     */
    public void onTruncated(long zxid, Tree reloaded) {
        if (reloaded != null) {
            requireNoHeldClients();
            state.replaceTree(reloaded);
        }
        participation.onTruncated(zxid);
    }

    /** Called when the log does not contain the zxid to truncate to. The log is unchanged. */
    public void onTruncateRefused() {
        ensembleTree = false;
        hold.abandon(CloseReason.SNAPSHOT);
        participation.onTruncateRefused();
    }

    /**
     * Frees the tree's heap to make space for the tree that is being loaded from disk. No role begins until the load finishes, and
     * operators see an empty, read-only tree meanwhile.
     */
    public void releaseTree() {
        require(!history.atRest() && !mayBeRead(), "the tree is released while it is in use");
        requireNoHeldClients();
        ensembleTree = false;
        world.runExclusive(state::releaseTree);
    }

    /** Called when the snapshot that this server received is on disk. */
    public void onSnapshotSaved(long zxid, Tree received) {
        requireNoHeldClients();
        if (recovery.isSuperseded()) {
            clients.locals().endAll();
        }
        recovery.onNewTree(received);
        state.adoptTree(received);
        history.recent().onTreeLoaded(zxid, received.digest());
        if (role().leadership() == null) {
            // A snapshot from ZooKeeper may already show later transactions.
            state.results().distrustUntilSynchronized();
        }
        participation.onSnapshotSaved(zxid);
    }

    private void requireNoHeldClients() {
        require(!hold.isActive(), "the tree is replaced while held clients read it");
    }

    private void require(boolean invariant, String violation) {
        if (!invariant) {
            throw new InvariantViolation(violation, role() + ", " + history);
        }
    }

    // Commands.

    /**
     * Replaces the history of a {@linkplain Participation#isSoleLeader sole leader} with this tree, and drops uncommitted
     * proposals. The tree gets a new epoch, because clients have seen zxids of both histories and reconnect only to a
     * server that is not behind them.
     */
    public void restore(Tree snapshot) {
        require(participation.isSoleLeader(), "a restore replaces a history that other servers have");
        applyNow();
        participation.stepDown("an operator restores a snapshot");
        hold.abandon(CloseReason.SNAPSHOT);
        prepareRestore(snapshot);
        recovery.onRestoredTree(snapshot, world);
        world.runExclusive(() -> state.adoptTree(snapshot));
        history.restore(snapshot.lastZxid(), world);
    }

    /**
     * Gives an operator's snapshot a zxid that is higher than any zxid of this server and of the server that took the snapshot. The
     * snapshot's sessions remain open, as in ZooKeeper. The exception is a session that this server has already seen closed or expired,
     * because another client may have acquired its locks since.
     */
    public void prepareRestore(Tree snapshot) {
        if (tree().lastZxid() >= snapshot.lastZxid()) {
            snapshot.endSessions(id -> !tree().sessions().containsKey(id));
        }
        long own = Math.max(history.acceptedEpoch(), Zxid.epoch(history.end()));
        long ageMs = snapshot.newestTimeMs() == 0 ? 0 : time.wallMs() - snapshot.newestTimeMs();
        long epoch = Math.max(EpochMargin.above(own, 0), EpochMargin.above(Zxid.epoch(snapshot.lastZxid()), ageMs));
        snapshot.lastZxid(Zxid.of(epoch, 0));
        recovery.prepareRestore(snapshot, epoch, time.wallMs());
    }

    private long newestAppliedMs() {
        return state.newestTimeMs();
    }

    public HistoryReport historyReport() {
        return recovery.historyReport();
    }

    /**
     * Enters or leaves read-only mode. The server must leave the mode before it follows or leads, because the tree then changes.
     *
     * @return false if the server cannot enter the mode: it has no data, it is serving, or it has held clients
     */
    public boolean onReadOnly(boolean begins) {
        if (begins && (history.blank() || history.isBeingRewritten() || serves() || hold.isActive())) {
            return false;
        }
        clients.setReadOnly(begins);
        return true;
    }

    /** Closes the client connections that this server is keeping open during a leader change, if there are any. */
    public void closeHeldClients(CloseReason reason) {
        hold.abandon(reason);
    }

    /** Called when shutdown begins. The replica finishes the writes in flight, but expires no session and ignores its learners' requests. */
    public void onStopping() {
        stopping = true;
        clients.serving().onStopping();
    }

    /** Returns an image of the tree with every commit applied. The caller closes it. */
    public TreeCapture captureCommitted() {
        if (history.hasUnapplied() && role() instanceof Establishing) {
            hold.abandon(CloseReason.SNAPSHOT);
        }
        applyNow();
        return tree().capture();
    }

    /** Returns an image of the tree for the snapshot of a stop, or null if the tree may show transactions that no quorum has committed. */
    public TreeCapture captureServed() {
        boolean isServed = serves() || history.hasServed(tree().lastZxid());
        return isServed && !history.isBeingRewritten() && !history.skipsLog() && !history.blank()
                ? tree().capture()
                : null;
    }

    // The end of a step.

    /** Called after the last event of a step. */
    public void onStepEnd() {
        if (role() instanceof Leading leading) {
            leading.onStepEnd(world);
            if (leading.isTransferring()) {
                participation.continueTransfer();
                // If the transfer has failed, the requests that waited for it continue.
                clients.serving().afterCommits();
            }
        } else if (clients.pending().isBarrierPassed()) {
            applyNow();
            hold.onBarrierPassed(role(), clients.serving());
        }
    }

    /** Whether this step has something to apply or to publish. */
    public boolean hasNews() {
        return mayApplyNext() || state.stream().hasAnswers();
    }

    /** A new leader commits its whole log before it is established. Held clients must not see those commits until a quorum has them. */
    private boolean mayApplyNext() {
        return history.hasUnapplied() && !(hold.isActive() && role() instanceof Establishing);
    }

    /**
     * True if {@link #applyCommitted} may be deferred to a later step. Returns false if a decision needs the current tree, for example in a
     * new role or after a quota change. Also returns false if many commits are waiting, because the writers must then slow down.
     */
    boolean mayApplyLater() {
        return serves()
                && !stopping
                && !roleIsNew
                && history.unappliedBytes() < DEFERRED_BYTES_MAX
                && !(role() instanceof Leading leading && leading.needsApplied() > tree().lastZxid());
    }

    /** Applies the commits, and appends them to the stream as one batch. The caller holds the tree lock. */
    public Applied applyCommitted() {
        while (mayApplyNext()) {
            clients.applyAndRespond(history.takeUnapplied().txn());
        }
        roleIsNew = false;
        history.snapshotBytes(state.snapshotBytes());
        return clients.publish(role());
    }

    /** Applies the commits in the middle of a step. */
    private void applyNow() {
        world.runExclusive(this::applyCommitted);
    }

    private final class Transitions implements RoleMachine.Listener {

        @Override
        public void transition(EnsembleRole from, EnsembleRole to) {
            if (from.serves()) {
                history.onServed();
                endServing(from, to);
            } else if (to instanceof Synchronizing || to instanceof Leading) {
                hold.onJoining(to.leadership());
            } else if (from instanceof Establishing && history.hasUnapplied()) {
                // The tree is about to show transactions that may be lost.
                hold.abandon(CloseReason.FAILED_LEADERSHIP);
            }
            clients.endRole();
            state.check().became(to);
            if (to instanceof Leading || (to.serves() && hold.isActive())) {
                applyNow();
            }
            clients.beginRole(to, participation::logDelayMs);
            roleIsNew = true;
            if (stopping) {
                clients.serving().onStopping();
            }
            world.transition(from, to);
            if (to.serves()) {
                ensembleTree = true;
                clients.locals().onServing();
                state.results().onSynchronized(history.end());
                clients.serving().begin();
                hold.onServing(to, clients.serving());
            }
        }

        private void endServing(EnsembleRole from, EnsembleRole to) {
            boolean holds = hold.isActive() || (!stopping && hold.canFollow(from));
            if (holds || (to instanceof Looking looking && looking.appointed() != Looking.NOBODY)) {
                applyNow(); // Clients get their outstanding responses, such as the response to a reconfig.
            }
            if (holds) {
                hold.begin(from, tree().sessions(), clients.locals());
            } else {
                hold.forgetClients();
            }
        }

        @Override
        public void goesOn(EnsembleRole role) {
            state.check().became(role);
            world.goesOn(role);
            clients.serving().onNextEpoch();
        }
    }
}
