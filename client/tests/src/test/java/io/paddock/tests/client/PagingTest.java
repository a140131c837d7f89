package io.paddock.tests.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.BlockingClient;
import io.paddock.client.ChildPage;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.client.SessionState;
import io.paddock.client.Transaction;
import io.paddock.testsupport.ServerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The client's paging, with Paddock and ZooKeeper. */
@Timeout(120)
@Tag("long")
class PagingTest {

    private static final List<String> NAMES =
            IntStream.range(0, 5_000).mapToObj(i -> "n" + i).toList();

    @TempDir
    private Path directory;

    @Test
    void deletesBetweenPagesHideNoChildOfTheSameMulti() throws Exception {
        try (ServerProcess server = ServerKind.PADDOCK.start(directory);
                Client client = Client.open(server.connectString())) {
            BlockingClient blocking = fill(client);
            List<String> listed = new ArrayList<>();
            for (Iterator<String> names = blocking.iterateChildren("/p"); names.hasNext(); ) {
                listed.add(names.next());
                if (listed.size() % 100 == 0) {
                    blocking.delete("/p/" + listed.get(listed.size() - 1), Client.ANY_VERSION);
                }
            }
            assertThat(listed.stream().sorted())
                    .isEqualTo(NAMES.stream().sorted().toList());

            ChildPage first = blocking.await(client.getChildPage("/p"));
            Transaction replace = new Transaction();
            blocking.getChildren("/p").names().forEach(name -> replace.delete("/p/" + name, Client.ANY_VERSION));
            replace.delete("/p", Client.ANY_VERSION);
            replace.create(NewNode.persistent("/p"));
            blocking.commit(replace);
            assertThatThrownBy(() -> blocking.await(first.next().read())).isInstanceOf(RefusedException.NoNode.class);
        }
    }

    @Test
    void zooKeeperGetsAPlainGetChildrenAndKeepsTheConnection() throws Exception {
        List<SessionState> states = new CopyOnWriteArrayList<>();
        try (ServerProcess server = ServerKind.APACHE.start(directory);
                Client client = Client.builder(server.connectString())
                        .listener(states::add)
                        .open()) {
            BlockingClient blocking = fill(client);
            CompletableFuture<ChildPage> page = client.getChildPage("/p");
            blocking.create(NewNode.persistent("/p/later"));
            assertThat(page.get().names().stream().sorted())
                    .isEqualTo(NAMES.stream().sorted().toList());
            assertThat(page.get().next()).isNull();
            assertThat(states).containsExactly(SessionState.CONNECTED);
        }
    }

    private static BlockingClient fill(Client client) throws InterruptedException {
        client.blocking().create(NewNode.persistent("/p"));
        for (List<String> names : List.of(NAMES.subList(0, 3_500), NAMES.subList(3_500, NAMES.size()))) {
            Transaction creates = new Transaction();
            names.forEach(name -> creates.create(NewNode.persistent("/p/" + name)));
            client.blocking().commit(creates);
        }
        return client.blocking();
    }
}
