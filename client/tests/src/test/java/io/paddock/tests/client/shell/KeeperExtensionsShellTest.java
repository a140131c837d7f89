package io.paddock.tests.client.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.AccessList;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Transaction;
import io.paddock.common.Acl;
import io.paddock.testing.TestServer;
import io.paddock.testing.TestSetup;
import io.paddock.testsupport.FourLetterWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With Keeper's extensions the shell sends fewer requests, and prints the same. */
@Timeout(120)
@Tag("long")
class KeeperExtensionsShellTest {

    private static final int LEAVES = 100;

    @TempDir
    private Path folder;

    private record Run(String out, String err, List<String> exported, long requests) {}

    @Test
    void theOutputIsTheSameWithFewerRequests() throws Exception {
        TestSetup setup = new TestSetup().directory(folder.resolve("data"));
        try (TestServer server = TestServer.start(setup);
                Client client = Client.open(server.connectString())) {
            Transaction creates = new Transaction();
            for (String parent : List.of("/app", "/app/inner", "/app/guarded")) {
                creates.create(NewNode.persistent(parent));
                for (int i = 0; i < LEAVES; i++) {
                    creates.create(NewNode.persistent(parent + "/" + i).data(i == 0 ? null : new byte[i - 1]));
                }
            }
            creates.create(NewNode.persistent("/app/guarded/secret")
                    .acl(AccessList.empty().anyone(Acl.ADMIN).toList()));
            client.blocking().commit(creates);
        }
        Run without = run(setup);
        Run with = run(setup.set("keeperExtensions", "true"));

        assertThat(with.out).isEqualTo(without.out).contains("/app/inner/99");
        assertThat(with.err).isEqualTo(without.err).contains("Insufficient permission : /app/guarded/secret");
        assertThat(with.exported).isEqualTo(without.exported).hasSize(3 * LEAVES + 3);
        // Per leaf of a readable parent, export saves two requests and the other commands one.
        assertThat(without.requests - with.requests).isGreaterThan(7 * LEAVES);
    }

    private Run run(TestSetup setup) throws Exception {
        Path file = folder.resolve("app.jsonl");
        Files.deleteIfExists(file);
        try (TestServer server = TestServer.start(setup)) {
            List<String> commands = List.of(
                    "ls -l /app",
                    "find /app --larger 50",
                    "export /app " + file,
                    "ls -R /app",
                    "create /gone",
                    "create /gone/child",
                    "deleteall /gone",
                    "deleteall /gone");
            ShellOutcome outcome = ShellKind.PADDOCK.run(folder, commands, "-q", "-server", server.connectString());
            List<String> lines = Files.readAllLines(file);
            return new Run(
                    outcome.out(),
                    outcome.err(),
                    lines.stream().filter(line -> line.startsWith("{\"path\"")).toList(),
                    requests(server));
        }
    }

    private static long requests(TestServer server) throws IOException {
        return Long.parseLong(FourLetterWord.srvr(server.port(), "Received"));
    }
}
