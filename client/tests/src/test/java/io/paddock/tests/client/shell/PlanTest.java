package io.paddock.tests.client.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.AccessList;
import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.client.cli.access.AddAuthCommand;
import io.paddock.client.cli.access.SetAclCommand;
import io.paddock.client.cli.command.Invoker;
import io.paddock.client.cli.command.Screen;
import io.paddock.client.cli.connection.Connection;
import io.paddock.client.cli.connection.ConnectionSettings;
import io.paddock.client.cli.export.ExportCommand;
import io.paddock.client.cli.nodes.CreateCommand;
import io.paddock.client.cli.nodes.SetCommand;
import io.paddock.client.cli.output.Format;
import io.paddock.client.cli.output.Output;
import io.paddock.client.cli.output.StreamSink;
import io.paddock.client.cli.output.Style;
import io.paddock.client.cli.plan.CopyCommand;
import io.paddock.client.cli.plan.DiffCommand;
import io.paddock.client.cli.plan.ImportCommand;
import io.paddock.client.cli.shell.CommandTable;
import io.paddock.common.Acl;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.network.FaultyProxy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code diff}, {@code import --prune}, {@code cp} and {@code mv}. The commands run in the test's JVM, because the races need many runs. */
@Timeout(240)
@Tag("long")
class PlanTest {

    private static final String OPEN = "\"acl\":[{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\":31}]";
    private static final String BOB = "addauth digest bob:secret";
    private static final String END = "{\"complete\":true}\n";

    /** Four such values exceed a transaction. */
    private static final String LARGE = "x".repeat(260_000);

    @Nested
    class OnPaddock extends Cases {
        OnPaddock() {
            super(Installation.paddock());
        }
    }

    @Nested
    class OnZooKeeper extends Cases {
        OnZooKeeper() {
            super(Installation.apache());
        }
    }

    /** Each case works in a chroot of its own. */
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class Cases {

        private final Installation installation;
        private ServerProcess server;
        private Client session;
        private BlockingClient client;
        private String chroot;
        private int chroots;
        private Path file;

        Cases(Installation installation) {
            this.installation = installation;
        }

        @BeforeAll
        void startServer(@TempDir Path directory) throws IOException {
            server = ServerSetup.of(installation, directory)
                    .config("forceSync", "no")
                    .start();
        }

        @AfterAll
        void stopServer() throws IOException {
            server.close();
        }

        @BeforeEach
        void openSession(@TempDir Path directory) throws InterruptedException {
            file = directory.resolve("app.jsonl");
            session = Client.open(server.connectString());
            session.blocking().addAuth("digest", "bob:secret");
            newChroot();
        }

        @AfterEach
        void closeSession() {
            session.close();
        }

        private void newChroot() throws InterruptedException {
            chroot = "/case" + ++chroots;
            session.blocking().create(NewNode.persistent(chroot));
            client = session.namespace(chroot).blocking();
        }

        /** Each znode is {@code path=data}. */
        private void create(String... znodes) throws InterruptedException {
            for (String znode : znodes) {
                String[] parts = znode.split("=", 2);
                client.create(NewNode.persistent(parts[0]).data(parts[1]));
            }
        }

        private void write(String... znodes) throws IOException {
            StringBuilder text = new StringBuilder("{\"export\":1,\"root\":\"/app\",\"chroot\":\"" + chroot + "\"}\n");
            for (String znode : znodes) {
                String[] parts = znode.split("=", 2);
                text.append("{\"path\":\"" + parts[0] + "\",\"data\":\"" + parts[1] + "\"," + OPEN + "}\n");
            }
            Files.writeString(file, text + END);
        }

        private List<String> tree(String path) throws InterruptedException {
            List<String> znodes = new ArrayList<>();
            if (client.exists(path).isPresent()) {
                znodes.add(path + "=" + client.getData(path).text().replace(LARGE, "LARGE"));
                for (String name :
                        client.getChildren(path).names().stream().sorted().toList()) {
                    znodes.addAll(tree(path + "/" + name));
                }
            }
            return znodes;
        }

        private ShellOutcome run(String... lines) {
            return runOn(server.connectString() + chroot, lines);
        }

        private ShellOutcome runOn(String servers, String... lines) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            ByteArrayOutputStream err = new ByteArrayOutputStream();
            Output output = new Output(new StreamSink(out, err, false, false), Format.TEXT, Style.PLAIN, true);
            CommandTable commands = new CommandTable()
                    .add(new AddAuthCommand())
                    .add(new CreateCommand())
                    .add(new SetCommand())
                    .add(new SetAclCommand())
                    .add(new ExportCommand())
                    .add(new ImportCommand())
                    .add(new DiffCommand())
                    .add(CopyCommand.cp())
                    .add(CopyCommand.mv());
            Connection connection = new Connection(new ConnectionSettings(30_000, false, 16 << 20, null, null), output);
            connection.open(servers);
            int code = 0;
            try {
                for (String line : lines) {
                    List<String> arguments = Arrays.stream(line.split(" ", -1))
                            .map(one -> one.replace("FILE", "" + file))
                            .toList();
                    code = new Invoker(connection, output, Screen.NONE).run(commands.find(arguments.get(0)), arguments);
                }
            } finally {
                connection.leave();
            }
            output.flush();
            return new ShellOutcome(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        }

        @Test
        void aDryRunPrintsTheDiffAndTheImportAppliesItInOneTransaction() throws Exception {
            create("/app=", "/app/config=a\nb\nc", "/app/old=1", "/app/old/leaf=2", "/app/same=s");
            write("/=", "/same=s", "/new=\\u001b[2J\\r", "/config=a\\nB\\nc");
            String plan = """
                    changed /app/config
                     a
                    -b
                    +B
                     c
                    added /app/new
                    acl world:anyone:cdrwa
                    +\\u001b[2J\\u000d
                    removed /app/old/leaf
                    -2
                    removed /app/old
                    -1
                    """;
            assertThat(run("diff /app file:FILE")).isEqualTo(new ShellOutcome(1, plan, ""));
            assertThat(run("import --overwrite --prune --dry-run FILE"))
                    .isEqualTo(new ShellOutcome(
                            0, plan + "Would create 1, would replace 1, would remove 2, 2 are the same\n", ""));
            assertThat(run("diff --json /app file:FILE").out().lines().findFirst())
                    .hasValue(
                            "{\"change\":\"changed\",\"path\":\"/app/config\",\"dataDiffers\":true,\"aclDiffers\":false,"
                                    + "\"old\":{\"data\":\"a\\nb\\nc\"," + OPEN + "},\"new\":{\"data\":\"a\\nB\\nc\","
                                    + OPEN + "}}");

            assertThat(run("import --overwrite --prune FILE"))
                    .isEqualTo(new ShellOutcome(0, "Created 1, replaced 1, removed 2, 2 are the same\n", ""));
            assertThat(client.getData("/app/config").stat().mzxid())
                    .isEqualTo(client.getData("/app/new").stat().czxid())
                    .isEqualTo(client.getData("/app").stat().pzxid());
            assertThat(run("diff /app file:FILE")).isEqualTo(new ShellOutcome(0, "", ""));
        }

        @Test
        void aDiffShowsBinaryDataAndAclsButNoHash() throws Exception {
            create("/a=", "/b=", "/a/bin=", "/b/bin=text", "/a/null=", "/b/null=");
            client.setData("/a/bin", new byte[] {-1, 0}, -1);
            client.setData("/a/null", null, -1);
            client.create(NewNode.ephemeral("/a/lock"));
            client.setAcl(
                    "/a",
                    AccessList.empty()
                            .anyone(Acl.ALL)
                            .digest("ann", "1", Acl.READ)
                            .toList(),
                    -1);
            client.setAcl(
                    "/b",
                    AccessList.empty()
                            .anyone(Acl.ALL)
                            .digest("ann", "2", Acl.READ)
                            .toList(),
                    -1);
            assertThat(run("diff /a /b")).isEqualTo(new ShellOutcome(1, """
                    changed /a
                    acl world:anyone:cdrwa,digest:ann:r has another password hash
                    changed /a/bin
                    data 2 binary bytes -> 4 bytes
                    changed /a/null
                    data null -> 0 bytes
                    """, ""));
        }

        @Test
        void aDiffThatCannotSeeEverythingExitsWithTwo() throws Exception {
            create("/a=", "/a/secret=", "/a/secret/below=", "/b=", "/b/secret=", "/b/secret/below=");
            run(BOB, "setAcl /b/secret auth::cdrwa");
            ShellOutcome unreadable = run("diff /a /b");
            assertThat(unreadable.out()).isEmpty();
            assertThat(unreadable.err()).startsWith("Insufficient permission : /b/secret\n");
            assertThat(unreadable.exitCode()).isEqualTo(2);

            run(BOB, "setAcl /b/secret auth::cdrwa,world:anyone:r", "setAcl /a/secret auth::cdrwa,world:anyone:r");
            assertThat(run(BOB, "diff /a /b").exitCode()).isZero();
            for (String line :
                    List.of("diff /a /b", "diff /a /missing", "diff /a file:FILE", "diff /a", "diff /a zk://host")) {
                assertThat(run(line).exitCode()).as(line).isEqualTo(2);
            }
        }

        @Test
        void theSameDataGivesTheSameFileAndAnOmittedHashKeepsTheAcl() throws Exception {
            create("/app=v", "/app/b=2", "/app/a=1");
            run(BOB, "setAcl /app/a auth::cdrwa,world:anyone:r");
            assertThat(run("export --reproducible /app FILE").exitCode()).isZero();
            String first = Files.readString(file);
            assertThat(first)
                    .doesNotContain("zxid", "time", "Version", "Sequence", "bob:")
                    .endsWith("}\n" + END);

            client.setData("/app/b", "2".getBytes(StandardCharsets.UTF_8), -1);
            client.create(NewNode.ephemeral("/app/lock"));
            run(BOB, "export --reproducible --overwrite /app FILE");
            assertThat(file).hasContent(first);
            assertThat(run("diff /app file:FILE")).isEqualTo(new ShellOutcome(0, "", ""));

            List<Acl> acl = client.getAcl("/app/a").acl();
            Files.writeString(file, first.replace("\"1\"", "\"edited\""));
            assertThat(run(BOB, "import --overwrite FILE").exitCode()).isZero();
            assertThat(client.getData("/app/a").text()).isEqualTo("edited");
            assertThat(client.getAcl("/app/a").acl()).isEqualTo(acl);

            assertThat(run(BOB, "import FILE /copy").err()).startsWith("/copy/a and its descendants are skipped");
            assertThat(tree("/copy")).containsExactly("/copy=v", "/copy/b=2");
        }

        @ParameterizedTest
        @ValueSource(strings = {"export", "export --reproducible"})
        void aPruneRefusesAFileThatIsCutOffOrIncomplete(String export) throws Exception {
            create("/app=", "/app/a=", "/app/a/b=", "/app/c=");
            run(export + " /app FILE");
            List<String> lines = Files.readAllLines(file);
            create("/app/extra=");
            List<String> before = tree("/app");
            for (int kept = 1; kept < lines.size(); kept++) {
                Files.write(file, lines.subList(0, kept));
                assertThat(run("import --prune FILE").err()).contains("may be cut off", "Export it again");
            }
            Files.write(
                    file,
                    lines.stream().filter(line -> !line.contains("\"/a\"")).toList());
            assertThat(run("import --prune FILE").err()).contains("lacks the parent of \"/a/b\"");
            Files.writeString(file, lines.get(0) + END);
            assertThat(run("import --prune FILE").err()).contains("has no znode");
            run(BOB, "setAcl /app/a auth::cdrwa");
            run(export + " --overwrite /app FILE");
            assertThat(run(BOB, "import --prune FILE").err()).contains("skipped unreadable znodes");
            assertThat(run(BOB, "diff /app file:FILE").exitCode()).isEqualTo(2);
            assertThat(tree("/app")).isEqualTo(before);

            Files.write(file, lines);
            run(BOB, "import --overwrite --prune FILE");
            assertThat(tree("/app")).containsExactly("/app=", "/app/a=", "/app/a/b=", "/app/c=");
        }

        @Test
        void aPruneSparesEphemeralAndUnreadableZnodesWithTheirAncestors() throws Exception {
            create("/app=", "/app/l=", "/app/l/m=", "/app/l/m/stale=", "/app/l-x=", "/app/p=", "/app/p/secret=");
            client.create(NewNode.ephemeral("/app/l/m/z").data(""));
            run(BOB, "setAcl /app/p/secret auth::cdrwa");
            write("/=");

            assertThat(run("import --overwrite --prune FILE").out())
                    .isEqualTo("Created 0, replaced 0, removed 2, 1 is the same, 4 spared, 1 refused\n");
            assertThat(tree("/app"))
                    .containsExactly("/app=", "/app/l=", "/app/l/m=", "/app/l/m/z=", "/app/p=", "/app/p/secret=");
        }

        @ParameterizedTest
        @ValueSource(strings = {"omitted hash", "masked hash", "occupied", "differs", "unreadable"})
        void aPruneChangesNothingIfAZnodeOfTheFileIsRefused(String refusal) throws Exception {
            create("/app=", "/app/db=only copy");
            write("/=", "/added=", "/database=new");
            String text = Files.readString(file);
            String world = "(\"/database\".*)\"world\",\"id\":\"anyone\"";
            switch (refusal) {
                case "omitted hash" -> text = text.replaceFirst(world, "$1\"digest\",\"id\":\"ann\"");
                case "masked hash" -> {
                    create("/app/database=new", "/app/database/child=");
                    text = text.replaceFirst(world, "$1\"digest\",\"id\":\"ann:x\"");
                }
                case "occupied" ->
                    client.create(NewNode.ephemeral("/app/database").data(""));
                case "differs" -> create("/app/database=old");
                default -> run(BOB, "create /app/database old auth::cdrwa");
            }
            Files.writeString(file, text);
            List<String> before = tree("/app");
            for (String dry : List.of("--dry-run ", "")) {
                ShellOutcome outcome = run(
                        "import --prune --json " + dry + (refusal.equals("differs") ? "" : "--overwrite ") + "FILE");
                assertThat(outcome.err()).contains("Nothing was changed.", "--prune changes nothing");
                assertThat(outcome.exitCode()).isEqualTo(1);
            }
            assertThat(tree("/app")).isEqualTo(before);
        }

        @Test
        void aPruneDoesNotTakeItsPathFromAFileOfAnotherChroot() throws Exception {
            create("/mine=");
            run("export --reproducible / FILE");
            String exported = chroot;
            assertThat(run("import --prune FILE").exitCode()).isZero();
            newChroot();
            create("/other=");

            for (String line : List.of("import --overwrite --prune FILE", "import --overwrite --prune FILE /")) {
                assertThat(runOn(server.connectString(), line).err())
                        .contains("the file has the chroot \"" + exported + "\", but the session has no chroot");
            }
            assertThat(run("import --prune FILE").err()).contains("Cannot prune /");
            Files.writeString(file, Files.readString(file).replaceFirst(",\"chroot\":\"[^\"]*\"", ""));
            assertThat(runOn(server.connectString(), "import --overwrite --prune FILE")
                            .err())
                    .contains("Cannot prune the whole ensemble");
            assertThat(client.getChildren("/").names()).containsExactly("other");

            assertThat(run("import --prune FILE /").exitCode()).isZero();
            assertThat(client.getChildren("/").names()).containsExactly("mine");
        }

        @Test
        void onlyTheServersOwnZookeeperZnodeIsSpecial() throws Exception {
            create("/zookeeper=mine");
            run("export / FILE");
            assertThat(file).content().contains("mine");

            Files.writeString(file, "{\"export\":1,\"root\":\"/\"}\n{\"path\":\"/\"," + OPEN + "}\n" + END);
            assertThat(runOn(server.connectString(), "import --overwrite --prune --dry-run FILE /")
                            .out())
                    .contains("removed " + chroot + "/zookeeper\n")
                    .doesNotContain("removed /zookeeper");
            assertThat(runOn(server.connectString() + "/zookeeper", "import --overwrite --prune --dry-run FILE /")
                            .out())
                    .contains("would remove 0");
            assertThat(runOn(server.connectString(), "mv --persistent /zookeeper/quota /quota")
                            .err())
                    .contains("belongs to the server");
        }

        @Test
        void aSmallPlanThatTheServerRefusesChangesNothing() throws Exception {
            create("/app=old", "/app/closed=", "/app/gone=");
            run("setAcl /app/closed world:anyone:r");
            write("/=new", "/a=", "/closed=", "/closed/child=");
            Files.writeString(file, Files.readString(file).replaceFirst("(\"/closed\".*)31", "$11"));
            ShellOutcome outcome = run("import --overwrite --prune FILE");
            assertThat(outcome.err()).contains("Insufficient permission : /app/closed/child", "Nothing was changed.");
            assertThat(tree("/app")).containsExactly("/app=old", "/app/closed=", "/app/gone=");
        }

        @ParameterizedTest(name = "large: {0}")
        @ValueSource(booleans = {false, true})
        void anAclThatOpensIsSetFirstAndOneThatClosesLast(boolean large) throws Exception {
            String value = large ? LARGE : "v";
            create("/app=", "/app/closes=", "/app/closes/gone=", "/app/opens=");
            run("setAcl /app/opens world:anyone:ra");
            write(
                    "/=",
                    "/closes=new",
                    "/closes/1=" + value,
                    "/closes/2=" + value,
                    "/opens=new",
                    "/opens/1=" + value,
                    "/opens/2=" + value);
            Files.writeString(file, Files.readString(file).replaceFirst("(\"/closes\".*)31", "$11"));
            assertThat(run("import --overwrite --prune --json FILE").out())
                    .contains("\"refused\":0", "\"atomic\":false");
            assertThat(run("diff /app file:FILE")).isEqualTo(new ShellOutcome(0, "", ""));
        }

        @Test
        void aClosingAclWaitsOnlyForTheRemainingWritesOfItsChildren() throws Exception {
            create("/app=", "/app/closes=", "/app/closes/gone=", "/app/denies=", "/app/done=");
            run("setAcl /app/denies world:anyone:ra");
            write(
                    "/=",
                    "/1=" + LARGE,
                    "/2=" + LARGE,
                    "/3=" + LARGE,
                    "/4=" + LARGE,
                    "/closes=",
                    "/done=",
                    "/denies=",
                    "/denies/child=");
            String text = Files.readString(file).replaceAll("(\"/(closes|done)\".*)31", "$11");
            Files.writeString(file, text.replaceFirst("(\"/denies\".*)31", "$117"));
            assertThat(run("import --overwrite --prune FILE").err())
                    .contains("/app/closes keeps its old ACL", "Nothing was removed.");
            assertThat(client.getAcl("/app/done").acl()).isEqualTo(Acl.READ_ONLY);

            Files.writeString(file, text);
            assertThat(run("import --overwrite --prune FILE").exitCode()).isZero();
            assertThat(run("diff /app file:FILE")).isEqualTo(new ShellOutcome(0, "", ""));
        }

        @Test
        void newDataFollowsItsStricterAclUnlessThatAclMayDenyTheWrite() throws Exception {
            create("/app=secret");
            // The shell does not ask a ZooKeeper server for its identities, so there it can rely only on the world
            // entry.
            String acl = this instanceof OnPaddock ? "auth::cdrwa" : "auth::cdrwa,world:anyone:cdw";
            run(BOB, "setAcl /app " + acl, "export /app FILE");
            try (FaultyProxy proxy = new FaultyProxy(server.port())) {
                for (int request = 2; request == 2 || proxy.hasActed(); request++) {
                    clear();
                    create("/app=public");
                    AtomicBoolean exposed = new AtomicBoolean();
                    proxy.beforeRequest(request, () -> exposed.set(isExposed()));
                    assertThat(runOn(proxy.connectString() + chroot, BOB, "import --overwrite FILE")
                                    .exitCode())
                            .isZero();
                    assertThat(exposed).as("at %d", request).isFalse();
                }
            }

            run(BOB, "setAcl /app auth::cdrwa");
            write("/=rotated");
            Files.writeString(
                    file,
                    Files.readString(file)
                            .replace("\"world\",\"id\":\"anyone\"", "\"digest\",\"id\":\"bob:b3RoZXI=\""));
            assertThat(run(BOB, "import --overwrite FILE").out()).startsWith("Created 0, replaced 1,");
        }

        private boolean isExposed() {
            try {
                return client.getData("/app").text().equals("secret")
                        && client.getAcl("/app").acl().equals(Acl.OPEN);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        @ParameterizedTest
        @ValueSource(strings = {"set", "setAcl", "recreate", "child", "create"})
        void aChangeAfterThePlanFailsTheWholeImport(String change) throws Exception {
            write("/=", "/a=new", "/b=new");
            String command = "import --overwrite --prune FILE /app";
            try (FaultyProxy proxy = new FaultyProxy(server.port())) {
                create("/app=", "/app/a=old", "/app/gone=old");
                runOn(proxy.connectString() + chroot, command);
                int requests = proxy.requests();

                newChroot();
                create("/app=", "/app/a=old", "/app/gone=old");
                // The last requests are a sync, 2 stats, the transaction and the end of the session.
                proxy.beforeRequest(requests - 4, () -> change(change));
                ShellOutcome outcome = runOn(proxy.connectString() + chroot, command);
                assertThat(outcome.err()).contains("has changed since the plan was made", "Nothing was changed.");
                assertThat(outcome.exitCode()).isEqualTo(1);
                assertThat(tree("/app")).contains("/app/gone=old").noneMatch(znode -> znode.endsWith("=new"));
            }
        }

        private void change(String kind) {
            try {
                switch (kind) {
                    case "set" -> client.setData("/app/a", new byte[] {'!'}, -1);
                    case "setAcl" -> client.setAcl("/app/gone", Acl.READ_ONLY, -1);
                    case "child" -> create("/app/gone/child=!");
                    case "create" -> create("/app/b=!");
                    default -> {
                        client.delete("/app/gone", -1);
                        create("/app/gone=old");
                    }
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        @ParameterizedTest(name = "large: {0}")
        @ValueSource(booleans = {false, true})
        void aMoveKeepsDataAclsAndCounters(boolean large) throws Exception {
            createSource(large);
            client.setData("/app/a", new byte[] {-1, 0}, -1);
            client.delete(
                    client.create(NewNode.persistent("/app/n-").sequential()).path(), -1);
            run(BOB, "setAcl /app/b auth::cdrwa", "export /app FILE");
            assertThat(run(BOB, "mv --persistent --dry-run /app /new").out())
                    .contains("added /new/a\n", "removed /app\n");
            ShellOutcome copied = run(BOB, "cp /app /copy");
            assertThat(copied.err()).contains("TTL");
            assertThat(copied.exitCode()).isZero();

            ShellOutcome moved = run(BOB, "mv --persistent --json /app /new");
            assertThat(moved.out()).contains("\"created\":5", "\"removed\":5", "\"atomic\":false");
            assertThat(moved.exitCode()).as(moved.err()).isZero();
            assertThat(tree("/app")).isEmpty();
            assertThat(run(BOB, "diff /new file:FILE", "diff /copy file:FILE")).isEqualTo(new ShellOutcome(0, "", ""));
            assertThat(client.create(NewNode.persistent("/new/n-").sequential()).name())
                    .isEqualTo("n-0000000004");
        }

        private void createSource(boolean large) throws InterruptedException {
            String value = large ? LARGE : "v";
            create("/app=" + value, "/app/a=v", "/app/b=" + value, "/app/b/c=" + value, "/app/d=" + value);
        }

        @Test
        void aMoveNeedsConsentToLoseTtlsAndContainerFlags() throws Exception {
            create("/app=");
            client.create(NewNode.container("/app/locks").data(""));
            ShellOutcome refused = run("mv /app /new");
            assertThat(refused.err()).contains("TTL", "Add --persistent", "Nothing was changed.");
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(tree("/new")).isEmpty();

            assertThat(run("mv --persistent --json /app /new").out()).contains("\"removed\":2", "\"atomic\":true");
            assertThat(client.getData("/new").stat().czxid())
                    .isEqualTo(client.getData("/").stat().pzxid());
        }

        @Test
        void anExistingDestinationAndAThirdPathAreRefused() throws Exception {
            create("/app=", "/app/a=1", "/archive=");
            for (String command : List.of("mv --persistent", "cp")) {
                assertThat(run(command + " /app /archive").err()).contains("/archive already exists");
                assertThat(run(command + " /app /new /archive").err()).contains("Too many arguments");
            }
            assertThat(run("diff /app /app /archive").exitCode()).isEqualTo(2);
            assertThat(tree("/archive")).containsExactly("/archive=");
            assertThat(tree("/new")).isEmpty();
            assertThat(run("cp --overwrite /app /archive").exitCode()).isZero();
        }

        /** Without ADMIN, Paddock too must advance the counter in steps. */
        @Test
        void aMoveKeepsItsSourceUntilTheCountersAreCopied() throws Exception {
            createQueue();
            run("setAcl /app world:anyone:cdrw");
            ShellOutcome outcome = run("mv --persistent --counter-steps 1 /app /new");
            assertThat(outcome.err()).contains("stay too low", "Nothing was removed.");
            assertThat(outcome.exitCode()).isEqualTo(1);
            assertThat(tree("/app")).containsExactly("/app=", "/app/item=");

            assertThat(run("mv --persistent --resume /app /new").exitCode()).isZero();
            assertQueueIsMoved();
        }

        @Test
        void aSmallMoveThatLosesItsConnectionLosesNoCounter() throws Exception {
            try (FaultyProxy proxy = new FaultyProxy(server.port())) {
                createQueue();
                runOn(proxy.connectString() + chroot, "mv --persistent /app /new");
                int requests = proxy.requests();
                for (int request = requests / 2; request < requests; request++) {
                    clear();
                    createQueue();
                    proxy.cutAfterRequest(request);
                    runOn(proxy.connectString() + chroot, "mv --persistent /app /new");
                    run("mv --persistent --resume /app /new");
                    assertQueueIsMoved();
                }
            }
        }

        private void createQueue() throws InterruptedException {
            create("/app=", "/app/item=");
            for (int i = 0; i < 3; i++) {
                client.delete(
                        client.create(NewNode.persistent("/app/n-").sequential())
                                .path(),
                        -1);
            }
        }

        private void assertQueueIsMoved() throws InterruptedException {
            assertThat(tree("/app")).isEmpty();
            assertThat(tree("/new")).containsExactly("/new=", "/new/item=");
            assertThat(client.create(NewNode.persistent("/new/n-").sequential()).name())
                    .isEqualTo("n-0000000004");
        }

        @Test
        void aLargeMoveNeverBringsADeletedZnodeBackSilently() throws Exception {
            List<String> errors = new ArrayList<>();
            try (FaultyProxy proxy = new FaultyProxy(server.port())) {
                for (int request = 2; request == 2 || proxy.hasActed(); request++) {
                    createSource(true);
                    AtomicBoolean deleted = new AtomicBoolean();
                    proxy.beforeRequest(request, () -> deleted.set(tryWrite("delete")));
                    ShellOutcome outcome = runOn(proxy.connectString() + chroot, "mv --persistent --json /app /new");
                    if (deleted.get() && client.exists("/new/b/c").isPresent()) {
                        assertThat(outcome.exitCode()).as("at %d", request).isEqualTo(1);
                        errors.add(outcome.err());
                    }
                    if (outcome.err().contains("The source is whole")) {
                        assertThat(tree("/app")).hasSize(4);
                    }
                    clear();
                }
            }
            assertThat(errors)
                    .anyMatch(error -> error.contains("delete /new with deleteall"))
                    .anyMatch(error -> error.contains("/app/b/c was deleted during the move"));
        }

        @Test
        void aMoveRefusesWhatItCannotCopy() throws Exception {
            create("/app=", "/app/a=1", "/taken=", "/taken/a=2");
            assertThat(run("mv --persistent /app /app/a/b").err()).contains("overlap");
            assertThat(run("mv --persistent /app/a /app").err()).contains("overlap");
            assertThat(run("mv --persistent --resume /app /taken").err())
                    .contains("/taken/a already exists", "Nothing was changed.");
            assertThat(run("mv --persistent /app /no/parent").err())
                    .contains("Node does not exist", "Nothing was changed.");
            assertThat(run("mv --persistent --dry-run /app /no/parent").exitCode())
                    .isEqualTo(1);
            client.create(NewNode.ephemeral("/app/lock"));
            assertThat(run("mv --persistent /app /new").err()).contains("/app/lock is ephemeral");
            client.delete("/app/lock", -1);
            client.create(NewNode.ephemeral("/lock").data("1"));
            assertThat(run("mv --persistent --resume /app/a /lock").err()).contains("exists as an ephemeral znode");
            run(BOB, "setAcl /app/a auth::cdrwa");
            assertThat(run("mv --persistent /app /new").err()).contains("no permission to read /app/a");
            run(BOB, "setAcl /app/a auth::cdrwa,world:anyone:r");
            assertThat(run("mv --persistent /app /new").err()).contains("masked");
            assertThat(tree("/app")).containsExactly("/app=", "/app/a=1");
            assertThat(tree("/new")).isEmpty();
        }

        @ParameterizedTest(name = "large: {0}")
        @ValueSource(booleans = {false, true})
        void aMoveLosesNoWriteWheneverItHappens(boolean large) throws Exception {
            for (String kind : List.of("set", "child")) {
                try (FaultyProxy proxy = new FaultyProxy(server.port())) {
                    for (int request = 2; request == 2 || proxy.hasActed(); request++) {
                        createSource(large);
                        AtomicBoolean written = new AtomicBoolean();
                        proxy.beforeRequest(request, () -> written.set(tryWrite(kind)));
                        runOn(proxy.connectString() + chroot, "mv --persistent /app /new");
                        if (written.get()) {
                            assertThat(String.join(" ", tree("/app")) + tree("/new"))
                                    .as("%s at %d", kind, request)
                                    .contains("=!");
                        }
                        clear();
                    }
                }
            }
        }

        private boolean tryWrite(String kind) {
            try {
                if (kind.equals("set")) {
                    client.setData("/app/b/c", new byte[] {'!'}, -1);
                } else if (kind.equals("delete")) {
                    client.delete("/app/b/c", -1);
                } else {
                    create("/app/b/c/child=!");
                }
                return true;
            } catch (RefusedException.NoNode moved) {
                return false;
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        private void clear() throws InterruptedException {
            client.deleteRecursive("/app");
            client.deleteRecursive("/new");
        }

        @Test
        void aMoveThatLosesItsConnectionCanBeResumed() throws Exception {
            try (FaultyProxy proxy = new FaultyProxy(server.port())) {
                createSource(true);
                List<String> expected = tree("/app").stream()
                        .map(znode -> znode.replace("/app", "/new"))
                        .toList();
                runOn(proxy.connectString() + chroot, "mv --persistent /app /new");
                int requests = proxy.requests();
                // Only the later requests write. The last one ends the session.
                for (int request = requests / 2; request < requests; request += 2) {
                    clear();
                    createSource(true);
                    proxy.cutAfterRequest(request);
                    runOn(proxy.connectString() + chroot, "mv --persistent /app /new");
                    run("mv --persistent --resume /app /new");
                    assertThat(tree("/new")).as("cut at %d", request).isEqualTo(expected);
                    assertThat(tree("/app")).isEmpty();
                }
            }
        }

        @Test
        void aLargePlanContinuesAfterARefusalButRemovesNothing() throws Exception {
            create("/app=", "/app/gone=");
            write(
                    "/=",
                    "/1=" + LARGE,
                    "/2=" + LARGE,
                    "/3=" + LARGE,
                    "/4=" + LARGE,
                    "/closed=",
                    "/closed/child=",
                    "/last=");
            Files.writeString(file, Files.readString(file).replaceFirst("(\"/closed\".*)31", "$11"));
            ShellOutcome outcome = run("import --prune FILE");
            assertThat(outcome.out()).isEqualTo("Created 6, replaced 0, removed 0, 1 is the same, 1 refused\n");
            assertThat(outcome.err()).contains("Nothing was removed.");
            assertThat(tree("/app")).contains("/app/gone=", "/app/last=");
        }

        @ParameterizedTest(name = "{0} znodes")
        @ValueSource(ints = {1, 5_000})
        void aPlanJustBelowTheLimitIsOneTransaction(int children) throws Exception {
            List<String> znodes = new ArrayList<>(List.of("/=" + "x".repeat(999_000 - 170 * children)));
            for (int i = 0; i < children; i++) {
                znodes.add("/" + i + "=");
            }
            write(znodes.toArray(String[]::new));
            assertThat(run("import --json FILE").out()).contains("\"created\":" + znodes.size(), "\"atomic\":true");
            assertThat(client.exists("/app"))
                    .hasValueSatisfying(stat -> assertThat(stat.pzxid()).isEqualTo(stat.czxid()));
        }

        @Test
        void aGzippedExportIsReadUnlessItIsCutOff() throws Exception {
            write("/=v");
            byte[] plain = Files.readAllBytes(file);
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
                out.write(plain);
            }
            byte[] whole = Files.readAllBytes(file);
            for (int length : List.of(5, whole.length / 2, whole.length - 1)) {
                Files.write(file, Arrays.copyOf(whole, length));
                assertThat(run("import FILE").err()).contains("gzip data is truncated", "Nothing was imported");
            }
            Files.write(file, whole);
            run("import FILE");
            assertThat(tree("/app")).containsExactly("/app=v");
        }
    }
}
