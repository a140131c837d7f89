package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.SetAcl;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients try to get around the limit of a tree whose reserve holds several locks. {@link SpaceChecker} judges every transaction. */
class SpaceBypassScenarioTest {

    private static final long LIMIT = 400_000;
    private static final int EPHEMERAL = 1;

    private final Stage stage = ClientStage.stage(3, 0, Variant.USUAL);
    private final BypassWorkload workload = new BypassWorkload(new Luck(1));
    private final ClientStage clients;
    private ClientSession client;

    SpaceBypassScenarioTest() {
        stage.simulation().peers().values().forEach(peer -> peer.space().limitTree(LIMIT));
        clients = new ClientStage(stage);
        client = clients.connect(2);
        workload.fill(LIMIT).forEach(client::send);
        clients.settle();
    }

    private static Create create(String path, int flags) {
        return new Create(OpCode.CREATE, Path.of(path), new byte[1_500], Acl.OPEN, flags, 0);
    }

    private void sendRandomRounds() {
        for (int round = 1; round <= 500; round++) {
            workload.nextRound().forEach(client::send);
            if (round % 2 == 0) { // A long pipeline would find the reserve taken by its own proposals.
                stage.simulation().awaitResponses(List.of(client));
            }
            if (round % 200 == 0) {
                client.send(new CloseSession());
                clients.settle();
                client = clients.connect(2);
            }
        }
        clients.finish(RarePath.RESERVE_USED, RarePath.REFUSED_FOR_TREE);
    }

    @Test
    void aMultiCannotExchangeAnEphemeralInTheReserveForAPersistentZnode() {
        for (int i = 0; i < 50; i++) {
            Delete release = new Delete(Path.of("/claim"), -1);
            client.send(
                    create("/claim", EPHEMERAL),
                    response -> assertThat(response.err()).isZero());
            client.send(new Multi(List.of(release, create("/done" + i, 0))));
            client.send(release);
            clients.settle();
        }
        assertThat(stage.peer(3).tree().heapBytes()).isLessThanOrEqualTo(LIMIT);
        clients.finish(RarePath.RESERVE_USED, RarePath.REFUSED_FOR_TREE);
    }

    /** Each persistent znode takes over the ACL of an ephemeral, which then leaves. */
    private void inheritAcls() {
        for (int i = 0; i < 30; i++) {
            List<Acl> acl = List.of(new Acl(Acl.ALL, new AuthId("digest", i + ":" + "x".repeat(1_000))));
            client.send(new Create(OpCode.CREATE, Path.of("/claim"), new byte[0], acl, EPHEMERAL, 0));
            client.send(new SetAcl(Path.of("/x/t" + i), acl, -1));
            client.send(new Delete(Path.of("/claim"), -1));
            clients.settle();
        }
        clients.finish(RarePath.REFUSED_FOR_TREE);
    }

    private void lowerLimit() {
        stage.peer(1).kill("to lower its limit");
        stage.peer(1).space().limitTree(LIMIT * 3 / 4);
        stage.boot(1);
        SpaceFaults.requireAgreement(stage.simulation());
    }

    @Test
    void aclsThatOutlastTheirLocksStayWithinTheReserve() {
        inheritAcls();
    }

    @Test
    void locksLeaveNothingBehindOnATreeThatIsFarAboveItsLimit() {
        lowerLimit();
        inheritAcls();
    }

    @Test
    void randomExchangesKeepAFullTreeWithinItsReserve() {
        sendRandomRounds();
    }

    @Test
    void randomExchangesDoNotGrowATreeThatIsFarAboveItsLimit() {
        lowerLimit();
        sendRandomRounds();
    }
}
