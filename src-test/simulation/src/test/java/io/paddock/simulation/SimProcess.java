package io.paddock.simulation;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.election.FastElection;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.MemberRules;
import io.paddock.server.replica.PeerWorld;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.ReplicaDriver;
import io.paddock.server.replica.ReplicaInput;
import io.paddock.server.replica.StepListener;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.connection.HoldResult;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.SpaceUsage;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.recovery.EpochFiles;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.storage.space.LearnerSpace;
import io.paddock.server.storage.start.StartData;
import io.paddock.server.storage.transfer.LogDiff;
import io.paddock.server.storage.transfer.LogPart;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.txn.PrepareOptions;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.Restoring;
import io.paddock.server.zab.ages.AgeMessage;
import io.paddock.server.zab.ages.SessionAges;
import io.paddock.server.zab.history.Disclosure;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.JoinedRecovery;
import io.paddock.server.zab.history.RecentTxns;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.MissingTxnRange;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.RecordedVoters;
import io.paddock.server.zab.wire.Touch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** One life of a server, which is the production code. Carries out what that asks of the world, and judges it. */
final class SimProcess implements PeerWorld {

    /** Why a server of another make may be left, and none of ours. */
    private static final Pattern IMPOSSIBLE =
            Pattern.compile("transaction .* came after .*|COMMIT of .* instead of .*|.* is unexpected .*");

    static final long TICK_INTERVAL_MS = 20;

    private final SimPeer peer;
    private final long sid;
    private final SimWorld world;
    private final Luck luck;
    private final SimStorage storage;
    private final SimClock clock;
    private final GhostLog ghosts;
    private final History history;
    private final FastElection election;
    private final Replica replica;
    private final ReplicaDriver driver;
    private final IdleTicks idleTicks;
    private final ArrayDeque<ReplicaInput> inputs = new ArrayDeque<>();
    /** The histories that end with the proposals which the driver has not handed to the log yet. */
    private final ArrayDeque<GhostNode> unlogged = new ArrayDeque<>();
    /** Null in a scenario with {@link Probe}s. */
    private final SimClientPort clientPort;

    /** What streams brought, by link, until it is saved. */
    private final TreeMap<Long, SimSnapshot> received = new TreeMap<>();
    /** When a leader last heard of clients, here or by a learner, by session, in its own time. */
    private final TreeMap<Long, Long> touchedMs = new TreeMap<>();
    /** Links that it has ended itself. What is still on its way over one is heard by nobody. */
    private final Set<Long> closed = new HashSet<>();
    /** What was heard of the election since this process looks. */
    private final HeardVotes heardVotes = new HeardVotes();

    /** When it began to lead, in its own time. */
    private long leadsSinceMs;

    private String lastUnlinkReason = "";
    /** The sessions that existed when this leadership began. */
    private Set<Long> inherited = Set.of();

    /** Up to here it may commit by itself, if the witness finds it on the disks. */
    private long leaderAcked;

    /** What the last leader asked it to promise. */
    private long offeredEpoch;

    private boolean isOfferOfZooKeeper;
    private final Set<Long> observerLinks = new HashSet<>();
    /** The epoch in which its present leadership began. */
    private long firstEpoch;

    // By the simulation's clock.
    private long lastStepMs;
    private long servedMs;
    private long roleSinceMs;
    /** How this process disclosed its log when it was elected. */
    private Disclosure shortenedAs = Disclosure.NONE;
    /** The end of its last pause. */
    private long resumedMs;

    /** As of the last tick, as in {@code ReplicaThread}. */
    private SpaceUsage space;

    /** What the leader knew when it gave a proposal its zxid. That decision is final, even if the proposal then waits for disk space. */
    private record Decision(SpaceChecker.Limits limits, long localMs, Map<Long, Long> touchedMs) {}

    /** The decision about the proposal that waits for disk space; null without one. */
    private Decision held;

    private boolean memoryRots;
    private boolean restoresSnapshot;
    /** A step is scheduled, and inputs gather until then. */
    private boolean late;

    /** Transactions in the DIFFs that began in its log. */
    private long sentFromLog;

    private long sentParts;
    private long steps;

    SimProcess(
            SimPeer peer,
            SimWorld world,
            Luck luck,
            SimStorage storage,
            SimClock clock,
            GhostLog ghosts,
            StartData data,
            EpochFiles.Epochs epochs,
            RecordedVoters voters) {
        RecoveredState state = data.state();
        this.peer = peer;
        this.sid = peer.sid();
        this.world = world;
        this.luck = luck;
        this.storage = storage;
        this.clock = clock;
        this.ghosts = ghosts;
        this.clientPort = world.workload().budgets() == null ? null : new SimClientPort(peer, world, luck.fork());
        RecentTxns recent = new RecentTxns(
                world.recentMax(),
                world.recentBytesMax(),
                world.recentBytesMost(),
                state.tailBase(),
                state.tail().stream().map(Proposal::toBeSent).toList());
        this.history = History.of(data.trust(), epochs.accepted(), epochs.current(), state.lastZxid(), recent);
        JoinedRecovery joined = storage.joined();
        history.allowWaiting(peer.waitingBytesMax());
        var ensemble = peer.ensemble();
        Configuration members = world.membersChange()
                ? Configuration.changeable(ensemble, peer.proposed(), new MemberRules(1, false))
                : Configuration.fixed(ensemble);
        PrepareOptions standard = PrepareOptions.DEFAULT;
        PrepareOptions prepare = new PrepareOptions(
                true,
                true,
                world.membersChange(),
                standard.listEphemerals(),
                standard.digest(),
                standard.recordBytesMax(),
                peer.space().options());
        int tickMs = (int) world.zabOptions().tickMs();
        AccessRules acls = new AccessRules(AuthOptions.DEFAULT);
        ZabOptions zab = peer.zabOptions();
        ReplicaOptions options = new ReplicaOptions(
                sid, tickMs, 5_000, 1_000_000, 0, true, world.workload().sessionScope(), zab.keepConnections(), false);
        Beginning beginning = new Beginning(
                        clock.localMs(),
                        clock.wallMs(),
                        Math.max(history.newestTimeMs(), state.tree().newestTimeMs()),
                        new Random(luck.next()))
                .with(state.results());
        this.election = new FastElection(
                sid,
                ensemble,
                ensemble,
                EnsembleText.write(ensemble),
                world.electionOptions(),
                world.variant().oracle(sid));
        Host host = new Host();
        this.driver = new ReplicaDriver(tickMs, TICK_INTERVAL_MS, peer.longReaders(), host, host);
        this.idleTicks = new IdleTicks(driver, world.skipsIdleTicks());
        this.replica = peer.isStandalone()
                ? Replica.standalone(
                        state.tree(), acls, prepare, options, this::append, ReplicaListener.NONE, beginning)
                : new Replica(
                        state.tree(),
                        acls,
                        prepare,
                        options,
                        new Self(sid, members, zab, history)
                                .with(
                                        world.variant().observers(),
                                        world.variant().oracle(sid)),
                        election,
                        this,
                        ReplicaListener.NONE,
                        beginning);
        if (!peer.isStandalone()) {
            replica.recovery().load(voters, joined);
        }
        replica.onDiskLevel(peer.space().capacity().disk());
        space = replica.space();
        driver.drive(replica);
        leadsSinceMs = clock.localMs();
    }

    Replica replica() {
        return replica;
    }

    /** Does what a server does whose disk had no space for the last DIFF. */
    void requestSnapshot() {
        world.witness().requestsSnapshot(peer);
        history.requestSnapshot();
    }

    SpaceUsage space() {
        return space;
    }

    SimClientPort clientPort() {
        return clientPort;
    }

    /** Its tree as it is now, as a leader would send it. */
    SimSnapshot snapshotOfTree() {
        return snapshot(replica.tree().capture());
    }

    boolean leads() {
        return replica.role() instanceof Leading;
    }

    /** Proposals that the server holds for its current leader and that are not committed yet. */
    int outstanding() {
        return replica.role() instanceof Looking || replica.role() instanceof Discovering
                ? 0
                : history.outstandingCount();
    }

    boolean hasStopped() {
        return driver.isStopped();
    }

    String lastUnlinkReason() {
        return lastUnlinkReason;
    }

    List<String> obstacles() {
        return election.obstacles();
    }

    boolean skipsLog() {
        return history.skipsLog();
    }

    boolean restores() {
        return replica.role() instanceof Restoring;
    }

    /** Runs a step now, and again whenever a tick is due. */
    void tick() {
        if (!idleTicks.isAsleep(clock.localMs())) {
            runSteps();
        }
        if (peer.isUp()) {
            // An input can end a sleep at any time, and its tick is then due within the interval.
            long waitMs = Math.min(idleTicks.dueMs() - clock.localMs(), TICK_INTERVAL_MS);
            peer.afterwards(Math.max(1, (long) (waitMs / clock.rate())), this::tick);
        }
    }

    /** Returns the number of steps so far. Each one wakes the replica thread. */
    long steps() {
        return steps;
    }

    /** During faults the replica is sometimes late, so that one step takes several inputs. */
    void post(ReplicaInput input) {
        inputs.add(input);
        if (late) {
            return;
        }
        if (world.workload().isDisturbed() && luck.chance(0.1)) {
            late = true;
            peer.afterwards(luck.between(0, 2), () -> {
                late = false;
                runSteps();
            });
        } else {
            runSteps();
        }
    }

    private void runSteps() {
        do {
            step();
        } while (peer.isUp() && !inputs.isEmpty());
    }

    private void step() {
        Applied before = replica.tail();
        boolean led = leads();
        long nowMs = world.agenda().nowMs();
        boolean hasSlept = idleTicks.isAsleep(clock.localMs() - TICK_INTERVAL_MS);
        resumedMs = nowMs - lastStepMs > 2 * TICK_INTERVAL_MS && !hasSlept ? nowMs : resumedMs;
        servedMs = replica.serves() && !isCutOff() ? nowMs : servedMs;
        lastStepMs = nowMs;
        steps++;
        long tickMs = driver.nextTickMs();
        idleTicks.beforeStep(!inputs.isEmpty(), clock.localMs());
        try {
            driver.step(inputs::poll, clock.localMs(), clock.localMs(), clock.wallMs());
        } catch (LeftHistory left) {
            peer.exit(left.getMessage() + storage.distrust(left.zxid(), left.getMessage()));
            return;
        } catch (Disowned disowned) {
            peer.exit(disowned.getMessage());
            return;
        } catch (SimDisk.PowerLoss e) { // A learner shrinks its reserve file for a snapshot.
            peer.crash();
            return;
        }
        if (replica.role() instanceof Leading leading) {
            world.workload().confirmed().afterStep(leading);
        }
        space = driver.nextTickMs() == tickMs ? space : replica.space();
        if (peer.isUp() && storage.policy() != null) {
            storage.policy().afterStep(replica);
        }
        // A leader that hands over may have committed something first.
        if (peer.isUp() && (peer.serves() || led || replica.holdsClients()) && !memoryRots) {
            boolean early = replica.tree().lastZxid() <= leaderAcked;
            world.witness().look(peer, replica.tree(), led || leads() || early);
        }
        if (clientPort == null) {
            for (Applied link = before.next(); link != null; link = link.next()) {
                tellProbes(link);
            }
        } else if (peer.isUp()) {
            clientPort.periods().afterStep(replica, clock.localMs());
            clientPort.maintenance().afterStep(driver.isStopped());
        }
        if (isCutOff()) {
            idleTicks.onEffect(peer, "the loss of its quorum");
        }
        idleTicks.afterStep(clock.localMs());
    }

    /** Ends a step in which the server has found that its data is of another ensemble. */
    private static final class Disowned extends RuntimeException {
        Disowned(String message) {
            super(message);
        }
    }

    private final class Host implements ReplicaDriver.Host, StepListener {
        @Override
        public void log(List<Proposal> proposals) {
            proposals.forEach(proposal -> storage.append(proposal, unlogged.remove()));
        }

        @Override
        public void wakeClientLoops() {
            idleTicks.onEffect(peer, "a message to a client");
            if (clientPort != null) {
                clientPort.onApplied(replica.tail());
            }
        }

        @Override
        public boolean accepts(long term) {
            return clientPort.periods().accepts(term);
        }

        @Override
        public void onTaken(ReplicaInput.Requests batch) {
            for (Submission submission : batch.submissions()) {
                if (submission instanceof Submission.Touched touched && accepts(batch.term())) {
                    for (int i = 0; i < touched.sessionIds().size(); i++) {
                        onTouched(touched.sessionIds().get(i), touched.heardMs().get(i));
                    }
                }
            }
        }

        @Override
        public void onApplyDeferred() {
            if (!peer.isStandalone() && (leads() || history.committed() <= leaderAcked)) {
                world.witness().commit(peer, world.witness().node(history.committed()));
            }
        }
    }

    private void tellProbes(Applied applied) {
        applied.opened().forEach(opened -> ((Probe) opened.connection()).onOpened(opened));
        applied.answers().forEach(answer -> ((Probe.Request) answer.origin()).onAnswer(peer, answer));
    }

    // What happens to it. Within a step.

    void receive(long link, QuorumPacket packet, SimSnapshot stream) {
        trace(() -> "< " + link + " " + packet);
        if (storage.policy() != null
                && !closed.contains(link)
                && !storage.policy().admits(packet, stream, history)) {
            world.witness().requestsSnapshot(peer);
            unlink(link, LearnerSpace.REASON);
            unlinked(link, LearnerSpace.REASON);
            return;
        }
        if (packet.type() == PacketType.LEADER_INFO) {
            offeredEpoch = Zxid.epoch(packet.zxid());
            isOfferOfZooKeeper = !LeaderInfo.read(packet.data()).ours();
        } else if (packet.type() == PacketType.OBSERVER_INFO) {
            observerLinks.add(link);
        } else if (packet.type() == PacketType.LEADER_ACK) {
            leaderAcked = packet.zxid();
        } else if (packet.type() == PacketType.TRUNC
                && !closed.contains(link)
                && replica.tree().lastZxid() > packet.zxid()
                // This check is about our leader's choice. ZooKeeper does truncate its own epoch, and the learner must
                // refuse.
                && !(isOfferOfZooKeeper && Zxid.epoch(history.durable()) == offeredEpoch)
                && !world.zabOptions().truncateOrphans()) {
            throw new Broken("S4", peer + " is to cut what its tree shows, which not every server can");
        }
        world.trace().mark(packet.zxid());
        if (stream != null) {
            received.put(link, stream);
        }
        replica.onPacket(link, packet);
        if (packet.type() == PacketType.PING && leads() && !closed.contains(link)) {
            Touch.readAll(packet.data()).forEach(touch -> onTouched(touch.sessionId(), clock.localMs()));
        } else if (packet.type() == PacketType.SESSION_AGES && leads() && !closed.contains(link)) {
            AgeMessage message = new AgeMessage.Reader().read(packet);
            if (message != null && message.kind() == AgeMessage.Kind.EARLIER_ACTIVITY) {
                message.times()
                        .forEach((id, activeMs) -> onTouched(id, clock.localMs() - (message.clockMs() - activeMs)));
            }
        }
    }

    void hear(long from, Notification notification) {
        if (notification.state() != PeerState.LOOKING || !peer.serves()) {
            trace(() -> "hears " + from + ": " + notification);
        }
        heardVotes.add(from, notification);
        replica.participation().onNotification(from, notification);
    }

    void unlinked(long link, String why) {
        received.remove(link);
        replica.participation().onUnlinked(link, why);
    }

    /** The AdminServer's {@code restore}. */
    void restore(Tree given) {
        restoresSnapshot = true;
        replica.restore(given);
        restoresSnapshot = false;
    }

    SessionAges ages() {
        return history.ages();
    }

    /** A client says that it lives. */
    void touch(long sessionId) {
        replica.clients().onTouched(sessionId, clock.localMs());
        onTouched(sessionId, clock.localMs());
    }

    private void onTouched(long sessionId, long heardMs) {
        if (replica.role() instanceof Leading leading) {
            touchedMs.merge(sessionId, heardMs, Math::max);
            world.workload().confirmed().onHeard(leading, sessionId, worldMsOf(heardMs), clock.localMs());
        }
    }

    private long worldMsOf(long localMs) {
        return world.agenda().nowMs() - (long) ((clock.localMs() - localMs) / clock.rate());
    }

    /** A bit of its memory turns over: from now on its tree is not that of the others. */
    void rotMemory(String path) {
        memoryRots = true;
        Tree tree = replica.tree();
        tree.setData(tree.find(Path.of(path)), new byte[] {66}, 0, tree.lastZxid(), 0);
    }

    private SimSnapshot snapshot(TreeCapture capture) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (capture) {
            SnapshotWriter.streamToLearner(capture, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new SimSnapshot(bytes.toByteArray(), world.witness().node(capture.zxid()));
    }

    // What the process asks for.

    @Override
    public void dial(long to) {
        world.network().dial(sid, to);
    }

    @Override
    public void reconnect(long to) {
        world.network().reconnect(sid, to);
    }

    @Override
    public void dialObserverMaster(long to) {
        world.network().dial(sid, to, Party::listensForObservers);
    }

    @Override
    public void send(long link, QuorumPacket packet) {
        idleTicks.onEffect(peer, packet);
        if (closed.contains(link)) {
            return;
        } else if (packet.type() == PacketType.FOLLOWER_INFO && skipsLog()) {
            throw new Broken("S2", peer + " wants to be counted, and has a part of its history in memory only");
        } else if (packet.type() == PacketType.ACK && !skipsLog()) {
            GhostNode now = world.witness().acks(peer, packet.zxid());
            if (Zxid.counter(packet.zxid()) == 0) {
                // All that it claimed when it joined, which may be more than the initial history.
                now = storage.durable();
            }
            if (!restores()) {
                ghosts.acknowledged(now);
            }
        } else if (packet.type() == PacketType.LEADER_ACK) {
            ghosts.acknowledged(world.witness().acks(peer, packet.zxid()));
        } else if (packet.type() == PacketType.ACK_EPOCH
                && !skipsLog()
                && !(replica.recovery().isSuperseded() && packet.zxid() == -1)) {
            world.witness().claims(peer, packet.zxid(), -1, "ACKEPOCH");
            world.witness().promises(peer, offeredEpoch, "ACKEPOCH");
        } else if (packet.type() == PacketType.LEADER_INFO) {
            world.witness().promises(peer, Zxid.epoch(packet.zxid()), "LEADERINFO");
        } else if (packet.type() == PacketType.FOLLOWER_INFO) {
            world.witness().promises(peer, Zxid.epoch(packet.zxid()), "FOLLOWERINFO");
        }
        QuorumPacket sent = observerLinks.contains(link)
                ? peer.space().filter(packet)
                : peer.space().filterSent(packet, history.committed());
        world.network().send(sid, link, sent, null);
    }

    @Override
    public void sendSnapshot(long link, long ofLabel) {
        SimSnapshot snapshot = snapshot(replica.captureCommitted());
        world.witness().labelled(ofLabel, snapshot.node(), world.network().otherEnd(sid, link));
        QuorumPacket packet = QuorumPacket.of(PacketType.SNAP, ofLabel);
        world.network().send(sid, link, packet, snapshot);
    }

    /** One in four is taken to be too long. No luck is drawn, which would shift all that a seed means. */
    @Override
    public void sendLackOrSnapshot(long link, MissingTxnRange lack, long ofLabel) {
        LogDiff diff = lack.count() % 4 == 0 ? null : storage.diff(link, lack);
        if (diff == null) {
            sendSnapshot(link, ofLabel);
            return;
        }
        replica.captureCommitted().close();
        sentFromLog += lack.count();
        trace(() -> "sends " + lack.logged() + " from its log");
        try {
            diff.sendTo(packet -> send(link, packet));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void allowWaiting(long heapBytes) {
        history.allowWaiting(heapBytes);
    }

    @Override
    public void sendLogPart(long link, MissingTxnRange lack, long heapBytes, boolean established) {
        LogPart part = storage.part(link, lack, heapBytes);
        if (part == null) {
            return;
        }
        sentFromLog += part.count();
        sentParts++;
        trace(() -> "sends " + part.count() + " transactions of " + lack.logged() + " from its log");
        try {
            part.sendTo(packet -> send(link, packet), established);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long sentParts() {
        return sentParts;
    }

    long sentFromLog() {
        return sentFromLog;
    }

    @Override
    public void unlink(long link, String why) {
        idleTicks.onEffect(peer, why);
        if (IMPOSSIBLE.matcher(why).matches() && !(world.network().otherEnd(sid, link) instanceof Stranger)) {
            throw new Broken("S15", peer + " does not understand another of ours: " + why);
        }
        trace(() -> "closes " + link + ": " + why);
        lastUnlinkReason = why;
        received.remove(link);
        closed.add(link);
        world.network().close(sid, link);
    }

    @Override
    public void catchUp(long link) {
        idleTicks.onEffect(peer, "a suspicion");
        peer.afterwards(1, () -> peer.deliver(() -> replica.participation().onCaughtUp(link)));
    }

    @Override
    public void append(Proposal proposal) {
        idleTicks.onEffect(peer, proposal);
        if (storage.policy() != null) {
            storage.policy().learnerSpace().onAppended(proposal.bytes());
        }
        TxnHeader header = proposal.txn().header();
        if (leads()
                && !peer.isStandalone()
                && Zxid.counter(proposal.zxid()) > world.zabOptions().counterMax()) {
            throw new Broken(
                    "S1", peer + " gives away " + Zxid.toHex(proposal.zxid()) + " behind the end of its numbers");
        }
        if (header.type() == OpCode.CLOSE_SESSION && header.cxid() == 0 && leads()) {
            expires(header.sessionId());
            world.workload().requireNotHeld(header.sessionId(), header.zxid(), peer);
        }
        world.witness().carriesOut(world.workload().committed().onProposed(proposal.txn(), ghosts.logged(), leads()));
        if (leads() && clientPort != null) {
            SpaceChecker.Limits limits = limitsOfNextProposal();
            world.workload().committed().space().onProposed(header.zxid(), limits);
        }
        if (header.type() == OpCode.RECONFIG) {
            byte[] members = ((Txn.SetData) proposal.txn().txn()).data();
            world.witness().changes(header.zxid(), EnsembleText.read(new String(members, StandardCharsets.UTF_8)));
        }
        held = null;
        GhostNode node =
                world.witness().appended(peer, ghosts.logged(), proposal.zxid(), header.timeMs(), proposal.payload());
        if (header.type() == OpCode.CREATE_SESSION) {
            world.witness().opens(header.sessionId(), node);
        }
        ghosts.appended(node);
        unlogged.add(node);
        driver.append(proposal);
    }

    void onProposalHeld() {
        if (held == null) {
            trace(() -> "holds a proposal until it has disk space");
            held = new Decision(limitsOfNextProposal(), clock.localMs(), Map.copyOf(touchedMs));
        }
    }

    private SpaceChecker.Limits limitsOfNextProposal() {
        return held != null
                ? held.limits()
                : new SpaceChecker.Limits(
                        replica.role().capacity(),
                        peer.space().options(),
                        replica.tree().lastZxid());
    }

    @Override
    public void configured(Configuration configuration) {
        peer.configured(configuration.current(), configuration.lastSeen());
        if (configuration.changes() && replica.role() instanceof Leading leading) {
            var peers = world.workload().peers();
            boolean deceived = leading.followership().learners().stream()
                    .anyMatch(learner ->
                            learner.follower() && peers.get(learner.sid()).isBlank());
            if (deceived
                    && !configuration
                            .lastSeen()
                            .isQuorum(voter -> !peers.get(voter).isBlank())) {
                peer.countsOnLostDisk();
            }
        }
    }

    @Override
    public void saveDiverged(long afterZxid) {
        storage.saveDiverged(afterZxid);
    }

    @Override
    public void truncate(long zxid) {
        driver.flushAppends();
        ghosts.cut(zxid);
        storage.truncate(zxid, ghosts.logged(), replica.tree().lastZxid() > zxid);
    }

    @Override
    public void persistVoters(RecordedVoters voters) {
        driver.flushAppends();
        storage.persistVoters(voters);
    }

    @Override
    public void persistJoin(long recoveredEpoch, long stamp) {
        storage.persistJoin(new RecoveryId(recoveredEpoch, stamp));
    }

    @Override
    public void persistEpochs(long acceptedEpoch, long currentEpoch) {
        boolean next = replica.role() instanceof Leading leading && currentEpoch > leading.epoch();
        if (next || replica.role() instanceof Establishing) {
            world.witness().begins(peer, currentEpoch);
        }
        driver.flushAppends();
        storage.persistEpochs(acceptedEpoch, currentEpoch);
    }

    @Override
    public void saveSnapshot(long link, long zxid) {
        peer.replacesHistory();
        if (restoresSnapshot) {
            world.witness().restarts(zxid, peer.ensemble());
        }
        if (link == OWN_TREE) {
            received.put(link, snapshotOfTree());
        }
        SimSnapshot snapshot =
                link == EnsembleEffects.NOTHING ? snapshot(new Tree(luck.next()).capture()) : received.remove(link);
        if (link != OWN_TREE && link != EnsembleEffects.NOTHING) {
            world.witness().savesSnapshot(zxid, snapshot.node(), peer);
        }
        ghosts.replaced(snapshot.node(), zxid);
        driver.flushAppends();
        storage.saveSnapshot(zxid, snapshot, link == OWN_TREE);
    }

    private void expires(long sessionId) {
        long decidedMs = held == null ? clock.localMs() : held.localMs();
        Map<Long, Long> knownMs = held == null ? touchedMs : held.touchedMs();
        long heardMs = knownMs.getOrDefault(sessionId, leadsSinceMs);
        Integer timeoutMs = replica.tree().sessions().get(sessionId);
        boolean withinTimeout = timeoutMs != null && decidedMs - heardMs < timeoutMs;
        boolean continuesCount = withinTimeout && !knownMs.containsKey(sessionId) && inherited.contains(sessionId);
        ConfirmedActivity confirmed = world.workload().confirmed();
        long silentSinceMs = continuesCount ? confirmed.lastMs(sessionId, servedEpoch()) : worldMsOf(heardMs);
        world.workload().expires(sessionId, world.agenda().nowMs(), silentSinceMs);
        if (continuesCount) {
            confirmed.requireSilence(peer, sessionId, servedEpoch(), timeoutMs);
        } else if (withinTimeout) {
            throw new Broken(
                    "S12",
                    peer + " expires a session that it heard " + (decidedMs - heardMs) + " ms ago, with a timeout of "
                            + timeoutMs);
        }
    }

    private long servedEpoch() {
        EnsembleRole role = replica.role();
        if (role instanceof Leading leading) {
            return leading.epoch();
        }
        return ((InSync) role).epoch();
    }

    @Override
    public void notify(long to, Notification notification) {
        idleTicks.onEffect(peer, notification);
        heardVotes.says(notification);
        if (peer.serves() && notification.vote().peerEpoch() != servedEpoch()) {
            throw new Broken("S8", peer + " serves in epoch " + servedEpoch() + " and says " + notification);
        }
        if (notification.state() == PeerState.LOOKING && notification.vote().leader() == sid) {
            world.witness()
                    .claims(
                            peer,
                            notification.vote().zxid(),
                            notification.vote().peerEpoch(),
                            "a vote");
        }
        world.network().notify(sid, to, notification);
    }

    @Override
    public void transition(EnsembleRole from, EnsembleRole to) {
        idleTicks.onEffect(peer, to);
        trace(() -> from + " -> " + to + (to instanceof Looking looking ? ": " + looking.why() : ""));
        if (from instanceof Looking looking) {
            heardVotes.decides(peer, to, looking.appointed());
            if (history.isWithheld()) {
                peer.withholdsHistory();
            } else if (!history.blank()) {
                peer.disclosesHistory();
            }
        }
        if (to instanceof Establishing && history.disclosure() != Disclosure.NONE) {
            shortenedAs = history.disclosure();
        } else if (!(to instanceof Leading)) {
            shortenedAs = Disclosure.NONE;
        } else if (shortenedAs != Disclosure.NONE) {
            boolean wasCandidate = shortenedAs == Disclosure.AS_CANDIDATE;
            world.workload()
                    .reached(wasCandidate ? RarePath.SHORTENED_LOG_LEADS_QUORUM : RarePath.SHORTENED_LOG_LEADS_ALL);
        }
        if (clientPort != null) {
            clientPort.periods().onTransition(replica, from, to, clock.localMs());
        }
        roleSinceMs = world.agenda().nowMs();
        firstEpoch = to instanceof Leading leading ? leading.epoch() : 0;
        touchedMs.clear();
        inherited = to instanceof Leading ? Set.copyOf(replica.tree().sessions().keySet()) : Set.of();
        held = null;
        leadsSinceMs = clock.localMs();
        if (to instanceof Establishing && !(from instanceof Establishing) && luck.chance(peer.eagerSnapshot())) {
            driver.flushAppends();
            storage.snapshot(replica.tree());
        }
        if (to instanceof Discovering && storage.policy() != null) {
            storage.policy().learnerSpace().onConnected();
        } else if (to instanceof Discovering
                && peer.space().capacity().disk() != DiskLevel.NORMAL
                && luck.chance(0.5)) {
            requestSnapshot();
        }
        if (to instanceof Leading leading) {
            world.witness().leads(peer, leading);
        }
    }

    @Override
    public void holdEnded(HoldResult result) {
        trace(() -> result.toString());
        if (clientPort != null) {
            clientPort.onHoldEnded(result);
        }
    }

    private boolean isCutOff() {
        return replica.role().isCutOff();
    }

    /**
     * For how long this process has served without a pause in an older epoch than that leader's, which confirms reports; otherwise 0. It does not matter
     * whether the process knows that.
     */
    long replacedForMs(SimProcess leader) {
        if (!replica.serves() || replica.role().leadership() == null || servedEpoch() >= leader.firstEpoch) {
            return 0;
        }
        return lastStepMs - Math.max(Math.max(resumedMs, roleSinceMs), leader.roleSinceMs);
    }

    /** How long this process has held its clients, or has known that it is cut off, without a pause; otherwise 0. */
    long heldForMs() {
        boolean holds = replica.holdsClients() || (isCutOff() && replica.role().leadership() != null);
        return holds ? lastStepMs - Math.max(servedMs, resumedMs) : 0;
    }

    @Override
    public void goesOn(EnsembleRole role) {
        trace(() -> "goes on " + role);
        if (role instanceof Leading leading) {
            world.witness().leads(peer, leading);
        }
    }

    @Override
    public void runExclusive(Runnable change) {
        driver.runExclusive(change);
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
    public void foreignHistory(long leader, long epoch, long ownEpoch) {
        if (!world.witness().hasOneHistory()) {
            throw new Disowned(storage.disown(leader, "the data belongs to another ensemble. "));
        }
        throw new Broken("L2", peer + " is of the same ensemble as " + leader + ", and takes its own data for foreign");
    }

    @Override
    public void diverged(long zxid, long expectedDigest, long digest, boolean ofOurs) {
        boolean onlyLogs = !world.witness().hasOneHistory() && !storage.guardsStandaloneWrites();
        if (!ofOurs && (onlyLogs || peer.meetsStrangers())) {
            trace(() -> "goes on with another digest after " + Zxid.toHex(zxid));
            return;
        }
        if (memoryRots || !world.witness().hasOneHistory()) {
            throw new LeftHistory(zxid, "after " + Zxid.toHex(zxid) + " the tree has another digest than the leader's");
        }
        throw new Broken("S6", peer + " has another digest after " + Zxid.toHex(zxid) + " than the leader");
    }

    private void trace(Supplier<String> what) {
        world.trace().line(sid, what);
    }
}
