package io.paddock.tests.client.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an import leaves on a server. The shell's unit tests cover the forms of a file. */
@Timeout(120)
@Tag("long")
class ImportTest {

    private static final String HEADER = "{\"export\":1,\"root\":\"/app\"}\n";

    @TempDir
    Path directory;

    private static String line(String path, String data, int perms) {
        return "{\"path\":\"" + path + "\",\"data\":" + data
                + ",\"acl\":[{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\":" + perms + "}]}\n";
    }

    private static String lines(String... paths) {
        StringBuilder text = new StringBuilder();
        for (String path : paths) {
            text.append(line(path, "null", 31));
        }
        return text.toString();
    }

    private ServerProcess start(Installation installation) throws IOException {
        return ServerSetup.of(installation, directory.resolve("server")).start();
    }

    private ShellOutcome importText(ServerProcess server, String text) throws IOException {
        Path file = Files.writeString(directory.resolve("app.jsonl"), text + PlanFixture.END);
        return ShellKind.PADDOCK.run(
                directory, List.of("import --overwrite " + file), "-q", "-server", server.connectString());
    }

    @ParameterizedTest(name = "ZooKeeper: {0}")
    @ValueSource(booleans = {false, true})
    void sequentialNamesContinueAfterTheImportedOnes(boolean apache) throws Exception {
        try (ServerProcess server = start(apache ? Installation.apache() : Installation.paddock());
                Client connection = Client.open(server.connectString())) {
            BlockingClient client = connection.blocking();
            String text = HEADER
                    + lines("/", "/near", "/near/n-0000000002", "/near/n-0000000003")
                    + lines("/old", "/old/n-0000004999", "/far", "/far/n-0007000000")
                    + lines("/times", "/times/n-1769356740");

            // Each of these gaps is below the limit, and their sum is above it.
            String gaps = lines("/gaps", "/gaps/n-0000004999", "/gaps/n-0001004000");

            ShellOutcome outcome = importText(server, text + gaps);

            assertThat(next(client, "/app/near")).isEqualTo("n-0000000004");
            assertThat(next(client, "/app/old")).isEqualTo("n-0000005000");
            assertThat(next(client, "/app/far")).isEqualTo("n-0000000001");
            assertThat(next(client, "/app/gaps")).isEqualTo("n-0000005000");
            assertThat(next(client, "/app/times")).isEqualTo("n-0000000001");
            assertThat(client.getChildren("/app/old").names()).hasSize(2);
            assertThat(outcome.err()).hasLineCount(3).contains("/app/far", "0007000000", "/app/gaps");
            assertThat(outcome.exitCode()).isEqualTo(1);

            importText(server, text);
            assertThat(next(client, "/app/old")).isEqualTo("n-0000005001");

            ShellOutcome denied = importText(server, HEADER + line("/kept", "null", 5) + lines("/kept/0000000001"));
            assertThat(denied.err()).contains("create -s", "/app/kept", "Insufficient permission");
            assertThat(denied.exitCode()).isEqualTo(1);
            assertThat(denied.out()).isEqualTo("Created 2, replaced 0, 0 are the same\n");

            ShellOutcome numbered = importText(
                    server,
                    HEADER
                            + line("/few", "null,\"nextSequence\":30,\"ttlMs\":5", 31)
                            + line("/few/hash0348010211", "null,\"nextSequence\":0", 31)
                            + line("/few/many", "null,\"nextSequence\":7000000,\"dataVersion\":9", 31));
            assertThat(next(client, "/app/few")).isEqualTo("n-0000000030");
            assertThat(next(client, "/app/few/many")).isEqualTo(apache ? "n-0000000000" : "n-0007000000");
            assertThat(client.getData("/app/few/many").stat().version()).isEqualTo(apache ? 0 : 9);
            assertThat(numbered.err()).contains("/app/few loses its TTL").hasLineCount(apache ? 4 : 2);
            assertThat(numbered.exitCode()).isEqualTo(1);
        }
    }

    @Test
    void versionsThatZooKeeperCannotRaiseGiveOneNoticeAndOnlyALowCounterFails() throws Exception {
        String versions = HEADER
                + line("/", "null,\"dataVersion\":9,\"nextSequence\":30", 31)
                + line("/overflowed", "null,\"dataVersion\":2100000000,\"nextSequence\":0", 31);
        String notice =
                "The data version of 2 znodes cannot be raised, because the server or its leader runs ZooKeeper";
        try (ServerProcess server = start(Installation.apache())) {
            ShellOutcome outcome = importText(server, versions);
            assertThat(outcome.err()).startsWith(notice).hasLineCount(1);
            assertThat(outcome.exitCode()).isZero();

            ShellOutcome dry = run(server, "import --dry-run --json " + directory.resolve("app.jsonl"));
            assertThat(dry.err()).contains(notice);
            assertThat(dry.out()).contains("\"numbersMayRepeat\":false");
            assertThat(dry.exitCode()).isZero();

            ShellOutcome counter = importText(server, versions + line("/far", "null,\"nextSequence\":7000000", 31));
            assertThat(counter.err()).contains(notice, "/app/far may stay below 7000000", "The import is incomplete");
            assertThat(counter.exitCode()).isEqualTo(1);
        }
    }

    @ParameterizedTest(name = "ZooKeeper: {0}")
    @ValueSource(booleans = {false, true})
    void theCounterStepBudgetCoversImportedNamesFirstAndThenTheSmallestGaps(boolean apache) throws Exception {
        Path file = Files.writeString(
                directory.resolve("app.jsonl"),
                HEADER
                        + lines("/")
                        + line("/huge", "null,\"nextSequence\":999990", 15)
                        + line("/large", "null,\"nextSequence\":35", 15)
                        + line("/small", "null,\"nextSequence\":30", 15)
                        + line("/denied", "null,\"nextSequence\":20", 1)
                        + lines("/names", "/names/other", "/names/n-0000000061")
                        + PlanFixture.END);
        try (ServerProcess server = start(apache ? Installation.apache() : Installation.paddock());
                Client client = Client.open(server.connectString())) {
            ShellOutcome dry = run(
                    server,
                    "import --counter-steps 1e6 " + file,
                    "import --dry-run " + file,
                    "import --dry-run --counter-steps 100 " + file);
            assertThat(dry.err())
                    .contains("--counter-steps is 1e6", "Would use 125 of 1000000 steps", "Would use 90 of 100 steps");
            assertThat(dry.exitCode()).isEqualTo(1);
            assertThat(client.blocking().exists("/app")).isEmpty();

            ShellOutcome real = run(server, "import --counter-steps 100 " + file);
            assertThat(real.err())
                    .contains(
                            "Used 90 of 100 steps",
                            "/app/large may stay below 35",
                            "It needs 35 steps, and 10 are left",
                            "The import is incomplete")
                    .hasLineCount(5);
            assertThat(real.exitCode()).isEqualTo(1);
            assertThat(next(client.blocking(), "/app/names")).isEqualTo("n-0000000062");
            assertThat(next(client.blocking(), "/app/small")).isEqualTo("n-0000000030");
            assertThat(next(client.blocking(), "/app/large")).isEqualTo("n-0000000000");
        }
    }

    @Test
    void raisedVersionsAreReportedAndExportedAgain() throws Exception {
        Path file = Files.writeString(
                directory.resolve("app.jsonl"),
                HEADER
                        + line("/", "null,\"dataVersion\":9,\"nextSequence\":70", 31)
                        + lines("/n-0000000061")
                        + PlanFixture.END);
        Path again = directory.resolve("again.jsonl");
        try (ServerProcess server = start(Installation.paddock())) {
            ShellOutcome outcome =
                    run(server, "import --dry-run " + file, "import " + file, "import " + file, "export /app " + again);
            assertThat(outcome.err())
                    .isEqualTo("Would raise the data version of 1 znode.\nRaised the data version of 1 znode.\n");
            assertThat(again).content().hasLineCount(3).contains("\"dataVersion\":9", "\"nextSequence\":70");
        }
    }

    @Test
    void theAdviceFitsTheCauseOfARefusal() throws Exception {
        Path file = Files.writeString(directory.resolve("app.jsonl"), HEADER + lines("/", "/child"));
        String command = "import --json " + file;
        try (ServerProcess server = start(Installation.paddock())) {
            ShellOutcome outcome = run(
                    server,
                    "create /closed x world:anyone:rc,digest:bob:hash:a",
                    "create /closed/in x world:anyone:r",
                    "create /other x",
                    command + " /closed/in/app",
                    command + " /closed",
                    command + " /no/parent",
                    command + " /other");
            assertThat(outcome.err().lines().filter(line -> line.contains("\"hint\"")))
                    .satisfiesExactly(
                            denied -> assertThat(denied).contains("addauth").doesNotContain("--overwrite", "create -p"),
                            masked -> assertThat(masked).contains("addauth").doesNotContain("--overwrite"),
                            orphan -> assertThat(orphan).contains("create -p").doesNotContain("--overwrite"),
                            differs ->
                                    assertThat(differs).contains("--overwrite").doesNotContain("addauth"));
        }
    }

    private ShellOutcome run(ServerProcess server, String... commands) throws IOException {
        return ShellKind.PADDOCK.run(directory, List.of(commands), "-server", server.connectString());
    }

    @Test
    void aPathMustNotRepeatButAParentThatExistsMayFollowItsChild() throws Exception {
        try (ServerProcess server = start(Installation.paddock());
                Client client = Client.open(server.connectString())) {
            String text = HEADER + line("/a", "1", 31) + lines("/");
            assertThat(importText(server, text).err()).contains("put the parent first", "Nothing was imported");

            client.blocking().create(NewNode.persistent("/app"));
            assertThat(importText(server, text + line("/a", "2", 31)).err())
                    .contains("line 4", "as in an earlier line");
            assertThat(importText(server, text).exitCode()).isZero();
            assertThat(client.blocking().getData("/app/a").text()).isEqualTo("1");
        }
    }

    private static String next(BlockingClient client, String parent) throws InterruptedException {
        return client.create(NewNode.persistent(parent + "/n-").sequential()).name();
    }

    @Test
    void aPipeThatIsLargerThanTheHeapIsCheckedBeforeTheFirstWrite() throws Exception {
        try (ServerProcess server = start(Installation.paddock());
                Client client = Client.open(server.connectString())) {
            assertThat(importPipe(server, line("/last", "{\"port\":9090}", 31)))
                    .contains("line 203: \"data\" is an object", "Nothing was imported");
            assertThat(client.blocking().exists("/app")).isEmpty();

            assertThat(importPipe(server, ""))
                    .isEqualTo(
                            "The file does not end with \"complete\":true, so it may be cut off.\nCreated 201, replaced 0, 0 are the same\n");
            assertThat(directory.resolve("tmp")).isEmptyDirectory();
        }
    }

    /** Sends 40 MB of UTF-16 to a shell with a heap of 24 MB. */
    private String importPipe(ServerProcess server, String lastLine) throws Exception {
        List<String> command = new ArrayList<>(ShellKind.PADDOCK.commandWithHeap(24));
        command.add(1, "-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("tmp")));
        command.addAll(List.of("-q", "-server", server.connectString(), "import", "/dev/stdin"));
        Path output = directory.resolve("output");
        Process shell = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            try (OutputStream pipe = shell.getOutputStream()) {
                pipe.write(("\ufeff" + HEADER + lines("/")).getBytes(StandardCharsets.UTF_16LE));
                for (int i = 0; i < 200; i++) {
                    pipe.write(
                            line("/" + i, '"' + "x".repeat(100_000) + '"', 31).getBytes(StandardCharsets.UTF_16LE));
                }
                pipe.write(lastLine.getBytes(StandardCharsets.UTF_16LE));
            }
            shell.waitFor();
            return Files.readString(output);
        } finally {
            shell.destroyForcibly();
        }
    }
}
