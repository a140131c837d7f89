package io.paddock.tests.client.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.AccessList;
import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Transaction;
import io.paddock.common.Acl;
import io.paddock.testing.TestServer;
import io.paddock.testing.TestSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that ZooKeeper's shell does not have, as docs/shell.md describes them. */
@Tag("long")
class SubtreeCommandsTest {

    @TempDir
    private Path folder;

    private TestServer server;

    @BeforeEach
    void startServer() throws InterruptedException {
        server = TestServer.start(new TestSetup().realTime());
        try (Client client = Client.open(server.connectString())) {
            BlockingClient zk = client.blocking();
            zk.create(NewNode.persistent("/app").data("root"));
            zk.create(NewNode.persistent("/app/a").data("hello"));
            zk.create(NewNode.persistent("/app/a/deep").data("x"));
            zk.create(NewNode.persistent("/app/b"));
            zk.setData("/app/b", new byte[] {0, -1}, 0);
            zk.create(NewNode.persistent("/app/null").data((byte[]) null));
            zk.create(NewNode.persistent("/app/acl")
                    .data("v")
                    .acl(AccessList.empty()
                            .anyone(Acl.ALL)
                            .ip("10.0.0.1", Acl.READ)
                            .toList()));
        }
    }

    @AfterEach
    void endServer() {
        server.close();
    }

    @Test
    void aTreeIsDrawnWithItsSizes() throws IOException {
        assertThat(run("tree /app").out()).isEqualTo("""
                /app  4 B, 4 children
                ├── a  5 B, 1 child
                │   └── deep  1 B
                ├── acl  1 B
                ├── b  2 B
                └── null  0 B
                """);
        assertThat(run("tree -L 0 /app").out()).isEqualTo("/app  4 B, 4 children\n");
    }

    @Test
    void aListingThatSkipsAnUnreadableSubtreeShowsTheRestAndFails() throws IOException {
        List<String> listings = List.of("tree /app", "du /app", "find /app");
        for (String listing : listings) {
            assertThat(run(listing).exitCode()).as(listing).isZero();
        }
        run("setAcl /app/a world:anyone:a");
        for (String listing : listings) {
            ShellOutcome outcome = run(listing);
            assertThat(outcome.out()).as(listing).contains("null").doesNotContain("deep");
            assertThat(outcome.err()).startsWith("Insufficient permission : /app/a\nThe result is incomplete");
            assertThat(outcome.exitCode()).as(listing).isEqualTo(1);
        }
    }

    @Test
    void subtreesAreCounted() throws IOException {
        assertThat(run("du --json /app").out()).isEqualTo("""
                {"path":"/app","bytes":13,"nodes":6}
                {"path":"/app/a","bytes":6,"nodes":2}
                {"path":"/app/acl","bytes":1,"nodes":1}
                {"path":"/app/b","bytes":2,"nodes":1}
                {"path":"/app/null","bytes":0,"nodes":1}
                """);
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // Later requests show the result.
    void aTreeOfManyPagesIsListedRankedAndDeleted() throws Exception {
        try (Client client = Client.open(server.connectString())) {
            Transaction creates = new Transaction();
            for (int i = 0; i < 2_500; i++) {
                creates.create(NewNode.persistent("/app/null/" + i));
                creates.create(NewNode.persistent("/app/b/" + i));
                creates.create(NewNode.persistent("/app/b/" + i + "/x"));
            }
            client.blocking().commit(creates);
            for (int i = 0; i < 12; i++) { // Together more than one request or response may hold.
                client.blocking().create(NewNode.persistent("/app/acl/" + "\u4e2d".repeat(50_000) + i));
            }
            StringBuilder deep = new StringBuilder("/app/a");
            for (int i = 0; i < 300; i++) {
                client.create(NewNode.persistent(deep.append("/d").toString()));
            }
            client.blocking().sync("/");

            assertThat(run("du -n 3 --json /app").out()).isEqualTo("""
                    {"path":"/app","bytes":13,"nodes":7818}
                    {"path":"/app/acl","bytes":1,"nodes":13}
                    {"path":"/app/b","bytes":2,"nodes":5001}
                    {"path":"/app/null","bytes":0,"nodes":2501}
                    """);
            assertThat(run("ls -1 /app/null", "ls -R /app/b").out()).hasLineCount(2_500 + 5_001);
            assertThat(run("export /app " + folder.resolve("app.jsonl")).out()).contains("7818 znodes");
            assertThat(run("deleteall /app").exitCode()).isZero();
            assertThat(client.blocking().exists("/app")).isEmpty();
        }
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // The changes may lose the race.
    void deleteAllCopesWithZnodesThatVanishAndAppear() throws Exception {
        try (Client client = Client.open(server.connectString())) {
            Transaction creates = new Transaction();
            Transaction changes = new Transaction();
            for (int i = 1_000; i < 4_000; i++) {
                creates.create(NewNode.ephemeral("/app/b/" + i));
            }
            for (int i = 1_900; i < 4_000; i += 100) {
                changes.delete("/app/b/" + i, Client.ANY_VERSION);
            }
            changes.create(NewNode.persistent("/app/b/new"));
            client.blocking().commit(creates);
            // The shell has listed these znodes by the time its first delete fires the watch.
            client.blocking().exists("/app/b/1000", event -> client.commit(changes));

            ShellOutcome deleteAll = run("deleteall /app/b -b 10");

            assertThat(deleteAll.err()).isEmpty();
            assertThat(deleteAll.exitCode()).isZero();
            assertThat(client.blocking().exists("/app/b")).isEmpty();
        }
    }

    @Test
    void deleteAllRefusesAZnodeThatServersNeverDeleteBeforeTheFirstDelete() throws IOException {
        String before = run("setquota -n 100 /app", "ls -R /").out();
        List<String> refused = List.of("/", "/zookeeper", "/zookeeper/quota");

        ShellOutcome outcome =
                run(refused.stream().map(path -> "deleteall -b 1 " + path).toArray(String[]::new));

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err().lines())
                .hasSameSizeAs(refused)
                .allMatch(line -> line.endsWith("Nothing was deleted."));
        assertThat(run("ls -R /").out()).isEqualTo(before);
        assertThat(ShellKind.PADDOCK
                        .run(folder, List.of("deleteall /"), "-server", server.connectString() + "/app")
                        .exitCode())
                .isZero();
        assertThat(run("ls /").out()).isEqualTo("[zookeeper]\n");
    }

    @Test
    void deleteAllSaysIfItStopsAfterSomeDeletes() throws IOException {
        ShellOutcome outcome = run("setAcl /app/a world:anyone:r", "deleteall -b 1 /app");
        assertThat(outcome.err()).startsWith("A part of /app may already be deleted.\n");
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    @Test
    void createProtectsTheParentsOfAZnodeWithAnAcl() throws IOException {
        run("addauth digest bob:secret", "create -p /new/dir/secret x auth::cdrwa");
        assertThat(run("delete /new/dir/secret", "setAcl /new world:anyone:cdrwa")
                        .err()
                        .lines())
                .containsExactly("Insufficient permission : /new/dir/secret", "Insufficient permission : /new");
    }

    @Test
    void znodesAreFoundByNameOwnerAndAge() throws IOException {
        assertThat(run("find /app --name a*").out()).isEqualTo("/app\n/app/a\n/app/acl\n");
        // Quiet, create says the path too.
        assertThat(run("create -e /app/mine", "find /app --owner any --name mine")
                        .out())
                .isEqualTo("/app/mine\n/app/mine\n");
        assertThat(run("find /app --older 1d").out()).isEmpty();
        assertThat(run("find / --newer 1d --larger 5").out()).isEqualTo("/app/a\n");
        assertThat(run("find /app --older soon").err()).isEqualTo("soon is not a duration: write 30s, 5m, 2h or 7d.\n");
    }

    @Test
    void anExportIsImportedElsewhereWithDataAndLists() throws IOException {
        Path file = folder.resolve("app.jsonl");
        assertThat(run("export --dry-run /app " + file).out())
                .isEqualTo("Would export 6 znodes with 13 B of /app to " + file + "\n");
        assertThat(file).doesNotExist();
        assertThat(run("export /app " + file).out()).isEqualTo("Exported 6 znodes with 13 B of /app to " + file + "\n");
        assertThat(run("export /app " + file).exitCode()).isEqualTo(1);

        assertThat(run("import --dry-run " + file + " /copy").out())
                .startsWith("added /copy\n")
                .endsWith("\nWould create 6, would replace 0, 0 are the same\n");
        assertThat(run("import " + file + " /copy").out()).isEqualTo("Created 6, replaced 0, 0 are the same\n");
        assertThat(run("get -b /copy/b", "get /copy/null", "getAcl --plain /copy/acl", "get /copy/a/deep")
                        .out())
                .isEqualTo("AP8=\nnull\nworld:anyone:cdrwa\nip:10.0.0.1:r\nx\n");
    }

    @Test
    void anImportThatWasInterruptedGoesOnAndConflictsAreTold() throws IOException {
        Path file = folder.resolve("app.jsonl");
        run("export /app " + file, "deleteall /app/a", "set /app/b other");
        ShellOutcome again = run("import " + file);
        assertThat(again.out()).isEqualTo("Created 2, replaced 0, 3 are the same, 1 refused\n");
        assertThat(again.err()).isEqualTo("/app/b already exists with different data\nNot imported: 1; see above.\n");
        assertThat(again.exitCode()).isEqualTo(1);
        assertThat(run("import --overwrite " + file).out()).isEqualTo("Created 0, replaced 1, 5 are the same\n");
        assertThat(run("get -b /app/b").out()).isEqualTo("AP8=\n");
    }

    @Test
    void aResumedExportHoldsNothingThatIsNoLongerSo() throws IOException {
        Path file = folder.resolve("app.jsonl");
        Path part = folder.resolve("app.jsonl.part");
        run("export /app " + file);
        List<String> lines = Files.readAllLines(file);
        Files.writeString(
                part,
                String.join("\n", lines.subList(0, 4)) + "\n" + lines.get(4).substring(0, 9));
        Files.delete(file);
        assertThat(run("export /app " + file).err())
                .isEqualTo("An export to " + file + " was interrupted; the partial export is " + part + ".\n");

        run("set /app/a changed", "delete /app/a/deep", "create /app/a/new");
        assertThat(run("export --resume /app " + file).out())
                .isEqualTo("Exported 6 znodes with 14 B (1 from before) of /app to " + file + "\n");
        assertThat(part).doesNotExist();
        Path fresh = folder.resolve("fresh.jsonl");
        run("export /app " + fresh);
        assertThat(file).hasSameTextualContentAs(fresh);
    }

    @Test
    void aListThatHidesItsPasswordIsNotImported() throws IOException {
        Path file = folder.resolve("app.jsonl");
        run("create /secret x", "create /secret/below y", "setAcl /secret world:anyone:r,digest:bob:aGFzaA==:cdrwa");
        ShellOutcome export = run("export / " + file);
        assertThat(export.exitCode()).isEqualTo(1);
        assertThat(export.err()).startsWith("ACLs with masked password hashes: 1.");

        run("deleteall /app");
        ShellOutcome copy = run("create /copy other", "import " + file + " /copy");
        assertThat(copy.err())
                .startsWith("/copy already exists with different data\n")
                .contains("/copy/secret and its descendants are skipped: its ACL has a masked password hash")
                .doesNotContain("/copy/secret/below");
        assertThat(copy.out()).endsWith("Created 6, replaced 0, 0 are the same, 3 refused\n");
        assertThat(run("get /copy/secret").exitCode()).isEqualTo(1);
        assertThat(run("getAcl --plain /copy/app/acl").out())
                .as("entries keep their order")
                .isEqualTo("world:anyone:cdrwa\nip:10.0.0.1:r\n");
    }

    @Test
    void theLastLineNeedsNoEnd() throws IOException {
        Path file = folder.resolve("x");
        String acl = "\"acl\":[{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\":31}]}";
        Files.writeString(file, "{\"export\":1,\"root\":\"/x\"}\n{\"path\":\"/\",\"data\":\"v\"," + acl);
        assertThat(run("import " + file, "get /x").out()).isEqualTo("Created 1, replaced 0, 0 are the same\nv\n");
    }

    @Test
    void whatMayNotBeReadIsLeftOutOfAnExportAndTold() throws IOException {
        Path file = folder.resolve("app.jsonl");
        run("create /app/hidden x ip:10.0.0.1:r");
        ShellOutcome export = run("export /app " + file);
        assertThat(export.exitCode()).isEqualTo(1);
        assertThat(export.out()).contains("6 znodes").contains("(1 cannot be read)");
        assertThat(export.err()).startsWith("Insufficient permission : /app/hidden\nNot exported: 1");
    }

    @Test
    void aFailedOrIncompleteCommandExitsWithOne() throws IOException {
        run("create /app/hidden x", "create /app/hidden/child", "setAcl /app/hidden ip:10.0.0.1:r");
        run("create /kept x world:anyone:cr", "create /kept/child");
        ShellOutcome deleteAll = run("deleteall /kept");
        assertThat(deleteAll.err()).isEqualTo("Failed to delete some node(s) in the subtree!\n");
        assertThat(deleteAll.exitCode()).isEqualTo(1);
        for (String lines : List.of(
                "deleteall /kept -b 0",
                "setAcl -R /kept world:anyone:r",
                "setquota -n x /app",
                "addauth nosuch me",
                "close;create /new")) {
            assertThat(run(lines.split(";", -1)).exitCode()).as(lines).isEqualTo(1);
        }
        for (String line : List.of("du /app", "find /app", "tree /app")) {
            ShellOutcome skipped = run(line);
            assertThat(skipped.err()).contains("Insufficient permission : /app/hidden");
            assertThat(skipped.exitCode()).as(line).isEqualTo(1);
        }
    }

    @Test
    void whatIsNoExportIsNotImported() throws IOException {
        Path file = Files.writeString(folder.resolve("x"), "{\"export\":1,\"root\":\"/x\"}\nnonsense\n");
        assertThat(run("import " + file).err()).hasLineCount(1).contains("line 2");
        assertThat(run("import " + folder.resolve("missing")).err())
                .hasLineCount(1)
                .contains("There is no file");
    }

    @Test
    void changesOfASubtreeAreFollowed() throws IOException {
        try (Conversation shell = Conversation.open(false, server.connectString())) {
            shell.await("(CONNECTED) 0] ");
            shell.type("watch -n 2 /app");
            shell.type("ls /app/a");
            // The watch is there when another session sees it work.
            while (!shell.screen().contains("changed   /app/a\n")) {
                run("set /app/a more");
            }
            run("create /app/new");
            shell.await("(CONNECTED) 1] [deep]\n");
        }
    }

    private ShellOutcome run(String... lines) throws IOException {
        return ShellKind.PADDOCK.run(folder, List.of(lines), "-q", "-server", server.connectString());
    }
}
