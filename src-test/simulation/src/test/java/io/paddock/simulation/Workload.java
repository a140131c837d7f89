package io.paddock.simulation;

import io.paddock.common.Zxid;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.access.AuthPackets;
import io.paddock.server.policy.Policy;
import io.paddock.server.policy.PolicyGuard;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.testsupport.history.History;
import io.paddock.testsupport.history.Operation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Some clients, and what was ever answered to any of them. */
final class Workload {

    /** A late replica and a late event loop close a connection within this time. */
    private static final long CLOSING_MS_MAX = 150;

    private static final int READERS = 2;

    private final List<RoamingReader> readers = new ArrayList<>();
    private final List<ClientSession> sessions = new ArrayList<>();
    private final List<SimClient> clients = new ArrayList<>();
    private final TreeMap<Long, SimPeer> peers;
    private final History history = new History();
    private final ConfirmedActivity confirmed = new ConfirmedActivity();
    /** The highest number of a write that any client was told to be done: whatever begins later sees it. */
    private long highestAnswered;

    private long answers;
    private final CommittedHistory committed;
    private final Map<CommittedHistory.Write, Operation> recordedWrites = new LinkedHashMap<>();
    private final Set<RarePath> reached = EnumSet.noneOf(RarePath.class);
    /** Null in a scenario whose {@link Probe}s call the replicas directly: then servers have no client port. */
    private ClientBudgets budgets;

    private SessionScope sessionScope = SessionScope.GLOBAL;
    private boolean disturbed;
    private final Map<Long, Policy> policies = new TreeMap<>();
    private final List<PolicyGuard> guards = new ArrayList<>();

    /**
     * The end of a session that nobody asked for.
     *
     * @param silentSinceMs when the leader that decides it last heard of its client, or began to lead
     */
    private record Expiry(long atMs, long silentSinceMs) {}

    /** The last one of each session. */
    private final TreeMap<Long, Expiry> expiries = new TreeMap<>();
    /** Sessions whose clients were told that they are over. */
    private final TreeMap<Long, Long> lost = new TreeMap<>();

    Workload(TreeMap<Long, SimPeer> peers, Witness witness) {
        this.peers = peers;
        this.committed = new CommittedHistory(witness, new SpaceChecker(reached::add));
    }

    /** Servers that start from now on have a client port with these budgets. */
    void useClientPorts(ClientBudgets limits) {
        budgets = limits;
    }

    /** Sets the kind of new sessions on all servers. Call it before they start. */
    void useSessionScope(SessionScope scope) {
        sessionScope = scope;
    }

    /** The server must have had a policy when it started. */
    void usePolicy(long sid, Policy policy) {
        policies.put(sid, policy);
    }

    /** Returns null for a server without an access policy. */
    PolicyGuard newPolicyGuard(long sid) {
        if (!policies.containsKey(sid)) {
            return null;
        }
        PolicyGuard guard = new PolicyGuard(
                () -> policies.get(sid),
                new AuthPackets(AuthOptions.DEFAULT),
                16 << 10,
                (who, action, path, first) -> {});
        guards.add(guard);
        return guard;
    }

    List<PolicyGuard.Report> policyReports() {
        return guards.stream().map(PolicyGuard::report).toList();
    }

    SessionScope sessionScope() {
        return sessionScope;
    }

    /** Null if servers have no client port. */
    ClientBudgets budgets() {
        return budgets;
    }

    void start(int count, double largeValueChance, Luck luck, SimWorld world) {
        disturbed = true;
        for (int i = 0; i < count; i++) {
            SimClient client = new SimClient(i, world, luck.fork(), largeValueChance);
            clients.add(client);
            client.start();
        }
        for (int i = 0; i < READERS; i++) {
            RoamingReader reader = new RoamingReader("reader " + i, world, luck.fork());
            readers.add(reader);
            reader.start();
        }
    }

    /** Whether event loops run late, packets are delayed and clients misbehave. */
    boolean isDisturbed() {
        return disturbed;
    }

    void heal() {
        disturbed = false;
        clients.forEach(SimClient::readNormally);
        readers.forEach(RoamingReader::stop);
    }

    CommittedHistory committed() {
        return committed;
    }

    void reached(RarePath path) {
        reached.add(path);
    }

    Set<RarePath> reached() {
        return reached;
    }

    void recorded(CommittedHistory.Write write, Operation operation) {
        recordedWrites.put(write, operation);
    }

    /** Removes the writes that were never committed from the history. Each would multiply the orders that the search has to try. */
    void forgetLostWrites() {
        committed.catchUp();
        recordedWrites.forEach((write, operation) -> {
            if (write.committed() == null) {
                history.forget(operation);
            }
        });
    }

    TreeMap<Long, SimPeer> peers() {
        return peers;
    }

    /** All that clients asked and were told. */
    History history() {
        return history;
    }

    long highestAnswered() {
        return highestAnswered;
    }

    void answered(long zxid) {
        highestAnswered = Math.max(highestAnswered, zxid);
        answers++;
    }

    ConfirmedActivity confirmed() {
        return confirmed;
    }

    /** A leader decides it. */
    void expires(long sessionId, long nowMs, long silentSinceMs) {
        expiries.put(sessionId, new Expiry(nowMs, silentSinceMs));
    }

    boolean wasExpiryProposed(long sessionId) {
        return expiries.containsKey(sessionId);
    }

    /** A leader proposes to expire the session. If that commits, no running server may be holding the session's connection now (G4), and
     * its client may not trust it any more (G6). */
    void requireNotHeld(long sessionId, long zxid, SimPeer leader) {
        for (ClientSession session : sessions) {
            SimSocket socket = session.socket();
            if (session.id() == sessionId) {
                session.trust().onExpiryProposed(zxid);
            }
            if (session.id() == sessionId
                    && session.isEstablished()
                    && !socket.isClosedByServer()
                    && !socket.peer().pauses()
                    && shouldHaveClosed(socket.peer(), leader)) {
                committed.forbid(
                        zxid, new Broken("G4", "the session of " + socket + " expires while its connection is held"));
            }
        }
    }

    private static boolean shouldHaveClosed(SimPeer server, SimPeer leader) {
        // A server notices within the confirmation timeout and two heartbeats that its leader was replaced.
        long noticeMs = 2 * server.world().zabOptions().confirmationTimeoutMs();
        return server.process().heldForMs() > CLOSING_MS_MAX
                || (server.isUp() && server.process().replacedForMs(leader.process()) > noticeMs + CLOSING_MS_MAX);
    }

    /** A client has got a new session. */
    void add(ClientSession session, long id) {
        if (sessions.stream().anyMatch(other -> other.id() == id)) {
            throw new Broken("S11", "two clients get the session " + Zxid.toHex(id));
        }
        sessions.add(session);
    }

    /** A client that wants to go on with it is told so. */
    void expired(long sessionId, long nowMs) {
        lost.put(sessionId, nowMs);
    }

    long answers() {
        return answers;
    }

    /**
     * The sessions of clients that live which were ended, and refused, since all is well. Some clients hear late of what was
     * before; some were told early, by a leader whose end of the session did not outlive it, and the next one ends it again. Not
     * those that were silent already while there were faults: a client may have been at a server that the leader did not hear.
     */
    List<String> lostSessions(long faultsEndedMs, long healthyMs) {
        return lost.keySet().stream()
                .filter(session -> lost.get(session) >= healthyMs && expiries.containsKey(session))
                .filter(session -> expiries.get(session).atMs >= healthyMs)
                .filter(session -> expiries.get(session).silentSinceMs >= faultsEndedMs)
                .map(session -> "0x" + Long.toHexString(session) + " at " + expiries.get(session).atMs)
                .toList();
    }

    List<SimClient> clients() {
        return clients;
    }
}
