package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.SetData;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.ArrayList;
import java.util.List;

/** A running ensemble with client ports and the znodes /a and /b, for the scenarios of leader changes. */
final class ClientStage {

    static final Path A = Path.of("/a");
    static final Path B = Path.of("/b");

    private static final long PING_MS = 100;

    private static final int LONG_TIMEOUT_MS = 30_000;

    private final Stage stage;
    private final List<ClientSession> sessions = new ArrayList<>();

    /** Starts the voters, and then the observers. The voter with the highest id leads. */
    ClientStage(Stage stage) {
        this.stage = stage;
        world().workload().useClientPorts(ClientBudgets.AMPLE);
        long[] voters =
                world().ensemble().voters().stream().mapToLong(sid -> sid).toArray();
        stage.boot(voters);
        SimPeer leader = stage.leaderOf(voters);
        assertThat(leader.sid()).isEqualTo(voters.length);
        stage.simulation().peers().values().forEach(SimPeer::boot);
        awaitAllServing();
        ClientSession creator = connect(leader.sid());
        creator.send(createRequest(A));
        creator.send(createRequest(B));
        settle();
        creator.disconnect();
    }

    /** With a sync limit of 5 s, so that only the leader timeout of 1 s ends a role soon. */
    static Stage stage(int voters, int observers, Variant variant) {
        return Stage.of(Members.majority(voters, observers), 0, variant, ZabOptions.of(200, 10, 25));
    }

    SimWorld world() {
        return stage.simulation().world();
    }

    SimNetwork network() {
        return world().network();
    }

    long masterOf(long sid) {
        return ((InSync) stage.peer(sid).replicaRole()).master().sid();
    }

    // Clients.

    ClientSession connect(long sid) {
        return connect(sid, LONG_TIMEOUT_MS);
    }

    ClientSession connect(long sid, int timeoutMs) {
        ClientSession session = newClient(timeoutMs, ClientSession.ANYBODY);
        reconnect(session, sid);
        return session;
    }

    ClientSession newClient(int timeoutMs, List<AuthId> identities) {
        int number = sessions.size();
        ClientSession session = new ClientSession("client " + number, world(), new Luck(number), timeoutMs, identities);
        sessions.add(session);
        return session;
    }

    ClientSession twinOf(ClientSession session, int timeoutMs) {
        ClientSession twin = session.twin(timeoutMs);
        sessions.add(twin);
        return twin;
    }

    void reconnect(ClientSession session, long sid) {
        session.connect(stage.peer(sid), 0);
        stage.await(session + " has its session at server " + sid, session::isEstablished);
    }

    /** The client abandons its connection and reads at that server. From then on, no older write may take effect (S10). */
    void move(ClientSession session, long sid) {
        session.abandon();
        reconnect(session, sid);
        session.send(new GetData(A, false));
        stage.simulation().awaitResponses(List.of(session));
    }

    /** The client pings for as long as it has its present connection. */
    ClientSession pinging(ClientSession session) {
        pingLater(session, session.socket());
        return session;
    }

    private void pingLater(ClientSession session, SimSocket socket) {
        world().agenda().after(PING_MS, () -> {
            if (socket.equals(session.socket())) {
                session.send(new Ping());
                pingLater(session, socket);
            }
        });
    }

    static Create createRequest(Path path) {
        return new Create(OpCode.CREATE, path, new byte[1], Acl.OPEN, 0, 0);
    }

    static SetData set(Path path) {
        return new SetData(path, new byte[1], -1);
    }

    // Servers.

    void hangDisks(long ms, long... sids) {
        for (long sid : sids) {
            stage.peer(sid).storage().hangUntil(stage.nowMs() + ms);
        }
    }

    /** The server is cut off, and notices that at once. */
    void cutOff(long sid) {
        stage.isolate(sid);
        network().breakLinksOf(sid);
        awaitHold(sid);
    }

    void awaitHold(long sid) {
        stage.await("server " + sid + " holds its clients", stage.peer(sid).replica()::holdsClients);
    }

    /** Kills the leader, and returns the next one when those servers serve again. */
    SimPeer replaceLeader(long... sids) {
        stage.leaderOf().kill("to change the leader");
        stage.pass(10);
        return stage.leaderOf(sids);
    }

    void awaitAllServing() {
        stage.leaderOf(stage.simulation().peers().values().stream()
                .filter(SimPeer::isUp)
                .mapToLong(SimPeer::sid)
                .toArray());
    }

    // Checks.

    /** Waits until every request is answered and every server has applied it. */
    void settle() {
        stage.simulation().awaitResponses(sessions);
        stage.pass(50);
        world().workload().committed().catchUp();
    }

    /** These clients get all responses on the connections that they have (C11). */
    void requireKept(ClientSession... kept) {
        settle();
        requireConnected(kept);
    }

    void requireConnected(ClientSession... kept) {
        for (ClientSession session : kept) {
            if (!session.isEstablished()) {
                throw new Broken("C11", session + " is disconnected without need");
            }
        }
    }

    /** Ends the scenario with the checks of an idle ensemble. */
    void finish(RarePath... expected) {
        settle();
        stage.simulation().drain(sessions);
        assertThat(world().workload().reached()).containsAll(List.of(expected));
    }
}
