package io.paddock.simulation;

import static io.paddock.server.space.DiskLevel.DELETES_ONLY;
import static io.paddock.server.space.DiskLevel.NORMAL;
import static io.paddock.server.space.DiskLevel.NO_GROWTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.Reconfig;
import io.paddock.common.protocol.SetData;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.SpaceOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How an ensemble agrees on its capacity, and keeps it across leader changes. {@link SpaceChecker} judges every transaction of these scenarios. */
class SpaceScenarioTest {

    private static final long SMALL = 20_000;
    private static final long LARGE = 1_000_000;
    private static final int REFUSED = ErrorCode.QUOTA_EXCEEDED.code();
    private static final int EPHEMERAL = 1;

    private Stage stage = ClientStage.stage(3, 0, Variant.USUAL);
    private ClientStage clients;

    /** Starts the servers with these tree limits, by server id. The voter with the highest id leads. */
    private void start(long... treeBytes) {
        for (int i = 0; i < treeBytes.length; i++) {
            stage.peer(i + 1).space().limitTree(treeBytes[i]);
        }
        clients = new ClientStage(stage);
    }

    private static Create create(String path, int bytes, int flags) {
        return new Create(OpCode.CREATE, Path.of(path), new byte[bytes], Acl.OPEN, flags, 0);
    }

    /** 40 kB, which is more than {@link #SMALL}. */
    private static ClientRequest[] leak(String prefix) {
        return IntStream.range(0, 40)
                .mapToObj(i -> create(prefix + i, 1_000, 0))
                .toArray(ClientRequest[]::new);
    }

    /** Sends a pipeline. The list grows by the error of each response. */
    private static List<Integer> send(ClientSession session, ClientRequest... requests) {
        List<Integer> errors = new ArrayList<>();
        for (ClientRequest request : requests) {
            session.send(request, response -> errors.add(response.errOfAnyPart()));
        }
        return errors;
    }

    private List<Integer> call(ClientSession session, ClientRequest... requests) {
        List<Integer> errors = send(session, requests);
        clients.requireKept(session);
        return errors;
    }

    /** By server id. The leader comes last, or it would hand over to a follower whose report is still in flight. */
    private void setDisks(DiskLevel... levels) {
        for (int i = 0; i < levels.length; i++) {
            stage.peer(i + 1).space().setDisk(levels[i]);
            stage.pass(100);
        }
        requireAgreement();
    }

    private void requireAgreement() {
        SpaceFaults.requireAgreement(stage.simulation());
    }

    private Capacity enforcedAt(long sid) {
        return stage.peer(sid).process().space().enforced();
    }

    private void reconfigure(String joining, String leaving) {
        ClientSession administrator = clients.newClient(30_000, List.of(new AuthId("super", "")));
        clients.reconnect(administrator, 3);
        assertThat(call(administrator, new Reconfig(joining, leaving, null, -1)))
                .containsExactly(0);
        requireAgreement();
    }

    @Test
    void theSmallestVoterLimitsTheTreeAndAnObserverDoesNot() {
        stage = ClientStage.stage(3, 1, Variant.USUAL);
        start(SMALL, Capacity.NO_LIMIT, LARGE, SMALL / 2);
        stage.peer(4).space().setDisk(DELETES_ONLY);
        requireAgreement();

        assertThat(call(clients.connect(4), leak("/n"))).startsWith(0).endsWith(REFUSED);
        assertThat(stage.peer(1).tree().heapBytes()).isBetween(SMALL - 1_200, SMALL);
        clients.finish(RarePath.REFUSED_FOR_TREE);
    }

    @Test
    void aFullTreeAcceptsLocksDeletesAndWritesThatDoNotGrow() {
        start(SMALL, SMALL, SMALL);
        ClientSession client = clients.connect(1);
        call(client, leak("/n"));
        call(
                client,
                IntStream.range(0, 15).mapToObj(i -> create("/empty" + i, 0, 0)).toArray(ClientRequest[]::new));

        assertThat(call(
                        client,
                        create("/lock", 100, EPHEMERAL),
                        create("/large", 1_000, EPHEMERAL),
                        new SetData(Path.of("/n0"), new byte[1_000], -1),
                        new SetData(Path.of("/n0"), new byte[1_001], -1),
                        new Multi(List.of(create("/m1", 1_000, 0), new Delete(Path.of("/n1"), -1))),
                        new Delete(Path.of("/n2"), -1),
                        create("/m2", 500, 0)))
                .containsExactly(0, REFUSED, 0, REFUSED, 0, 0, 0);
        clients.finish(RarePath.RESERVE_USED);
    }

    @Test
    void aNewLeaderLimitsTheWritesThatAreForwardedAgain() {
        start(SMALL, LARGE, LARGE);
        ClientSession client = clients.connect(2);
        send(client, create("/first", 10_000, 0));
        clients.settle();
        stage.isolate(3);
        List<Integer> errors = send(client, leak("/n"));
        stage.pass(50);

        assertThat(clients.replaceLeader(1, 2).sid()).isEqualTo(2);
        clients.requireKept(client);
        assertThat(errors).hasSize(40).startsWith(0).endsWith(REFUSED);
        assertThat(stage.peer(1).tree().heapBytes()).isLessThanOrEqualTo(SMALL);
        clients.finish(RarePath.WRITE_FORWARDED_AGAIN);
    }

    @Test
    void aServerCountsTheSameHeapAfterARestartAndAfterASnap() {
        start(LARGE, LARGE, LARGE);
        ClientSession client = clients.connect(3);
        call(
                client,
                create("/a/child", 40_000, 0),
                new Delete(Path.of("/a/child"), -1),
                create("/b/lock", 1, EPHEMERAL));
        stage.peer(1).storage().snapshot(stage.peer(1).tree());
        stage.pass(200);
        stage.peer(1).kill("to load its snapshot");
        stage.boot(1);
        clients.awaitAllServing();
        stage.peer(2).wipe();
        stage.boot(2);
        clients.awaitAllServing();

        assertThat(stage.peer(1).tree().heapBytes())
                .isEqualTo(stage.peer(2).tree().heapBytes())
                .isEqualTo(stage.peer(3).tree().heapBytes());
    }

    @Test
    void theLimitOfADisconnectedVoterStaysUntilItReportsAnother() {
        start(SMALL, LARGE, LARGE);
        stage.peer(1).kill("to get more heap");
        stage.pass(3_000);
        ClientSession client = clients.connect(2);
        assertThat(call(client, leak("/n"))).endsWith(REFUSED);

        stage.peer(1).space().limitTree(LARGE);
        stage.boot(1);
        requireAgreement();
        assertThat(call(client, leak("/more"))).containsOnly(0);
    }

    @Test
    void aVoterThatReturnsWithZooKeeperHasNoLimitAndGetsNoCapacity() {
        start(SMALL, LARGE, LARGE);
        stage.peer(1).kill("for a downgrade");
        stage.peer(1).space().imitateZooKeeper();
        stage.boot(1);
        requireAgreement();
        assertThat(call(clients.connect(1), leak("/n"))).containsOnly(0);

        setDisks(NORMAL, DELETES_ONLY, NORMAL);
        assertThat(enforcedAt(1)).isNull();
        assertThat(enforcedAt(2)).isEqualTo(new Capacity(LARGE, NORMAL));
    }

    @Test
    void theLeaderRefusesForServersThatDoNotKnowOfTheFullDisks() {
        stage = ClientStage.stage(3, 1, Variant.USUAL);
        stage.peer(4).space().imitateZooKeeper();
        start();
        setDisks(DELETES_ONLY, DELETES_ONLY, DELETES_ONLY);

        assertThat(call(clients.connect(4), ClientStage.set(ClientStage.A), new Delete(ClientStage.A, -1)))
                .containsExactly(REFUSED, 0);
        clients.finish(RarePath.REFUSED_FOR_DISK);
    }

    @Test
    void aReconfigurationRemovesAndAddsTheLimitOfAVoter() {
        stage = Stage.ofChangingMembers(3, 1);
        start(SMALL, LARGE, LARGE, LARGE);
        reconfigure(null, "1");
        assertThat(enforcedAt(3).treeBytes()).isEqualTo(LARGE);

        reconfigure(Members.line(1, true), null);
        assertThat(enforcedAt(3).treeBytes()).isEqualTo(SMALL);

        reconfigure(Members.line(1, false), null);
        assertThat(enforcedAt(3).treeBytes()).isEqualTo(LARGE);

        reconfigure(Members.line(1, true), null);
        assertThat(enforcedAt(3).treeBytes()).isEqualTo(SMALL);
    }

    @Test
    void aServerThatConnectedBeforeItGotItsVoteLimitsTheTree() {
        stage = Stage.ofChangingMembers(3, 1);
        start(LARGE, LARGE, LARGE, SMALL);
        requireAgreement();
        assertThat(enforcedAt(3).treeBytes()).isEqualTo(LARGE);

        reconfigure(Members.line(4, true), null);
        assertThat(enforcedAt(3).treeBytes()).isEqualTo(SMALL);
    }

    @Test
    void aFollowerWithAFullDiskStopsNothingUntilTheQuorumNeedsIt() {
        start();
        ClientSession client = clients.connect(1);
        setDisks(DELETES_ONLY, NORMAL, NORMAL);
        assertThat(call(client, create("/n", 1, 0))).containsExactly(0);

        stage.peer(2).kill("so that the quorum needs server 1");
        stage.pass(200);
        assertThat(call(client, create("/m", 1, 0), new Delete(Path.of("/n"), -1)))
                .containsExactly(REFUSED, 0);

        stage.boot(2);
        requireAgreement();
        assertThat(call(client, create("/m", 1, 0))).containsExactly(0);
    }

    @Test
    void aLeaderWithAFullDiskHandsOverWithoutRefusingAWrite() {
        start();
        ClientSession client = clients.connect(3);
        stage.peer(3).space().setDisk(DELETES_ONLY);
        List<Integer> errors = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            client.send(create("/n" + i, 1, 0), response -> errors.add(response.err()));
            stage.pass(2);
        }
        requireAgreement();

        clients.requireKept(client);
        assertThat(errors).hasSize(100).containsOnly(0);
        assertThat(stage.peer(3).leads()).isFalse();
    }

    @Test
    void theLeaderKeepsLeadingIfNoSuccessorWouldAcceptMoreWrites() {
        start();
        setDisks(NO_GROWTH, NO_GROWTH, NO_GROWTH);
        setDisks(NORMAL, NO_GROWTH, NO_GROWTH);

        assertThat(stage.simulation().world().witness().establishedCount()).isOne();
        assertThat(call(
                        clients.connect(1),
                        create("/n", 1, 0),
                        create("/lock", 1, EPHEMERAL),
                        ClientStage.set(ClientStage.A)))
                .containsExactly(REFUSED, 0, 0);
    }

    @Test
    void anObserverMasterRelaysTheCapacityAndItsObserverRefusesWithoutATransaction() {
        stage = ClientStage.stage(3, 1, Variant.OBSERVER_MASTERS);
        start();
        assertThat(clients.masterOf(4)).isNotEqualTo(3);
        ClientSession client = clients.connect(4);
        setDisks(DELETES_ONLY, DELETES_ONLY, DELETES_ONLY);
        long zxid = stage.peer(3).tree().lastZxid();

        assertThat(call(
                        client,
                        new Delete(ClientStage.A, -1),
                        ClientStage.createRequest(ClientStage.A),
                        new GetData(ClientStage.A, false),
                        new Delete(ClientStage.B, -1)))
                .containsExactly(0, REFUSED, ErrorCode.NO_NODE.code(), 0);
        assertThat(stage.peer(3).tree().lastZxid()).isEqualTo(zxid + 2);

        setDisks(NORMAL, NORMAL, NORMAL);
        assertThat(call(client, ClientStage.createRequest(ClientStage.A))).containsExactly(0);
        clients.finish(RarePath.REFUSED_WITHOUT_TXN);
    }

    @Test
    void theLimitsPerSessionAndPerZnodeCountWritesInFlight() {
        stage.peer(3).space().limit(new SpaceOptions(LARGE, LARGE, 1, 4, ErrorCode.QUOTA_EXCEEDED));
        start();

        assertThat(call(
                        clients.connect(1),
                        create("/a/first", 1, EPHEMERAL),
                        create("/a/second", 1, EPHEMERAL),
                        create("/fourth", 1, 0),
                        create("/fifth", 1, 0)))
                .containsExactly(0, REFUSED, 0, REFUSED);
        clients.finish(RarePath.REFUSED_FOR_EPHEMERALS, RarePath.REFUSED_FOR_CHILDREN);
    }

    @Test
    void sessionsThatOpenAtOnceStayWithinTheLimitAndARefusedClientMayRetry() {
        start(SMALL, SMALL, SMALL);
        List<ClientSession> sessions = new ArrayList<>();
        for (int i = 0; i < 1_050; i++) {
            sessions.add(clients.newClient(30_000, ClientSession.ANYBODY));
            sessions.get(i).connect(stage.peer(1 + i % 3), 0);
        }
        stage.pass(500);
        clients.settle();
        assertThat(stage.peer(3).tree().sessions()).hasSize(1_024);
        assertThat(sessions).noneMatch(ClientSession::isExpired);

        sessions.stream()
                .filter(ClientSession::isEstablished)
                .findFirst()
                .orElseThrow()
                .send(new CloseSession());
        clients.settle();
        clients.reconnect(
                sessions.stream()
                        .filter(session -> session.id() == 0)
                        .findFirst()
                        .orElseThrow(),
                1);
        clients.finish(RarePath.REFUSED_FOR_SESSIONS);
    }
}
