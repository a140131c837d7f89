package io.paddock.tests.client.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shell does what a person has typed on a pseudo-terminal, or nothing. Each test has its own subtree. */
@Tag("long")
class PromptTest {

    @TempDir
    static Path folder;

    private static ServerProcess server;
    private static Client client;

    private Conversation shell;
    private int line;

    @BeforeAll
    static void start() throws IOException {
        server =
                ServerSetup.of(Installation.paddock(), folder.resolve("server")).start();
        client = Client.open(server.connectString());
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        server.close();
    }

    @AfterEach
    void closeShell() {
        if (shell != null) {
            shell.close();
        }
    }

    @Test
    void aCommandWithUnusedArgumentsDoesNotRun() throws Exception {
        open("", "/extra/my", "/extra/my node");
        for (String typed : List.of(
                "deleteall /extra/my node",
                "redo 0",
                "ls /extra/my node",
                "get /extra/my node",
                "stat /extra/my node",
                "delete /extra/my node",
                "set /extra/my two words",
                "setAcl /extra/my world:anyone:r ip:10.0.0.1:a",
                "addauth digest bob:two words")) {
            assertThat(enter(typed)).as(typed).contains("Too many arguments");
        }
        assertThat(enter("reconfig -remove 1 -remove 2")).contains("-remove <arg> is allowed only once");
        assertThat(enter("set /extra/my \"{\"size\":20}\"")).contains("did not run");
        assertThat(client.blocking().getData("/extra/my").stat().version()).isZero();

        assertThat(enter("ls /extra true")).contains("deprecated", "[my, my node]");
        enter("deleteall '/extra/my node'");
        assertThat(client.blocking().getChildren("/extra").names()).containsExactly("my");
    }

    @Test
    void quotedValuesAreStoredWhole() throws Exception {
        open("", "/json");
        enter("set /json \"{\\\"size\\\": 20}\"");
        assertThat(data("/json")).isEqualTo("{\"size\": 20}");

        shell.type("set /json '{");
        shell.await("> ");
        enter("\t\"size\": 21\r\r}'");
        assertThat(data("/json")).isEqualTo("{\n\t\"size\": 21\n\n}");

        line++;
        enter("\u001b[200~set /json '[\r\t22\r]'\rcreate /json/next x\u001b[201~");
        assertThat(data("/json")).isEqualTo("[\n\t22\n]");
        assertThat(data("/json/next")).isEqualTo("x");

        enter("redo 1");
        assertThat(data("/json")).isEqualTo("{\n\t\"size\": 21\n\n}");
    }

    @Test
    void anOptionKeepsTheQuotesInsideItsValue() throws Exception {
        open("", "/option/x", "/option/\"x\"");
        assertThat(enter("find /option --name '\"x\"'")).hasLineCount(2).endsWith("/option/\"x\"\n");
    }

    @Test
    void enterAcceptsWhatTabHasCompleted() throws Exception {
        open("", "/tab/a b/child/leaf", "/tab/it's \"x\" y/quoted", "/tab/my node/first", "/tab/my node2/second");
        assertThat(enter("ls /zoo\t")).contains("[config, quota]");
        assertThat(enter("ls /tab/a\t")).contains("[child]");
        assertThat(enter("ls /tab/a\tch\t")).contains("[leaf]");
        assertThat(enter("ls '/tab/a \tchild")).contains("[leaf]");
        assertThat(enter("ls \"/tab/a \tchild\"")).contains("[leaf]");
        // Ctrl-B moves the cursor before the closing quote.
        assertThat(enter("ls \"/tab/a\"\u0002\t")).contains("[child]");
        assertThat(enter("ls /tab/i\t")).contains("[quoted]");
        assertThat(enter("ls /tab/m\t")).contains("[first]");
        assertThat(enter("ls /tab/m\t2")).contains("[second]");
        // The first Enter chooses from the menu.
        assertThat(enter("ls \"/tab/my node\t\t\t\r")).contains("[second]");
        enter("setquota -n 100 /ta\t");
        assertThat(enter("listquota /ta\t")).contains("count=100");
        assertThat(enter("create -s /ta\t")).contains("Created /tab/0000000004");
        assertThat(enter("deleteall //")).endsWith("Path must not end with / character\n");
    }

    @Test
    void adviceIsShortAndCanBeFollowed() throws Exception {
        open("", "/advice/a b/c");
        assertThat(enter("ste /advice x")).hasLineCount(3).endsWith("Did you mean set?\n");
        assertThat(enter("rmr /advice")).hasLineCount(3).endsWith("Did you mean deleteall?\n");
        assertThat(enter("cd /advice")).endsWith("help lists the commands.\n");
        assertThat(enter("get /advice/x/y/z")).endsWith("\nls /advice lists the existing znodes.\n");
        assertThat(enter("get advice")).endsWith("Try /advice\n");
        assertThat(enter("create //")).doesNotContain("Try");
        assertThat(enter("get absent")).doesNotContain("/absent");
        assertThat(enter("delete '/advice/a b'")).contains("deleteall \"/advice/a b\" deletes");
        assertThat(enter("create /advice/x/y/z")).contains("create -p", "ls /advice lists");
        assertThat(enter("create -p -e -s /advice/q/r/ v")).contains("Created /advice/q/r/0000000000");
        enter("create -p /advice/x/y/z v world:anyone:r");
        assertThat(data("/advice/x/y/z")).isEqualTo("v");
        assertThat(enter("create -p /advice/x/y/z/no/pe")).contains("getAcl /advice/x/y/z shows");
    }

    @Test
    void historyHidesPasswordsAndRedoStillUsesThem() throws Exception {
        open("");
        enter("addauth digest bob:sesame");
        enter("adauth token sesame");
        enter("ls /");
        assertThat(enter("redo 0")).hasLineCount(1);
        assertThat(enter("history"))
                .contains("0 - addauth (hidden", "2 - ls /", "3 - addauth (hidden")
                .doesNotContain("sesame");
        assertThat(enter("history --json")).contains("\"ls /\"").doesNotContain("sesame");
    }

    @Test
    void pipesAndRawTerminalsKeepTheRulesOfZooKeepersShell() throws Exception {
        open("--raw", "/script");
        List<String> lines = List.of(
                "set /script two words",
                "get /script",
                "set /script \"{\\\"k\\\": 1}\"",
                "get /script",
                "set /script 'open",
                "get /script",
                "ls /script/",
                "rmr /script",
                "addauth digest bob:sesame",
                "stat /script any",
                "history");
        StringBuilder raw = new StringBuilder();
        for (String typed : lines) {
            raw.append(enter(typed).substring(typed.length() + 1));
        }
        ShellOutcome piped = ShellKind.PADDOCK.run(folder, lines, "-q", "-server", server.connectString());
        for (String output : List.of(raw.toString(), piped.out() + piped.err())) {
            assertThat(output)
                    .startsWith("two\n{\\\nopen\n")
                    .contains(
                            "numChildren = 0",
                            "Path must not end with /",
                            "ZooKeeper -server host:port",
                            "8 - addauth digest bob:sesame")
                    .doesNotContain("Did you mean");
        }
    }

    private void open(String options, String... znodes) throws Exception {
        assumeTrue(Conversation.hasTerminals(), "the program script makes the pseudo-terminal");
        for (String path : znodes) {
            client.blocking().create(NewNode.persistent(path).withParents());
        }
        shell = Conversation.openOn(60, server.connectString(), options);
        shell.await(prompt());
    }

    /** Returns the echo and the output. */
    private String enter(String keys) throws IOException {
        shell.type(keys);
        line++;
        return shell.await(prompt());
    }

    private String prompt() {
        return "[zk: " + server.connectString() + "(CONNECTED) " + line + "] ";
    }

    private static String data(String path) throws InterruptedException {
        return client.blocking().getData(path).text();
    }
}
