package io.paddock.tests.client.recipes;

import static io.paddock.tests.client.ClientSuite.SOON;
import static io.paddock.tests.client.ClientSuite.bytes;
import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.client.recipes.Codec;
import io.paddock.client.recipes.NodeCache;
import io.paddock.client.recipes.PersistentNode;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The persistent node and the node cache, with the faults of the testing kit. */
@PaddockTest
@Timeout(60)
@Tag("long")
class NodeRecipesTest {

    private static final Codec<Integer> NUMBER = Codec.text().map(Integer::valueOf, String::valueOf);

    private TestServer server;
    private Client client;
    private BlockingClient other;

    @BeforeEach
    void connect(TestServer started) throws Exception {
        server = started;
        client = Client.builder(server.connectString()).renewSession().open();
        other = Client.open(server.connectString()).blocking();
        client.connected().get();
        other.sync("/");
    }

    @AfterEach
    void disconnect() {
        client.close();
        other.async().close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPersistentNodeSurvivesLostResponsesExpiryAndOtherClients(boolean sequential) throws Exception {
        other.create(NewNode.persistent("/app"));
        NewNode template = NewNode.ephemeral("/app/n").data("1");
        server.breakBeforeNextAnswer();
        PersistentNode node = PersistentNode.keep(client, sequential ? template.sequential() : template);
        node.created().get();
        awaitKept(node, "1");

        server.breakBeforeNextAnswer();
        node.update(bytes("2")).get();
        awaitKept(node, "2");

        server.expire(session());
        awaitKept(node, "2");
        other.setData(node.path(), bytes("foreign"), Client.ANY_VERSION);
        awaitKept(node, "2");
        other.delete(node.path(), Client.ANY_VERSION);
        awaitKept(node, "2");

        server.breakBeforeNextWrite();
        node.closeAsync().get();
        assertThat(other.getChildren("/app").names()).isEmpty();
    }

    @Test
    void eachUpdateWritesOnceAndTheLastConcurrentUpdateWins() throws Exception {
        PersistentNode node = PersistentNode.keep(client, NewNode.ephemeral("/app/n"));
        node.created().get();
        for (int i = 0; i < 50; i++) {
            node.update(bytes("" + i)).get();
        }
        assertThat(client.blocking().getData("/app/n").version()).isEqualTo(50);
        CompletableFuture.allOf(IntStream.range(0, 50)
                        .mapToObj(i -> node.update(bytes("x" + i)))
                        .toArray(CompletableFuture<?>[]::new))
                .get();
        awaitKept(node, "x49");
    }

    @Test
    void aNodeThatIsClosedDuringItsCreationIsDeleted() throws Exception {
        other.create(NewNode.persistent("/app"));
        server.breakBeforeNextAnswer();
        PersistentNode.keep(client, NewNode.ephemeral("/app/n").sequential())
                .closeAsync()
                .get();
        assertThat(other.getChildren("/app").names()).isEmpty();
        client.blocking().sync("/");
        assertThat(other.getChildren("/app").names()).isEmpty();
    }

    @Test
    void aProtectedNodeGetsOnePrefix() throws Exception {
        PersistentNode node = PersistentNode.keep(
                client, NewNode.ephemeral("/app/n-").protectedSequential().withParents());
        node.created().get();
        assertThat(node.path()).matches("/app/_c_.{36}-n-\\d{10}");
    }

    @Test
    void aPersistentNodeMustBeEphemeral() {
        assertThatThrownBy(() -> PersistentNode.keep(client, NewNode.persistent("/n")))
                .hasMessageContaining("NewNode.ephemeral");
    }

    @Test
    void aNodeCacheFollowsThroughFaultsAndKeepsItsLastValidValue() throws Exception {
        NodeCache<Integer> cache =
                NodeCache.follow(client, "/n", NUMBER).ready().get();
        List<Optional<Integer>> seen = new CopyOnWriteArrayList<>();
        cache.addListener(seen::add);
        other.create(NewNode.persistent("/n").data("1"));
        eventually(SOON, () -> assertThat(cache.current()).contains(1));

        server.breakBeforeNextWrite();
        cache.update(old -> old + 1).get();
        eventually(SOON, () -> assertThat(cache.current()).contains(2));
        server.breakBeforeNextAnswer();
        assertThatThrownBy(cache.update(old -> old + 1)::get).hasCauseInstanceOf(MayHaveHappenedException.class);
        eventually(SOON, () -> assertThat(cache.current()).contains(3));

        other.setData("/n", bytes("three"), Client.ANY_VERSION);
        assertThatThrownBy(cache.update(old -> 0)::get).hasCauseInstanceOf(NumberFormatException.class);
        assertThatThrownBy(NodeCache.follow(client, "/n", NUMBER).ready()::get)
                .hasCauseInstanceOf(NumberFormatException.class);
        assertThat(cache.current()).contains(3);

        server.expire(session());
        other.delete("/n", Client.ANY_VERSION);
        eventually(
                SOON,
                () -> assertThat(seen)
                        .containsExactly(Optional.of(1), Optional.of(2), Optional.of(3), Optional.empty()));
        cache.close();
        cache.ended().get();
    }

    @Test
    void aNodeCacheEndsWithItsClientsLastSession() throws Exception {
        NodeCache<byte[]> cache =
                NodeCache.follow(other.async(), "/n", Codec.bytes()).ready().get();
        server.expire(other.async().session().orElseThrow().id());
        assertThatThrownBy(cache.ended()::get).hasCauseInstanceOf(DidNotHappenException.class);
    }

    @Test
    void aCodecWrapsCheckedExceptions() {
        Codec<String> broken = Codec.of(Codec.text()::encode, data -> {
            throw new IOException("truncated");
        });
        assertThatThrownBy(() -> broken.decode(new byte[0]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("truncated");
    }

    private void awaitKept(PersistentNode node, String data) {
        eventually(SOON, () -> {
            NodeData found = other.getData(node.path());
            assertThat(found.text()).isEqualTo(data);
            assertThat(found.stat().ephemeralOwner()).isEqualTo(session());
            assertThat(other.getChildren("/app").names()).hasSize(1);
        });
    }

    private long session() {
        return client.session().orElseThrow().id();
    }
}
