package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.CheckVersion;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetAcl;
import io.paddock.common.protocol.GetAllChildrenNumber;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.SetAcl;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients with different identities. A1 to A3 check every write, read and event, so a scenario only has to ask. */
class AclScenarioTest {
    private static final Path PARENT = AclRequests.PATHS.get(0);
    private static final Path CHILD = PARENT.child("a");
    private static final String ANN = "ann:1";
    private static final List<Acl> ONLY_ANN = List.of(new Acl(Acl.ALL, Caller.digest(ANN)));

    private final Stage stage = ClientStage.stage(3, 0, Variant.USUAL);
    private final ClientStage clients = new ClientStage(stage);
    /** At a follower, so that the leader must be sent the identities. */
    private final ClientSession ann = clients.connect(1);

    private final ClientSession other = clients.connect(2);

    AclScenarioTest() {
        ann.addCredentials(ANN);
        ann.send(create(PARENT, Acl.OPEN));
        clients.settle();
    }

    /** Each permission is granted alone, and so are all the others without it. */
    @Test
    void eachOperationNeedsItsOwnPermission() {
        for (int permission : List.of(Acl.READ, Acl.WRITE, Acl.CREATE, Acl.DELETE, Acl.ADMIN)) {
            for (int granted : List.of(permission, Acl.ALL & ~permission)) {
                List<Acl> acl = List.of(ONLY_ANN.get(0), new Acl(granted, AuthId.ANYONE));
                ann.send(new SetAcl(PARENT, acl, -1));
                clients.settle();
                List.of(
                                create(CHILD, Acl.OPEN),
                                new Delete(CHILD, -1),
                                set(PARENT),
                                new SetAcl(PARENT, acl, -1),
                                new Multi(List.of(new CheckVersion(PARENT, -1))),
                                new Exists(PARENT, false),
                                new GetChildren(PARENT, false),
                                new GetAllChildrenNumber(PARENT),
                                new MultiRead(List.of(new GetData(PARENT, false))),
                                new GetAcl(PARENT))
                        .forEach(other::send);
                clients.settle();
            }
        }
        clients.finish(RarePath.READ_DENIED, RarePath.ACL_MASKED);
    }

    @Test
    void anAclIsEnforcedOnWritesBeforeItIsCommitted() {
        clients.hangDisks(200, 1, 2, 3);
        ann.send(new SetAcl(PARENT, ONLY_ANN, -1));
        stage.pass(50);
        assertThat(errorOf(other, set(PARENT))).isEqualTo(ErrorCode.NO_AUTH.code());
    }

    @Test
    void theAuthSchemeExpandsToTheAuthenticatedUsersOfTheConnection() {
        Create create = create(CHILD, List.of(new Acl(Acl.ALL, new AuthId("auth", ""))));
        assertThat(errorOf(other, create)).isEqualTo(ErrorCode.INVALID_ACL.code());
        assertThat(errorOf(ann, create)).isZero();
        assertThat(errorOf(other, set(CHILD))).isEqualTo(ErrorCode.NO_AUTH.code());
    }

    @Test
    void anAddressMustMatchEveryBitOfTheNetwork() {
        ann.send(new SetAcl(PARENT, List.of(new Acl(Acl.ALL, new AuthId("ip", "127.0.0.128/25"))), -1));
        ClientSession inside = clients.newClient(30_000, List.of(new AuthId("ip", "127.0.0.130")));
        clients.reconnect(inside, 3);
        clients.settle();
        assertThat(errorOf(inside, set(PARENT))).isZero();
        assertThat(errorOf(other, set(PARENT))).isEqualTo(ErrorCode.NO_AUTH.code());
    }

    /** The first read is deferred, and the second waits for the write before it. The auth packet is decoded before either is served. */
    @Test
    void credentialsDoNotCountForEarlierRequests() {
        restrict();
        for (int i = 0; i < 8; i++) { // The order of the server's threads decides which of them serves the read.
            ClientSession client = clients.connect(2);
            stage.peer(2).pause(50);
            client.send(set(A));
            client.send(new GetData(PARENT, false));
            client.send(set(PARENT));
            client.send(new GetData(PARENT, false));
            client.addCredentials(ANN);
            assertThat(errorOf(client, new GetData(PARENT, false))).isZero();
        }
        clients.finish(RarePath.READ_DENIED);
    }

    /** No event may follow, even when the znode has become readable. */
    @Test
    void aDeniedReadSetsNoWatch() {
        restrict();
        other.send(new Exists(PARENT, true));
        clients.settle();
        ann.send(new SetAcl(PARENT, Acl.OPEN, -1));
        ann.send(set(PARENT));
        clients.finish(RarePath.READ_DENIED);
    }

    /** The child is open, so only the parent's ACL hides the change of its children. */
    @Test
    void anEventNeedsThePermissionToRead() {
        other.send(new GetData(PARENT, true));
        other.send(new GetChildren(PARENT, true));
        restrict();
        ann.send(create(CHILD, Acl.OPEN));
        ann.send(set(PARENT));
        clients.finish(RarePath.EVENT_HIDDEN);
    }

    @Test
    void aReplayedEventNeedsThePermissionToRead() {
        other.send(new AddWatch(PARENT, AddWatchMode.PERSISTENT));
        restrict();
        for (int i = 0; i < 4; i++) { // A client asks for the replay on half of its connections.
            other.disconnect();
            ann.send(set(PARENT));
            clients.settle();
            clients.reconnect(other, 2);
            clients.settle();
        }
        clients.finish(RarePath.EVENT_HIDDEN_AFTER_RECONNECT);
    }

    /** The replay has the change of the data, but not the deletion, which the ACL hides. So the child watch is still due. */
    @Test
    void aChildWatchFiresIfTheReplayHidesTheDeletion() {
        other.send(new AddWatch(PARENT, AddWatchMode.PERSISTENT));
        for (int i = 0; i < 10; i++) { // A client asks for the replay on half of its connections.
            other.send(new GetChildren(PARENT, true));
            clients.settle();
            other.disconnect();
            ann.send(set(PARENT));
            restrict();
            ann.send(new Delete(PARENT, -1));
            clients.settle();
            clients.reconnect(other, 2);
            clients.settle();
            ann.send(create(PARENT, Acl.OPEN));
            clients.settle();
        }
        clients.finish(RarePath.EVENT_HIDDEN_AFTER_RECONNECT);
    }

    @Test
    void aMissedEventWaitsForTheCredentials() {
        other.addCredentials(ANN);
        other.send(new GetData(PARENT, true));
        restrict();
        other.disconnect();
        ann.send(set(PARENT));
        clients.settle();
        other.authenticateAfterWatches(true);
        clients.reconnect(other, 3);
        clients.finish(RarePath.EVENT_AFTER_AUTHENTICATION);
    }

    private void restrict() {
        clients.settle();
        ann.send(new SetAcl(PARENT, ONLY_ANN, -1));
        clients.settle();
    }

    private int errorOf(ClientSession client, ClientRequest request) {
        List<Response> responses = new ArrayList<>();
        client.send(request, responses::add);
        clients.settle();
        return responses.get(0).err();
    }

    private static Create create(Path path, List<Acl> acl) {
        return new Create(OpCode.CREATE, path, new byte[1], acl, 0, 0);
    }
}
