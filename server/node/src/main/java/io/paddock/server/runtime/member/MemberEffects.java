package io.paddock.server.runtime.member;

import io.paddock.server.election.Notification;
import io.paddock.server.metrics.Metric;
import io.paddock.server.peerport.quorum.SnapshotSource;
import io.paddock.server.replica.PeerWorld;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.connection.HoldResult;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.serving.ServingPeriods;
import io.paddock.server.storage.transfer.ReceivedSnapshot;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.learner.Master;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.MissingTxnRange;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.RecordedVoters;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the effects of a replica in an ensemble. The replica does no I/O itself. Instead it requests effects, such as sending a
 * packet or appending to the log, through {@link PeerWorld}. This class passes most of them to the responsible component. Owned by the
 * replica thread.
 */
final class MemberEffects implements PeerWorld {

    private static final Logger LOG = LoggerFactory.getLogger(MemberEffects.class);

    private final ReplicaThread replicaThread;
    private final ServingPeriods periods;
    private final PeerNetwork network;
    private final CatchUpSources catchUpSources;
    private final int observerMasterPort;
    private final RoleTimes times;
    private final MemberStorage storage;
    private final RoleReports reports;
    private final WrongData wrongData;

    MemberEffects(ServerParts parts, PeerNetwork network, MemberStorage storage, RoleReports reports, RoleTimes times) {
        this.replicaThread = parts.replicaThread();
        this.periods = parts.clients().periods();
        this.network = network;
        this.catchUpSources = new CatchUpSources(
                parts.config(), parts.memory(), parts.database().catchUpLog());
        this.observerMasterPort = parts.config().ensemble().observers().masterPort();
        this.times = times;
        this.storage = storage;
        this.reports = reports;
        this.wrongData = new WrongData(parts.database().keeper(), replicaThread.counters(), parts.onFailure());
    }

    // Effects on the role.

    @Override
    public void transition(EnsembleRole from, EnsembleRole to) {
        reports.onTransition(from, to);
        storage.onTransition(from, to);
        network.onTransition(from, to);
        periods.onTransition(replicaThread.replica(), from, to, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        reports.afterTransition();
        if (!from.serves() && to.serves()) {
            runExclusive(this::showConfiguration);
        }
    }

    /**
     * Writes the ensemble configuration to {@code /zookeeper/config}. Every server does this in its own tree, without a transaction
     * (storage, section 6).
     */
    private void showConfiguration() {
        Replica replica = replicaThread.replica();
        Configuration configuration = replica.participation().configuration();
        byte[] text = configuration.currentText();
        replica.tree().showConfiguration(text, configuration.version(), System.currentTimeMillis());
        replicaThread
                .counters()
                .record(Metric.WRITE_PER_NAMESPACE, "zookeeper", "/zookeeper/config".length() + text.length);
    }

    @Override
    public void holdEnded(HoldResult result) {
        reports.onHoldEnded(result);
        periods.onHoldEnded(result);
    }

    @Override
    public void configured(Configuration members) {
        network.configure(members);
        reports.onMembersChanged();
    }

    @Override
    public void goesOn(EnsembleRole role) {
        LOG.info("Started a new epoch after zxid rollover: {}", role);
    }

    @Override
    public void suspects(Master master, boolean begins) {
        if (begins) {
            LOG.info("No heartbeat from {}; asking the voters whether they hear the leader", master);
        } else {
            LOG.info("Heartbeats from {} have resumed", master);
        }
    }

    @Override
    public void throttlesWrites(long voter, long bytesPerSecond) {
        LOG.warn(
                "Limiting writes to {} MB/s while server {} catches up, because its last attempt failed under heavy writes",
                bytesPerSecond >> 20,
                voter);
    }

    @Override
    public void rejectsVoterAhead(long voter) {
        LOG.warn(
                "Server {} is ahead of this leader, and would erase the ensemble's writes if it won an election. Stop it now."
                        + " Its data belongs to another ensemble, or its restore has printed a higher epoch",
                voter);
    }

    @Override
    public void runExclusive(Runnable change) {
        replicaThread.driver().runExclusive(change);
    }

    // Effects on the network.

    @Override
    public void dial(long to) {
        network.port().dial(to);
    }

    @Override
    public void dialObserverMaster(long to) {
        network.port().dialObserverMaster(to, observerMasterPort);
    }

    @Override
    public void notify(long to, Notification notification) {
        network.port().notify(to, notification);
    }

    @Override
    public void reconnect(long to) {
        network.port().reconnect(to);
    }

    @Override
    public void send(long connection, QuorumPacket packet) {
        times.sent(packet);
        network.port().send(connection, packet);
    }

    @Override
    public void sendSnapshot(long connection, long label) {
        times.sentSnapshot();
        network.port()
                .sendSnapshot(
                        connection,
                        label,
                        catchUpSources.tree(replicaThread.replica().captureCommitted()));
    }

    @Override
    public void sendLackOrSnapshot(long connection, MissingTxnRange missing, long label) {
        Replica replica = replicaThread.replica();
        TreeCapture capture = replica.captureCommitted();
        Consumer<Boolean> counted = fromLog -> replicaThread.post(fromLog ? times::sentDiff : times::sentSnapshot);
        SnapshotSource source = catchUpSources.logOrTree(
                connection, missing, capture, replica.tree().heapBytes(), replica.snapshotBytes(), counted);
        network.port().sendSnapshot(connection, label, source);
    }

    @Override
    public void sendLogPart(long connection, MissingTxnRange missing, long heapBytes, boolean established) {
        Replica replica = replicaThread.replica();
        SnapshotSource source = catchUpSources.logPart(
                connection, missing, heapBytes, established, replica.tree().heapBytes(), replica.snapshotBytes());
        network.port().sendSnapshot(connection, 0, source);
    }

    @Override
    public void unlink(long connection, String reason) {
        network.unlink(connection, reason);
    }

    @Override
    public void catchUp(long connection) {
        network.catchUp(connection);
    }

    // Effects on the disk.

    @Override
    public void append(Proposal proposal) {
        if (leads()) {
            reports.onProposed(proposal);
        }
        storage.append(proposal);
    }

    @Override
    public void saveDiverged(long afterZxid) {
        storage.saveDiverged(afterZxid);
    }

    @Override
    public void truncate(long zxid) {
        storage.truncate(zxid);
    }

    @Override
    public void historyShared() {
        storage.onHistoryShared();
    }

    @Override
    public void votesAlone(long sharedZxid) {
        storage.onSoleVoter(sharedZxid);
    }

    @Override
    public void hasLearner() {
        storage.onLearner();
    }

    @Override
    public void persistVoters(RecordedVoters voters) {
        storage.persistVoters(voters);
    }

    @Override
    public void persistJoin(long recoveredEpoch, long stamp) {
        storage.persistJoin(new RecoveryId(recoveredEpoch, stamp));
    }

    @Override
    public void persistEpochs(long acceptedEpoch, long currentEpoch) {
        storage.persistEpochs(acceptedEpoch, currentEpoch);
    }

    @Override
    public void saveSnapshot(long connection, long zxid) {
        if (connection == OWN_TREE) {
            storage.saveOwnTree(zxid);
        } else if (connection == NOTHING) {
            storage.save(new ReceivedSnapshot(new Tree(new Random().nextLong()), new byte[0]), zxid);
        } else {
            storage.save(network.takeSnapshot(connection), zxid);
        }
    }

    @Override
    public void foreignHistory(long leader, long epoch, long ownEpoch) {
        Configuration members = replicaThread.replica().participation().configuration();
        wrongData.foreignHistory(members.current(), leader, epoch, ownEpoch);
    }

    @Override
    public void diverged(long zxid, long expectedDigest, long digest, boolean paddockLeader) {
        wrongData.diverged(zxid, expectedDigest, digest, paddockLeader, leads());
    }

    private boolean leads() {
        return replicaThread.replica().role() instanceof Leading;
    }
}
