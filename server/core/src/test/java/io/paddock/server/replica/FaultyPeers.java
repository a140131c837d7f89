package io.paddock.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Zxid;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.election.Candidacy;
import io.paddock.server.election.ElectionOptions;
import io.paddock.server.election.FastElection;
import io.paddock.server.election.Notification;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Oracle;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.PrepareOptions;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.Zab;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.RecentTxns;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.ObserverOptions;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.ActivationPacket;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.Leadership;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * One real replica among leaders and learners that keep to the protocol just enough to reach every role, and otherwise send random packets. Its
 * slow disk checks each write independently of the server's own invariants. Owned by the test's thread.
 */
final class FaultyPeers implements PeerWorld {

    private static final long NO_LINK = -9;
    private static final List<PacketType> TYPES = List.of(PacketType.values());

    private final Random random;
    private final Set<String> reached;
    private final Self self;
    private final History history;
    private final FastElection election;
    private final Replica replica;
    private final ArrayDeque<Runnable> disk = new ArrayDeque<>();
    private final TreeSet<Long> log = new TreeSet<>();
    private long acceptedEpoch;
    private long currentEpoch;

    /** The newest transaction that clients could read. */
    private long served;

    private long nowMs;
    private long links;
    private long link = NO_LINK;
    private long dialled;

    /** The epoch of the conversation on the link. */
    private long epoch;

    /** {@code reached} collects the roles and disk operations that occur. */
    FaultyPeers(long seed, Set<String> reached) {
        this.random = new Random(seed);
        this.reached = reached;
        history = random.nextInt(5) == 0 ? new History(0, 0, -1, new RecentTxns(500, -1, List.of())) : Zab.history(3);
        acceptedEpoch = history.acceptedEpoch();
        currentEpoch = history.currentEpoch();
        log.addAll(List.of(history.end() - 1, history.end()));
        List<Peer> peers = new ArrayList<>();
        for (long sid = 1; sid <= 3; sid++) {
            peers.add(new Peer(sid, List.of(new Peer.Address("h", 1, 2)), sid > 1 || random.nextInt(3) > 0, null));
        }
        Ensemble ensemble = Ensemble.majority(0, peers);
        ZabOptions shortEpochs = new ZabOptions(200, 2_000, 1_000, 1_000, 500, 3, false, true, true, true, true, false);
        self = new Self(1, Configuration.fixed(ensemble), shortEpochs, history)
                .with(new ObserverOptions(random.nextInt(2), random.nextBoolean(), 1, 1), Oracle.NONE);
        election = new FastElection(1, ensemble, ensemble, "", ElectionOptions.DEFAULTS);
        replica = new Replica(
                treeAt(history.end()),
                new AccessRules(AuthOptions.DEFAULT),
                PrepareOptions.DEFAULT,
                ReplicaBench.OPTIONS,
                self,
                election,
                this,
                ReplicaListener.NONE,
                Beginning.at(0, 0));
    }

    /** Plays one role from the election to the loss of the connection. */
    void playRole() {
        boolean leads = self.voter() && !history.blank() && random.nextInt(4) == 0;
        Candidacy.Kind kind = self.voter() ? Candidacy.Kind.VOTER : Candidacy.Kind.OBSERVER;
        election.appoint(leads ? 1 : 3, new Candidacy(kind, history.end(), currentEpoch), (voter, report) -> {});
        replica.onTick();
        if (leads) {
            playLearner();
            playLearner();
        } else {
            playLeader();
        }
        replica.participation().onUnlinked(link, "closed");
        for (int i = 0; i < 100 && !(replica.role() instanceof Looking && disk.isEmpty()); i++) {
            finishWrites();
            nowMs += 300;
            replica.at(nowMs, nowMs);
            replica.onTick();
        }
        assertThat(replica.role()).isInstanceOf(Looking.class);
        assertThat(history.atRest()).isTrue();
    }

    private void playLeader() {
        link = ++links;
        replica.participation().onLinked(link, dialled);
        epoch = acceptedEpoch + random.nextInt(2);
        receive(PacketType.LEADER_INFO, Zxid.of(epoch, 0));
        finishWrites();
        if (random.nextInt(4) == 0) {
            receive(PacketType.LOG_PART, random.nextInt(2));
            receive(PacketType.PROPOSAL, nextZxid());
            receive(PacketType.LOG_PART_END, 0);
            finishWrites();
        }
        switch (random.nextInt(4)) {
            case 0 -> receive(PacketType.TRUNC, history.end() - random.nextInt(3));
            case 1 -> receive(PacketType.SNAP, random.nextBoolean() ? Zxid.of(epoch, 0) : anyZxid());
            default -> receive(history.blank() ? PacketType.SNAP : PacketType.DIFF, Zxid.of(epoch, 0));
        }
        broadcast();
        receive(PacketType.NEW_LEADER, Zxid.of(epoch, 0));
        finishWrites();
        receive(PacketType.UP_TO_DATE, -1);
        broadcast();
        while (random.nextBoolean()) {
            epoch += random.nextInt(3);
            if (dialled == 3 || random.nextBoolean()) {
                receive(PacketType.LEADER_INFO, Zxid.of(epoch, 0));
                finishWrites();
            }
            receive(PacketType.NEW_LEADER, Zxid.of(epoch, 0));
            if (dialled == 3) {
                receive(PacketType.UP_TO_DATE, -1);
            }
            broadcast();
        }
        receive(PacketType.PROPOSAL, nextZxid());
    }

    private void broadcast() {
        while (random.nextBoolean()) {
            long zxid = nextZxid();
            receive(self.voter() ? PacketType.PROPOSAL : PacketType.INFORM, zxid);
            if (self.voter()) {
                receive(PacketType.COMMIT, zxid);
            }
        }
    }

    private void playLearner() {
        link = ++links;
        replica.participation().onLinked(link, EnsembleRole.INBOUND);
        receive(PacketType.FOLLOWER_INFO, Zxid.of(acceptedEpoch + random.nextInt(2), 0));
        do {
            finishWrites();
            epoch = acceptedEpoch;
            receive(PacketType.ACK_EPOCH, history.end() - random.nextInt(2));
            receive(PacketType.ACK, Zxid.of(epoch, 0));
            finishWrites();
            for (int i = 0; i < 3 && replica.serves(); i++) {
                replica.clients().onOpenSession(new ClientConnection() {}, 1_000_000);
                receive(PacketType.ACK, history.end());
            }
        } while (random.nextBoolean());
    }

    private long nextZxid() {
        return Zxid.epoch(history.end()) < epoch ? Zxid.of(epoch, 1) : history.end() + 1;
    }

    private long anyZxid() {
        return switch (random.nextInt(6)) {
            case 0 -> random.nextInt(4) - 2;
            case 1 -> Zxid.of(random.nextInt(), random.nextInt(2));
            case 2 -> history.end() + random.nextInt(5) - 2;
            default -> Zxid.of(epoch + random.nextInt(6) - 2, random.nextInt(2));
        };
    }

    /** Delivers that packet, sometimes with another zxid or after random ones. */
    private void receive(PacketType type, long zxid) {
        while (random.nextInt(12) == 0) {
            deliver(TYPES.get(random.nextInt(TYPES.size())), anyZxid());
        }
        deliver(type, random.nextInt(15) == 0 ? anyZxid() : zxid);
    }

    private void deliver(PacketType type, long zxid) {
        if (link != NO_LINK) {
            replica.onPacket(link, QuorumPacket.of(type, zxid, random.nextInt(50) == 0 ? noise() : body(type, zxid)));
        }
        if (!disk.isEmpty() && random.nextInt(4) == 0) {
            disk.remove().run();
        }
        if (random.nextInt(3) == 0) {
            replica.onStepEnd();
            replica.applyCommitted();
            if (replica.serves() && Zxid.counter(replica.tree().lastZxid()) > 0) {
                served = replica.tree().lastZxid();
            }
        }
    }

    private byte[] body(PacketType type, long zxid) {
        boolean ours = random.nextInt(4) > 0;
        return switch (type) {
            case PROPOSAL, INFORM -> Zab.txn(zxid).payload();
            case INFORM_AND_ACTIVATE ->
                ActivationPacket.forObservers(Zab.txn(zxid), 3).data();
            case COMMIT_AND_ACTIVATE ->
                ActivationPacket.forFollowers(Zab.txn(zxid), 3).data();
            case LEADER_INFO -> ours ? new LeaderInfo(true, new Leadership(epoch, 0)).toBytes() : null;
            case FOLLOWER_INFO, OBSERVER_INFO -> Zab.learnerInfo(2 + random.nextInt(2), ours, 0);
            case ACK_EPOCH ->
                Zab.ackEpoch(zxid, (int) currentEpoch + 1 - random.nextInt(4)).data();
            default -> null;
        };
    }

    private byte[] noise() {
        byte[] bytes = new byte[random.nextInt(40)];
        random.nextBytes(bytes);
        return bytes;
    }

    private void finishWrites() {
        while (!disk.isEmpty()) {
            disk.remove().run();
        }
    }

    private static Tree treeAt(long zxid) {
        Tree tree = new Tree(1);
        tree.lastZxid(zxid);
        return tree;
    }

    @Override
    public void append(Proposal proposal) {
        assertThat(History.follows(log.last(), proposal.zxid()))
                .as("the log has no gap")
                .isTrue();
        log.add(proposal.zxid());
        disk.add(() -> replica.onLogSynced(proposal.zxid()));
    }

    @Override
    public void truncate(long zxid) {
        requireNoCommitLost("truncate", zxid);
        boolean reloads = replica.tree().lastZxid() > zxid;
        if (reloads) {
            replica.releaseTree();
        }
        if (log.contains(zxid)) {
            log.tailSet(zxid, false).clear();
            disk.add(() -> replica.onTruncated(zxid, reloads ? treeAt(zxid) : null));
        } else {
            disk.add(replica::onTruncateRefused);
        }
    }

    @Override
    public void saveSnapshot(long from, long zxid) {
        requireNoCommitLost("saveSnapshot", zxid);
        replica.releaseTree();
        log.clear();
        log.add(zxid);
        disk.add(() -> replica.onSnapshotSaved(zxid, treeAt(zxid)));
    }

    private void requireNoCommitLost(String operation, long zxid) {
        reached.add(operation);
        assertThat(zxid).as(operation).isGreaterThanOrEqualTo(served);
        assertThat(history.hasUnapplied())
                .as("commits wait during %s", operation)
                .isFalse();
    }

    @Override
    public void persistEpochs(long accepted, long current) {
        assertThat(accepted).as("acceptedEpoch").isGreaterThanOrEqualTo(acceptedEpoch);
        assertThat(current).as("currentEpoch").isBetween(currentEpoch, accepted);
        acceptedEpoch = accepted;
        currentEpoch = current;
        disk.add(() -> replica.participation().onEpochsPersisted(accepted, current));
    }

    @Override
    public void dial(long sid) {
        dialled = sid;
    }

    @Override
    public void unlink(long closed, String why) {
        link = closed == link ? NO_LINK : link;
    }

    @Override
    public void transition(EnsembleRole from, EnsembleRole to) {
        reached.add(to.getClass().getSimpleName());
    }

    @Override
    public void goesOn(EnsembleRole role) {
        reached.add(role.getClass().getSimpleName() + " rollover");
    }

    @Override
    public void runExclusive(Runnable change) {
        change.run();
    }

    @Override
    public void sendSnapshot(long to, long label) {
        replica.captureCommitted().close();
    }

    @Override
    public void send(long to, QuorumPacket packet) {}

    @Override
    public void notify(long sid, Notification notification) {}

    @Override
    public void catchUp(long with) {}

    @Override
    public void configured(Configuration configuration) {}

    @Override
    public void foreignHistory(long leader, long leaderEpoch, long ownEpoch) {}

    @Override
    public void diverged(long zxid, long expectedDigest, long digest, boolean ofOurs) {}
}
