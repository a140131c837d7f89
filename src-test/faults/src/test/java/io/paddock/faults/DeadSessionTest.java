package io.paddock.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.wire.WireInput;
import io.paddock.testing.TestServer;
import io.paddock.testing.TestSetup;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A snapshot may hold ephemerals whose session is in no table: they are removed at the start, without a transaction
 * (server semantics, S12). What clients were told afterwards must not depend on a later snapshot.
 */
class DeadSessionTest {

    @TempDir
    private Path directory;

    @Test
    void aNodeInThePlaceOfADeadEphemeralSurvivesAKill() throws Exception {
        Path data = directory.resolve("data");
        DataFixture fixture = DataFixture.all()
                .filter(one -> one.name().equals("dead-session"))
                .findAny()
                .orElseThrow();
        fixture.copyDataTo(data);
        // Without a log nothing is replayed: only the removal asks for a snapshot.
        Files.delete(data.resolve("version-2/log.9"));
        byte[] old = Files.readAllBytes(data.resolve("version-2/snapshot.8"));
        Path killed = directory.resolve("killed");
        TestServer server = TestServer.start(new TestSetup().directory(data));
        assertThat(data.resolve("version-2/snapshot.8"))
                .as("the removal is on disk before anybody is served")
                .satisfies(snapshot -> assertThat(Files.readAllBytes(snapshot)).isNotEqualTo(old));
        try (RawClient client = RawClient.session(server.port())) {
            client.ok(Op.CREATE, Requests.create("/orphan", new byte[] {1, 2}, 0));
            FileTree.copy(data, killed); // What a kill at this moment leaves.
        }
        server.close();
        assertKept(killed);
        // A fall back to the snapshot that still holds the ephemeral.
        Files.write(data.resolve("version-2/snapshot.8"), old);
        assertKept(data);
    }

    private void assertKept(Path data) throws Exception {
        TestServer server = TestServer.start(new TestSetup().directory(data));
        try (RawClient client = RawClient.session(server.port())) {
            WireInput in =
                    client.ok(Op.GET_DATA, Requests.read("/orphan", false)).in();
            assertThat(in.buffer()).containsExactly(1, 2);
        }
        server.close();
    }
}
