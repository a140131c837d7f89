package io.paddock.transcript;

import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.election.ElectionOptions;
import io.paddock.server.election.FastElection;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.replica.PeerWorld;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.txn.PrepareOptions;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;

/** The server of a transcript. Passes each input to the production code, and records the resulting actions. */
final class OneServer implements PeerWorld {

    private static final int TICK_MS = 2000;
    /** How often the runtime tells a replica that time has passed, about. */
    private static final int STEP_MS = 50;

    private final long sid;
    /** Empty for a server that is alone. */
    private final List<Long> voters;

    private final Disk disk = new Disk();
    private final Clients clients = new Clients();
    private final PacketText packets = new PacketText(clients);
    /** Who is at the other end of each link. */
    private final Map<Long, Long> links = new TreeMap<>();
    /** What was said since the last question, and to whom. */
    private final Map<String, TreeSet<String>> said = new LinkedHashMap<>();

    /** What the world answers without a line in the transcript. */
    private final ArrayDeque<Runnable> afterwards = new ArrayDeque<>();

    private Replica replica;
    private long nowMs = 1_000_000;

    OneServer(long sid, List<Long> voters) {
        this.sid = sid;
        this.voters = voters;
    }

    Disk disk() {
        return disk;
    }

    Clients clients() {
        return clients;
    }

    PacketText packets() {
        return packets;
    }

    /** What it did since the last call, a line each. What it repeats in that time stands there once. */
    List<String> take() {
        List<String> lines = new ArrayList<>();
        said.forEach((what, to) -> lines.add(to.isEmpty() ? what : "to " + String.join(", ", to) + ": " + what));
        said.clear();
        return lines;
    }

    private void tell(Object whom, String what) {
        said.computeIfAbsent(what, added -> new TreeSet<>()).add(whom.toString());
    }

    private void note(String what) {
        said.computeIfAbsent(what, added -> new TreeSet<>());
    }

    // What happens to it.

    void start() {
        Beginning beginning = new Beginning(nowMs, nowMs, 0, new Random(1));
        ReplicaOptions options = new ReplicaOptions(sid, TICK_MS, 60_000, 10_000, 0, true);
        AccessRules acls = new AccessRules(AuthOptions.DEFAULT);
        if (voters.isEmpty()) {
            replica = Replica.standalone(
                    disk.tree(), acls, PrepareOptions.DEFAULT, options, this::append, ReplicaListener.NONE, beginning);
            note("role: " + replica.role());
            return;
        }
        List<Peer> peers = new ArrayList<>();
        voters.forEach(voter -> peers.add(peer(voter, true)));
        boolean votes = voters.contains(sid);
        if (!votes) {
            peers.add(peer(sid, false));
        }
        Ensemble ensemble = Ensemble.majority(0, peers);
        String text = EnsembleText.write(ensemble);
        ZabOptions limits = ZabOptions.of(TICK_MS, 10, 5);
        replica = new Replica(
                disk.tree(),
                acls,
                PrepareOptions.DEFAULT,
                options,
                new Self(sid, Configuration.fixed(ensemble), limits, disk.history()),
                new FastElection(sid, ensemble, ensemble, text, ElectionOptions.DEFAULTS),
                this,
                ReplicaListener.NONE,
                beginning);
        step(replica::onTick);
    }

    private static Peer peer(long sid, boolean voter) {
        return new Peer(sid, List.of(new Peer.Address("server" + sid, 2888, 3888)), voter, null);
    }

    void dieAndStart() {
        disk.losePower();
        links.clear();
        start();
    }

    void pass(long ms) {
        for (long end = nowMs + ms; nowMs < end; ) {
            nowMs += Math.min(STEP_MS, end - nowMs);
            step(replica::onTick);
        }
    }

    void diskWorks() {
        step(() -> disk.work(replica));
    }

    void hear(long from, PeerState state, Vote vote, long round) {
        String text = EnsembleText.write(Ensemble.majority(
                0, voters.stream().map(voter -> peer(voter, true)).toList()));
        step(() -> replica.participation().onNotification(from, Notification.of(state, vote, round, text)));
    }

    /** @param dialled the peer, or {@link EnsembleRole#INBOUND} if it has dialled */
    void link(long peer, long dialled) {
        long link = links.size() + 1L;
        links.put(link, peer);
        step(() -> replica.participation().onLinked(link, dialled));
    }

    void unlink(long peer) {
        step(() -> replica.participation().onUnlinked(linkOf(peer), "it hung up"));
    }

    void receive(long from, QuorumPacket packet) {
        step(() -> replica.onPacket(linkOf(from), packet));
    }

    private long linkOf(long peer) {
        return links.entrySet().stream()
                .filter(link -> link.getValue() == peer)
                .mapToLong(Map.Entry::getKey)
                .max()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no link to server " + peer + ": it has to" + " accept one or to connect before"));
    }

    void transferTo(long successor) {
        step(() -> replica.participation().transferLeadership(successor));
    }

    void open(String name, int timeoutMs) {
        Clients.Client client = clients.opening(name);
        step(() -> replica.clients().onOpenSession(client.connect(), timeoutMs));
    }

    void comeBack(String name) {
        Clients.Client client = clients.named(name);
        step(() -> replica.clients().onResumeSession(client.connect(), client.sessionId(), 30_000));
    }

    void ask(String name, String what, ClientRequest body) {
        Clients.Client client = clients.named(name);
        WriteRequest request = new WriteRequest(
                new Clients.Request(name, what), client.sessionId(), client.nextCxid(), body.op(), body, List.of());
        step(() -> replica.clients().onWrite(request, client.connection()));
    }

    private void step(Runnable event) {
        replica.at(nowMs, nowMs);
        Applied last = replica.tail();
        event.run();
        replica.onStepEnd();
        if (replica.hasNews()) {
            replica.applyCommitted();
        }
        for (Applied done = last.next(); done != null; done = done.next()) {
            if (done.lastZxid() != last.lastZxid()) {
                note("tree: shows " + PacketText.zxid(done.lastZxid()));
            }
            done.opened().forEach(this::tell);
            done.answers().forEach(this::tell);
            done.closedSessions().forEach(session -> tell(clients.nameOf(session), "the session has ended"));
            last = done;
        }
        if (!afterwards.isEmpty()) {
            step(afterwards.remove());
        }
    }

    private void tell(SessionOpened opened) {
        tell(opened.connection(), opened.refused() ? "there is no such session" : "the session is open");
    }

    private void tell(Answer answer) {
        if (answer.origin() instanceof Clients.Request request) {
            String result = answer.outcome() == null
                    ? "the session has moved"
                    : ErrorCode.of(answer.outcome().err()) + " " + PacketText.zxid(answer.zxid());
            tell(request.client(), request.what() + ": " + result);
        }
    }

    // What it asks for.

    @Override
    public void configured(Configuration configuration) {
        note("members: " + configuration);
    }

    @Override
    public void dial(long to) {
        tell(to, "may I connect?");
    }

    @Override
    public void send(long link, QuorumPacket packet) {
        tell(links.get(link), packets.write(packet));
    }

    @Override
    public void sendSnapshot(long link, long label) {
        try (TreeCapture capture = replica.captureCommitted()) {
            tell(
                    links.get(link),
                    "SNAP " + PacketText.zxid(label) + " with the tree of " + PacketText.zxid(capture.zxid()));
        }
    }

    @Override
    public void unlink(long link, String why) {
        tell(links.get(link), "hangs up: " + why);
    }

    @Override
    public void catchUp(long link) {
        afterwards.add(() -> replica.participation().onCaughtUp(link));
    }

    @Override
    public void append(Proposal proposal) {
        tell("disk", "log " + PacketText.zxid(proposal.zxid()) + " " + packets.write(proposal.txn()));
        disk.append(proposal);
    }

    @Override
    public void truncate(long zxid) {
        tell("disk", "cut the log behind " + PacketText.zxid(zxid));
        disk.truncate(zxid);
    }

    @Override
    public void persistEpochs(long acceptedEpoch, long currentEpoch) {
        tell("disk", "epochs accepted=" + acceptedEpoch + " current=" + currentEpoch);
        disk.epochs(acceptedEpoch, currentEpoch);
    }

    @Override
    public void saveSnapshot(long link, long zxid) {
        tell("disk", "snapshot " + PacketText.zxid(zxid) + " instead of all there is");
        disk.snapshot(zxid);
    }

    @Override
    public void notify(long to, Notification notification) {
        tell(to, PacketText.write(notification));
    }

    @Override
    public void transition(EnsembleRole from, EnsembleRole to) {
        note("role: " + to + (to instanceof Looking looking ? ": " + looking.why() : ""));
        if (from.serves() && !to.serves()) {
            tell("clients", replica.holdsClients() ? "connections stay open" : "hangs up");
        }
    }

    @Override
    public void goesOn(EnsembleRole role) {
        note("role: " + role + ", as before");
    }

    @Override
    public void foreignHistory(long leader, long epoch, long ownEpoch) {
        note("stops: its data are of another ensemble than those of " + leader);
    }

    @Override
    public void runExclusive(Runnable change) {
        change.run();
    }

    @Override
    public void diverged(long zxid, long expectedDigest, long digest, boolean ofOurs) {
        note("tree: another one than the leader's after " + PacketText.zxid(zxid));
    }
}
