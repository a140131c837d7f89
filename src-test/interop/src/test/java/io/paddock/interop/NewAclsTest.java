package io.paddock.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * ZooKeeper writes a snapshot's ACL table before the znodes, while the tree keeps changing. So a znode can refer to an
 * ACL that is not in the table.
 */
@Tag("long")
class NewAclsTest {
    private static final int ZNODES = 12_000;

    @Test
    void zooKeepersSnapshotsLoadAndTheLogRestoresEachZnodesAcl(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (ServerProcess apache = ServerSetup.of(Installation.apache(), directory)
                        .property("zookeeper.snapCount", "4000")
                        .start();
                Client client = Client.open(apache.connectString())) {
            forAll(client, i -> client.create(NewNode.persistent("/" + i).acl(listOf("created", i))));
            forAll(client, i -> client.setAcl("/" + i, listOf("set", i), Client.ANY_VERSION));
        }

        try (ServerProcess next =
                        ServerSetup.of(Installation.paddock(), directory).start();
                Client client = Client.open(next.connectString())) {
            forAll(
                    client,
                    i -> client.getAcl("/" + i)
                            .thenAccept(found -> assertThat(found.acl()).isEqualTo(listOf("set", i))));
            assertThat(next.log()).doesNotContain("which is not in the ACL table", "Access to such a znode is denied");
        }
    }

    private static void forAll(Client client, IntFunction<CompletableFuture<?>> request) throws InterruptedException {
        client.blocking()
                .await(CompletableFuture.allOf(
                        IntStream.range(0, ZNODES).mapToObj(request).toArray(CompletableFuture<?>[]::new)));
    }

    private static List<Acl> listOf(String user, int number) {
        return List.of(new Acl(Acl.ALL, AuthId.ANYONE), new Acl(Acl.ALL, new AuthId("digest", user + number + ":x")));
    }
}
