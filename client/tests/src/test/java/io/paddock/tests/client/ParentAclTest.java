package io.paddock.tests.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.AccessList;
import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.client.Transaction;
import io.paddock.client.recipes.PersistentNode;
import io.paddock.common.Acl;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ACL of the missing parents of a znode that has an ACL, with both servers. */
@Tag("long")
class ParentAclTest extends ClientSuite {

    private static final List<Acl> BOB_WRITES = AccessList.empty()
            .digest("bob", "secret", Acl.WRITE)
            .digest("eve", "secret", Acl.READ)
            .anyone(Acl.READ)
            .toList();

    /** Creates a znode with {@link #BOB_WRITES} in {@code top/parent}. */
    private interface Creation extends BiFunction<Client, String, CompletableFuture<?>> {}

    private static final List<Creation> CREATIONS = List.of(
            (client, top) -> client.create(znode(top + "/parent/n").withParents()),
            (client, top) ->
                    client.create(znode(top + "/parent/n").protectedSequential().withContainerParents()),
            (client, top) -> client.createOrSet(znode(top + "/parent/n").withParents()),
            (client, top) -> PersistentNode.keep(
                            client, NewNode.ephemeral(top + "/parent/n").acl(BOB_WRITES))
                    .created(),
            (client, top) -> client.namespace(top + "/parent").create(znode("/n")),
            (client, top) -> client.namespace(top).create(znode("/parent/n").withParents()),
            (client, top) -> client.namespace(top + "/parent/n").create(znode("/")),
            (client, top) -> {
                Transaction both = new Transaction();
                both.create(NewNode.persistent("/open"));
                both.create(znode("/n"));
                return client.namespace(top + "/parent").commit(both);
            });

    private static NewNode znode(String path) {
        return NewNode.persistent(path).acl(BOB_WRITES);
    }

    private static String newTop() {
        return "/" + UUID.randomUUID();
    }

    private static ClientBuilder as(String user) {
        return Client.builder(server.connectString()).auth("digest", user + ":secret");
    }

    @Test
    void onlyTheWritersAndAnAuthenticatedCreatorControlTheParents() throws Exception {
        AccessList writers = AccessList.empty().anyone(Acl.READ | Acl.CREATE).digest("bob", "secret", Acl.ALL);
        assertParents(client().async(), writers);
        assertParents(opened(as("alice")), writers.digest("alice", "secret", Acl.WRITE | Acl.DELETE | Acl.ADMIN));
    }

    @Test
    void aDefaultAclDecidesEvenIfItIsOpen() throws Exception {
        assertParents(
                opened(as("alice").defaultAcl(Acl.OPEN)), AccessList.empty().anyone(Acl.ALL));
    }

    private void assertParents(Client creator, AccessList expected) throws Exception {
        BlockingClient bob = opened(as("bob")).blocking();
        for (Creation creation : CREATIONS) {
            String top = newTop();
            creation.apply(creator, top).get();
            for (String parent : List.of(top, top + "/parent")) {
                assertThat(bob.getAcl(parent).acl())
                        .as("creation %d", CREATIONS.indexOf(creation))
                        .isEqualTo(expected.toList());
            }
        }
    }

    @Test
    void aStrangerCanAddASiblingButCannotReplaceTheZnode() throws Exception {
        String top = newTop();
        BlockingClient alice = opened(
                        Client.builder(server.connectString() + top).auth("digest", "alice:secret"))
                .blocking();
        alice.create(NewNode.persistent("/a/n")
                .acl(AccessList.empty().creator(Acl.ALL).toList())
                .withParents());

        BlockingClient stranger = client();
        stranger.create(NewNode.persistent(top + "/a/sibling"));
        assertThatThrownBy(() -> stranger.delete(top + "/a/n", Client.ANY_VERSION))
                .isInstanceOf(RefusedException.NoAuth.class);
        assertThatThrownBy(() -> stranger.setAcl(top, Acl.OPEN, Client.ANY_VERSION))
                .isInstanceOf(RefusedException.NoAuth.class);
        alice.deleteRecursive("/");
        assertThat(stranger.exists(top)).isEmpty();
    }

    @Test
    void theParentsOfAZnodeThatEverybodyMayWriteStayOpen() throws Exception {
        String top = newTop();
        BlockingClient alice = opened(as("alice")).blocking();
        alice.create(NewNode.persistent(top + "/n").withParents());
        assertThat(alice.getAcl(top).acl()).isEqualTo(Acl.OPEN);
    }

    @Test
    void noAnonymousClientCanReplaceAReadOnlyZnode() throws Exception {
        BlockingClient anonymous = client();
        for (NewNode node : List.of(NewNode.persistent(newTop() + "/n"), NewNode.ephemeral(newTop() + "/n"))) {
            anonymous.create(node.acl(Acl.READ_ONLY).withParents());
            assertThatThrownBy(() -> anonymous.delete(node.path(), Client.ANY_VERSION))
                    .isInstanceOf(RefusedException.NoAuth.class);
        }
    }

    @Test
    void anInvalidAclCreatesNoParent() throws Exception {
        String top = newTop();
        BlockingClient anonymous = client();
        NewNode node = NewNode.persistent(top + "/n")
                .acl(AccessList.empty().creator(Acl.ALL).toList());
        assertThatThrownBy(() -> anonymous.create(node.withParents())).isInstanceOf(RefusedException.class);
        assertThat(anonymous.exists(top)).isEmpty();
    }
}
