package io.paddock.server.runtime.member;

import io.paddock.common.Zxid;
import io.paddock.server.admin.EnsembleView;
import io.paddock.server.admin.LearnerView;
import io.paddock.server.admin.Mode;
import io.paddock.server.config.EnsembleConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.election.FastElection;
import io.paddock.server.election.Notification;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.peerport.PeerPort;
import io.paddock.server.replica.PeerWorld;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.connection.HoldResult;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.runtime.clients.ClientService;
import io.paddock.server.runtime.history.HistoryChanges;
import io.paddock.server.runtime.history.HistoryKeeper;
import io.paddock.server.runtime.history.LearnerSpace;
import io.paddock.server.runtime.settings.CoreSettings;
import io.paddock.server.runtime.settings.ServerTls;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.storage.snapshot.SnapshotSchedule;
import io.paddock.server.storage.transfer.ReceivedSnapshot;
import io.paddock.server.storage.transfer.SnapshotIntake;
import io.paddock.server.storage.transfer.SnapshotSpool;
import io.paddock.server.tree.AclRules;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Following;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.Observing;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.Lack;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This server's part in an ensemble: carries out what its {@link Replica} asks of the network and of the disk, and tells it
 * what the disk has done; {@link LinkEvents} tells it what comes by the network.
 *
 * <p>Owned by the replica thread, which drives the peer port.
 */
final class Membership implements RunMode, PeerWorld {

    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

    private final EnsembleConfig config;
    private final long sid;
    private final RoleQuestions questions;
    private final ReplicaThread replicaThread;
    private final HistoryKeeper history;
    private final LearnerSpace diskSpace;
    private final CatchUpSources catchUps;
    private final HistoryChanges changes;
    private final SnapshotSchedule snapshots;
    private final ClientService clients;
    private final Counters counters;
    private final WrongData wrongData;
    private final LinkEvents events;
    private final PeerPort port;
    private final RoleGauges gauges;
    private final RoleTimes times;
    private final RoleLog roleLog;
    private final HoldReports holdReports;
    private final ReadyLines readyLines;
    private final MemberMemory memory;
    private final OwnClientPorts clientPorts;
    private final ServerTls tls;
    private final Replica replica;
    private final Self self;
    private final SoleMemberRestoration restoreTarget;
    private final Restoration restoration;
    private final WaitingRoom waitingRoom;
    private final MemoryBudget budget;

    /** Not null if held connections were resumed in this step. */
    private HoldResult resumed;
    /** Whether it has joined a quorum in this step, and nobody was told yet. */
    private boolean joined;
    /** Whether this server has rehearsed to lead, or leads. */
    private boolean rehearsed;

    /** As of the last change of role. Read by the thread that receives a snapshot. */
    private volatile long treeBytes;

    private Runnable onRoleChanged = () -> {};
    private volatile Mode mode = Mode.NOT_SERVING;

    Membership(
            ServerParts parts, RecoveredState recovered, AclRules acls, ReplicaListener listener, Beginning beginning)
            throws IOException {
        ServerConfig configuration = parts.config();
        this.readyLines = new ReadyLines(configuration);
        this.config = configuration.ensemble();
        this.memory = new MemberMemory(config);
        this.restoreTarget = new SoleMemberRestoration(parts, memory::current);
        this.restoration = new Restoration(parts, restoreTarget);
        this.tls = parts.tls();
        this.sid = configuration.serverId();
        this.replicaThread = parts.replicaThread();
        this.history = parts.database().keeper();
        this.diskSpace = parts.database().newLearnerSpace();
        this.budget = parts.memory();
        this.waitingRoom = new WaitingRoom(budget);
        this.catchUps = new CatchUpSources(configuration, budget, history);
        this.changes = parts.database().changes();
        this.snapshots = parts.database().snapshotSchedule();
        this.clients = parts.clients();
        this.clientPorts = new OwnClientPorts(clients.listeners(), config.files());
        this.counters = replicaThread.counters();
        this.holdReports = new HoldReports(clients, counters);
        clients.onClosingAll(holdReports::onClosingAll);
        this.wrongData = new WrongData(history, counters, parts.onFailure());
        this.questions =
                new RoleQuestions(sid, memory::current, config.observers().hasMasters(), replicaThread);
        this.self = MemberParts.self(configuration, budget, recovered, history.loadEpochs(recovered.lastZxid()));
        this.times = new RoleTimes(counters, System.nanoTime());
        this.events = new LinkEvents(replicaThread, times, this::replica, this::admits);
        List<String> quarantineFolders = parts.database().quarantineFolders();
        // It has threads: behind what can fail.
        this.port = new PeerPort(
                MemberParts.port(configuration, budget, memory::hosts),
                parts.peerLoop(),
                events,
                parts.tls().servers(),
                parts.machine().memberWires());
        port.limitObserverSyncs(
                config.observers().snapSyncsMax(), config.observers().diffSyncsMax());
        this.gauges = new RoleGauges(parts.metrics(), sid, memory::current, questions::followership, questions::behind);
        FastElection election = MemberParts.election(configuration, self.oracle());
        this.roleLog = new RoleLog(sid, election, quarantineFolders, System.nanoTime());
        this.replica = new Replica(
                recovered.tree(),
                acls,
                CoreSettings.prepare(configuration, budget),
                CoreSettings.replica(configuration),
                self,
                election,
                this,
                listener,
                beginning);
    }

    @Override
    public Replica replica() {
        return replica;
    }

    @Override
    public Restoration restoration() {
        return restoration;
    }

    @Override
    public Mode mode() {
        return mode;
    }

    @Override
    public String whyNotServing() {
        return roleLog.reason();
    }

    @Override
    public EnsembleView view() {
        return questions.view();
    }

    @Override
    public Ensemble members() {
        return memory.current();
    }

    @Override
    public String proposalSizes() {
        return gauges.proposalSizes();
    }

    @Override
    public void resetProposalSizes() {
        replicaThread.post(gauges::resetProposals);
    }

    @Override
    public Map<Long, InetSocketAddress> learners() {
        return port.learners();
    }

    @Override
    public List<LearnerView> learnerConnections() {
        return questions.learners(port);
    }

    @Override
    public void resetObserverConnections() {
        replicaThread.post(port::resetObserverTraffic);
    }

    @Override
    public void endLearner(long learner) {
        port.endLearner(learner, "closed by an operator");
    }

    @Override
    public boolean tryObserveThrough(long master) {
        return questions.tryObserveThrough(master);
    }

    @Override
    public long electionMs() {
        return times.electionMs();
    }

    @Override
    public void onRoleChanged(Runnable action) {
        onRoleChanged = action;
    }

    /** Binds the election port. */
    @Override
    public void enter() throws IOException {
        replicaThread.afterStep(this::afterStep);
        replicaThread.prepare();
        SnapshotIntake inHeap = diskSpace.limit(history.intake(), false);
        SnapshotIntake onDisk = diskSpace.limit(history.spoolingIntake(), true);
        port.receiveBy((stream, hashSeed, zxid, recordBytesMax) ->
                (spoolsSnapshot() ? onDisk : inHeap).read(stream, hashSeed, zxid, recordBytesMax));
        port.start();
        LOG.info(
                "Member {} of the ensemble {}, last zxid {}: looking for a leader",
                sid,
                config.ensemble().peers().stream().map(Peer::sid).toList(),
                Zxid.toHex(replica.tree().lastZxid()));
    }

    @Override
    public void onListening(int clientPort, long startMs) {
        LOG.info("Clients will be served on port {} once a leader is elected", clientPort);
    }

    @Override
    public void leave() {
        port.leave();
    }

    @Override
    public void stop() {
        port.close();
    }

    private void afterStep() {
        port.flush();
        self.history().allowWaiting(waitingRoom.bytesBeside(replica.tree(), clients.clientStateBytes()));
        if (!replica.serves()) {
            roleLog.look(replica.role(), System.nanoTime());
        }
        clients.periods().afterStep(replica, nowMs());
        if (clients.periods().isReadOnly() && mode != Mode.READ_ONLY) {
            LOG.warn("No quorum: entering read-only mode. Read-only clients may see stale data");
            mode = Mode.READ_ONLY;
            onRoleChanged.run();
        }
        if (resumed != null) {
            holdReports.logResumed(resumed);
            resumed = null;
        }
        if (joined) {
            joined = false;
            mode = modeOf(replica.role());
            rehearse(replica.role());
            if (mode == Mode.LEADER) {
                snapshots.onLeading();
            }
            readyLines.member(mode, times.electionMs());
            restoreTarget.onJoined();
            onRoleChanged.run();
        }
        if (replica.serves()) {
            snapshots.onAgreed();
        }
    }

    /** Without disk space for a spool, the heap takes a second tree as long as one of the same size would fit. Any thread. */
    private boolean spoolsSnapshot() {
        return treeBytes > (diskSpace.spoolFits() ? 1 : 2) * budget.secondTreeBytes();
    }

    private boolean admits(long link, QuorumPacket transaction) {
        if (self.history().skipsLog() || diskSpace.tryAccept(transaction.data().length)) {
            return true;
        }
        if (!replica.serves()) {
            self.history().requestSnapshot();
        }
        unlink(link, LearnerSpace.REASON);
        replica.participation().onUnlinked(link, LearnerSpace.REASON);
        return false;
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    // What the replica asks for. Replica thread.

    @Override
    public void dial(long to) {
        port.dial(to);
    }

    @Override
    public void dialObserverMaster(long to) {
        port.dialObserverMaster(to, config.observers().masterPort());
    }

    @Override
    public void send(long link, QuorumPacket packet) {
        times.sent(packet);
        port.send(link, packet);
    }

    @Override
    public void sendSnapshot(long link, long label) {
        times.sentSnapshot();
        port.sendSnapshot(link, label, catchUps.tree(replica.captureCommitted()));
    }

    @Override
    public void sendLackOrSnapshot(long link, Lack lack, long label) {
        TreeCapture capture = replica.captureCommitted();
        Consumer<Boolean> counted = fromLog -> replicaThread.post(fromLog ? times::sentDiff : times::sentSnapshot);
        port.sendSnapshot(
                link,
                label,
                catchUps.logOrTree(lack, capture, replica.tree().heapBytes(), replica.snapshotBytes(), counted));
    }

    @Override
    public void unlink(long link, String why) {
        events.discard(link);
        port.unlink(link, why);
    }

    @Override
    public void catchUp(long link) {
        port.catchUp(() -> events.tell(() -> replica.participation().onCaughtUp(link)));
    }

    @Override
    public void configured(Configuration members) {
        Peer before = memory.current().peer(sid);
        memory.remember(members);
        clientPorts.onLine(before, members.current().peer(sid), port::lookUp);
        tls.onMembersChanged(memory.current(), memory.proposed());
        port.configure(memory.current(), memory.proposed());
        onRoleChanged.run();
    }

    @Override
    public void append(Proposal proposal) {
        if (replica.role() instanceof Leading) {
            gauges.proposed(proposal.payload().length);
            times.proposed();
        }
        diskSpace.onAppended(proposal.bytes());
        replicaThread.driver().append(proposal.toBeSent()); // The disk may keep it long after it was carried out.
    }

    @Override
    public void truncate(long zxid) {
        LOG.info(
                "Truncating the transaction log after zxid {}: later transactions were never committed",
                Zxid.toHex(zxid));
        boolean reload = replica.tree().lastZxid() > zxid;
        replicaThread.driver().flushAppends();
        changes.begin();
        if (reload && treeBytes > budget.secondTreeBytes()) {
            replica.releaseTree();
        }
        history.truncate(
                zxid,
                reload,
                answer -> replicaThread.post(() -> {
                    changes.end();
                    if (answer.done()) {
                        replica.onTruncated(zxid, answer.tree());
                    } else {
                        replica.onTruncateRefused();
                    }
                }));
    }

    @Override
    public void persistEpochs(long acceptedEpoch, long currentEpoch) {
        replicaThread.driver().flushAppends();
        history.persistEpochs(
                acceptedEpoch,
                currentEpoch,
                () -> replicaThread.post(() -> replica.participation().onEpochsPersisted(acceptedEpoch, currentEpoch)));
    }

    @Override
    public void saveSnapshot(long link, long zxid) {
        if (link == OWN_TREE) {
            save(
                    replica.tree(),
                    ReceivedSnapshot.NO_DRAFT,
                    zxid,
                    () -> replica.participation().onSnapshotSaved(zxid));
            return;
        }
        ReceivedSnapshot received = link == EnsembleEffects.NOTHING
                ? new ReceivedSnapshot(new Tree(new Random().nextLong()), new byte[0])
                : events.takeReceived(link);
        if (received.spool() != null) {
            waitingRoom.onTreeReceived(replica.tree().heapBytes()); // The best guess before it is read.
            saveSpooled(received.spool(), zxid);
        } else {
            waitingRoom.onTreeReceived(received.tree().heapBytes());
            save(received.tree(), received.draft(), zxid, () -> onSaved(zxid, received.tree()));
        }
    }

    private void onSaved(long zxid, Tree received) {
        waitingRoom.onTreeSaved();
        replica.onSnapshotSaved(zxid, received);
    }

    /** There is no way back to the tree: if the new one cannot be made the process ends, and the next start finds the old files. */
    private void saveSpooled(SnapshotSpool spool, long zxid) {
        LOG.info(
                "Releasing this server's data tree ({} MB of heap) before loading the leader's snapshot",
                replica.tree().heapBytes() >> 20);
        replicaThread.driver().flushAppends();
        changes.begin();
        replica.releaseTree();
        history.replace(
                spool,
                () -> replicaThread.post(replica.participation()::onDiskMoved),
                zxid,
                tree -> replicaThread.post(() -> {
                    changes.end();
                    onSaved(zxid, tree);
                }));
    }

    private void save(Tree tree, Supplier<Path> draft, long zxid, Runnable saved) {
        replicaThread.driver().flushAppends();
        changes.begin();
        history.replace(
                tree,
                draft,
                () -> replicaThread.post(replica.participation()::onDiskMoved),
                zxid,
                () -> replicaThread.post(() -> {
                    changes.end();
                    saved.run();
                }));
    }

    @Override
    public void notify(long to, Notification notification) {
        port.notify(to, notification);
    }

    @Override
    public void transition(EnsembleRole from, EnsembleRole to) {
        // A server that joins reports its mode only after the step, when it accepts sessions.
        Mode shown = from.serves() ? modeOf(to) : Mode.NOT_SERVING;
        if (mode != Mode.READ_ONLY) {
            mode = shown;
        }
        treeBytes = replica.tree().heapBytes();
        if (to instanceof Discovering) {
            diskSpace.onConnected();
        }
        gauges.became(to);
        times.became(from, to, System.nanoTime());
        roleLog.became(from, to, System.nanoTime());
        port.listen(to instanceof Establishing || to instanceof Leading);
        if (to instanceof Following && config.observers().hasMasters()) {
            port.listenForObservers(config.observers().masterPort());
        } else if (from instanceof Following && to instanceof Looking) {
            port.prepareToListen();
        }
        clients.periods().onTransition(replica, from, to, nowMs());
        if (mode == Mode.READ_ONLY && !clients.periods().isReadOnly()) {
            mode = shown;
            onRoleChanged.run();
        }
        if (from.serves() && !to.serves()) {
            joined = false;
            snapshots.onAgreementLost();
            onRoleChanged.run();
        } else if (!from.serves() && to.serves()) {
            joined = true;
            replicaThread.driver().runExclusive(this::showConfiguration);
        }
    }

    @Override
    public void holdEnded(HoldResult result) {
        holdReports.onEnded(result);
        if (result.closeReason() == null) {
            resumed = result;
        }
        clients.periods().onHoldEnded(result);
    }

    @Override
    public void throttlesWrites(long voter, long bytesPerSecond) {
        LOG.warn(
                "Limiting writes to {} MB/s while server {} catches up, because its last attempt failed under heavy writes",
                bytesPerSecond >> 20,
                voter);
    }

    @Override
    public void goesOn(EnsembleRole role) {
        LOG.info("Started a new epoch after zxid rollover: {}", role);
    }

    /** A follower has time for it now, and none when it takes over. */
    private void rehearse(EnsembleRole serving) {
        if (!rehearsed && serving instanceof Following) {
            RoleRehearsal.begin();
        }
        rehearsed = true;
    }

    /** Every member writes the configuration that it has into its own tree, without a transaction (storage, section 6). */
    private void showConfiguration() {
        Tree tree = replica.tree();
        Configuration shown = replica.participation().configuration();
        byte[] text = shown.currentText();
        tree.showConfiguration(text, shown.version(), System.currentTimeMillis());
        counters.record(Metric.WRITE_PER_NAMESPACE, "zookeeper", "/zookeeper/config".length() + text.length);
    }

    private static Mode modeOf(EnsembleRole role) {
        if (!role.serves()) {
            return Mode.NOT_SERVING;
        } else if (role instanceof Leading) {
            return Mode.LEADER;
        }
        return role instanceof Observing ? Mode.OBSERVER : Mode.FOLLOWER;
    }

    @Override
    public void runExclusive(Runnable change) {
        replicaThread.driver().runExclusive(change);
    }

    @Override
    public void foreignHistory(long leader, long epoch, long ownEpoch) {
        wrongData.foreignHistory(leader, epoch, ownEpoch);
    }

    @Override
    public void diverged(long zxid, long expectedDigest, long digest, boolean ofOurs) {
        wrongData.diverged(zxid, expectedDigest, digest, ofOurs, replica.role() instanceof Leading);
    }
}
