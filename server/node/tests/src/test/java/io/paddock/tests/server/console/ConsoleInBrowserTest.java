package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.common.TimeText;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The console as people use it. Skipped on a machine without a browser. */
@EnabledIf(value = "hasBrowser", disabledReason = "needs Chromium or Chrome in /usr/bin")
@Tag("long")
class ConsoleInBrowserTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String ROWS =
            "[...document.querySelectorAll('.tree .row .name')].map(e => e.textContent).join(' ')";
    private static final String DETAILS = "document.querySelector('.node').innerText";
    private static final String CHILDREN = "String(document.querySelector('.children')?.innerText)";

    private static final String MAIN = "document.querySelector('main').innerText";
    private static final String DIALOG = "document.querySelector('dialog').innerText";

    @RegisterExtension
    private static final SharedBrowser SHARED = new SharedBrowser();

    @TempDir
    private static Path directory;

    private static ConsoleServer server;
    private static Browser browser;

    /** One per test, because it sends no pings. */
    private RawClient client;

    static boolean hasBrowser() {
        return Browser.isInstalled();
    }

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        server = new ConsoleServer();
    }

    @AfterAll
    static void stop() throws IOException, InterruptedException {
        try {
            SHARED.close();
        } finally {
            server.close();
        }
    }

    @BeforeEach
    void connect() throws IOException, InterruptedException {
        browser = SHARED.get(directory, started -> {
            started.size(1200, 800);
            started.downloadTo(directory.resolve("downloads"));
            started.open(server.url());
        });
        client = server.client();
    }

    @AfterEach
    void disconnect() throws IOException {
        client.close();
    }

    private void create(String path, String data) throws IOException {
        client.call(Op.CREATE, Requests.create(path, data.getBytes(StandardCharsets.UTF_8), 0));
    }

    private static void go(String path) {
        browser.value("location.hash = '#tree:" + path + "'");
    }

    @Test
    void theTreeShowsChangesByOtherClients() throws IOException {
        create("/live", "first");
        browser.sees(ROWS, "live");
        go("/live");
        browser.sees(DETAILS, "first");
        client.call(Op.SET_DATA, Requests.setData("/live", "second".getBytes(StandardCharsets.UTF_8), -1));
        browser.sees(DETAILS, "second");
        create("/live/child", "");
        go("/live/child");
        browser.sees(ROWS, "live child");
        client.call(Op.DELETE, Requests.delete("/live/child", -1));
        browser.sees(DETAILS, "The znode does not exist");
    }

    @Test
    void theChildrenAreListedBesideTheDataAndFollowChanges() throws IOException {
        create("/parent", "its data");
        go("/parent");
        browser.sees(CHILDREN, "This znode has no children.");
        create("/parent/b", "");
        create("/parent/<i>a%", "first child");
        browser.sees(CHILDREN, "<i>a%\nb");
        assertThat(browser.value(
                        "new Set([...document.querySelectorAll('.data, .children')].map(e => e.offsetTop)).size"))
                .isEqualTo("1");
        browser.click(".children a", "a%");
        browser.sees(DETAILS, "first child");
    }

    /** St. John's is 3.5 hours behind UTC in winter, and 2.5 hours in summer. */
    @Test
    void aTimeHasTheOffsetOfItsOwnDateAndCanBePastedIntoAFilter() throws IOException {
        create("/timed", "");
        browser.timeZone("America/St_Johns");
        try {
            for (String time : List.of("2026-01-15 08:30:00.007-03:30", "2026-07-15 09:30:00.007-02:30")) {
                long ms = TimeText.parse("since", time, ZonedDateTime.now(ZoneOffset.UTC), true);
                assertThat(browser.value("import('./dom.js').then(m => m.moment(" + ms + ", true))"))
                        .isEqualTo(time);
            }
            go("/timed");
            browser.sees("/timed.*ctime\\s+[\\d-]+ [\\d:]+-0[23]:30/s.test(" + DETAILS + ")", "true");
        } finally {
            browser.timeZone("");
        }
    }

    @Test
    void noViewLooksEmptyWhileItsResponseIsOutstanding() throws IOException {
        create("/slow", "late data");
        create("/slow/child", "");
        go("/zookeeper");
        browser.sees(CHILDREN, "quota");
        browser.sees(ROWS, "slow");
        browser.value("""
                window.realFetch = window.fetch.bind(window);
                window.released = new Promise(resolve => { window.release = resolve; });
                window.fetch = (...request) => released.then(() => realFetch(...request));""");
        try {
            for (String view : List.of("Sessions", "Activity")) {
                browser.click("header nav a", view);
                browser.sees(MAIN, view);
                assertThat(browser.value(MAIN)).endsWith("Loading…");
            }
            go("/slow/child");
            browser.sees(DETAILS, "/slow/child");
            assertThat(browser.value(DETAILS)).endsWith("Loading…");
            browser.sees("document.querySelector('.tree').innerText", "Loading…");
        } finally {
            browser.value("window.fetch = realFetch; release()");
        }
        browser.sees(ROWS, "slow child");
        browser.sees(CHILDREN, "This znode has no children.");
        browser.click("header nav a", "Sessions");
        browser.fill("h1 input", "no such client");
        browser.sees(MAIN, "No connected session matches.");
        assertThat(browser.value(MAIN)).doesNotContain("Loading", "Ephemerals");
        browser.value("document.querySelector('h1 input').value = ''");
        go("/");
    }

    @Test
    void aZnodeWithManyChildrenRendersOnlyTheVisibleRows() throws Exception {
        create("/large", "");
        server.createAll(
                "/large",
                IntStream.range(0, 100_000).mapToObj("n%06d"::formatted).toList(),
                5000);
        go("/large");
        browser.sees(CHILDREN, "Showing the 200 oldest");
        assertThat(browser.value(CHILDREN)).contains("Children (100,000)");
        go("/large/n050000");
        browser.sees(ROWS, "n050000");
        assertThat(Integer.parseInt(browser.value("document.querySelectorAll('.tree .row').length")))
                .isLessThan(100);
        browser.value("document.querySelector('.tree').focus()");
        browser.press("ArrowDown");
        browser.sees("location.hash", "n050001");
        browser.press("End");
        browser.sees(ROWS, "zookeeper");
        go("/large/n000000");
        browser.fill("[aria-label$=\"/large\"]", "N09999");
        browser.sees(ROWS, "large n099990 n099991");
        go("/");
    }

    @Test
    void markupInAZnodeIsShownAsTextAndNeverRuns() throws IOException {
        String attack = "<img src=x onerror=\"document.title='run'\"><script>document.title='run'</script>";
        create("/<b>bold<b>", attack);
        browser.value("location.hash = '#tree:' + encodeURI('/<b>bold<b>')");
        browser.sees(DETAILS, "document.title='run'</script>");
        browser.sees(ROWS, "<b>bold<b>");
        assertThat(browser.value("document.querySelectorAll('.node img, .node b, .tree b').length"))
                .isEqualTo("0");
        assertThat(browser.value("document.title")).startsWith("/<b>bold");
        create("/json", "{\"id\":12345678901234567890,\"a\":[1,{}]}");
        go("/json");
        browser.sees(DETAILS, "\"id\": 12345678901234567890,");
        browser.click(".choice button", "Bytes");
        browser.sees(DETAILS, "7b 22 69 64");
    }

    @Test
    void anAuthenticatedUserCanEditAndMustConfirmADelete() throws IOException {
        create("/edit", "before");
        create("/edit/below", "");
        go("/edit");
        browser.sees(DETAILS, "before");
        browser.logIn();
        browser.click("button", "Edit data");
        browser.value("document.querySelector('.card.data textarea').select()");
        browser.type("after");
        browser.click("button", "Save");
        browser.sees(DETAILS, "after");
        client.ok(Op.GET_DATA, Requests.read("/edit", false));
        browser.click("button.danger", "Delete");
        browser.sees("document.querySelector('dialog').innerText", "1 znode below it will be deleted, too.");
        client.ok(Op.EXISTS, Requests.read("/edit/below", false));
        browser.click("dialog button", "Delete 2 znodes");
        Eventually.eventually(
                LIMIT,
                () -> assertThat(client.call(Op.EXISTS, Requests.read("/edit", false))
                                .err())
                        .isEqualTo(-101));
        browser.sees("String(document.querySelector('dialog'))", "null");
    }

    @Test
    void theOtherViewsShowTheServerAndItsClients() throws IOException {
        create("/asked", "");
        String page = "document.querySelector('main').innerText";
        browser.value("location.hash = '#ensemble'");
        browser.sees(page, "standalone");
        browser.sees(page, "znodes");
        browser.sees(page, "The server is standalone, so it must not fail.");
        assertThat(browser.value("document.getElementById('health').textContent"))
                .isEqualTo(browser.value("document.querySelector('.health strong').textContent"))
                .isIn("Healthy", "Degraded"); // The machine's disk may be low.
        browser.value("location.hash = '#activity'");
        browser.sees(page, "127.0.0.1");
        browser.value("location.hash = '#sessions'");
        browser.sees(page, "0x" + Long.toHexString(client.session().id()));
        go("/");
    }

    @Test
    void editingKeepsTheLineEndsOfWindows() throws IOException {
        create("/windows", "one\r\ntwo\r\n");
        go("/windows");
        browser.sees(DETAILS, "two");
        browser.logIn();
        browser.click("button", "Edit data");
        browser.fill(".card.data textarea", "one\ntwo\nthree\n");
        browser.click("button", "Save");
        browser.sees(DETAILS, "version 1");

        assertThat(client.call(Op.GET_DATA, Requests.read("/windows", false))
                        .in()
                        .string())
                .isEqualTo("one\r\ntwo\r\nthree\r\n");
    }

    @Test
    void aDeleteRemovesNoMoreThanTheUserConfirmed() throws IOException {
        create("/growing", "seed");
        go("/growing");
        browser.sees(DETAILS, "seed");
        browser.logIn();
        browser.click("button.danger", "Delete");
        browser.sees("document.querySelector('dialog').innerText", "It has no children.");
        create("/growing/late", "");
        browser.click("dialog button", "Delete");

        browser.sees("document.querySelector('dialog').innerText", "Nothing was deleted.");
        client.ok(Op.EXISTS, Requests.read("/growing/late", false));
        browser.click("dialog button", "Delete 2 znodes");
        browser.sees("String(document.querySelector('dialog'))", "null");
    }

    @Test
    void theKeyboardKeepsItsPlaceWhileAZnodeChanges() throws IOException {
        create("/100%", "earlier");
        go("/100%");
        browser.sees(DETAILS, "earlier");
        browser.value("document.querySelector('.choice button').focus()");
        client.call(Op.SET_DATA, Requests.setData("/100%", "later".getBytes(StandardCharsets.UTF_8), -1));
        browser.sees(DETAILS, "later");

        assertThat(browser.value("document.activeElement.textContent")).isEqualTo("Text");
    }

    @Test
    void longJsonDoesNotStopThePage() throws IOException {
        create("/catalogue", "[" + "{\"a\":[1]},".repeat(20_000) + "{\"end\":[ ]}]");
        go("/catalogue");

        browser.sees("document.querySelector('.json').textContent.slice(-20)", "\"end\": []");
        // Unlike textContent, innerText has only the text that the browser has laid out.
        String laidOut = "document.querySelector('.json').innerText";
        assertThat(Integer.parseInt(browser.value(laidOut + ".length"))).isLessThan(20_000);
        browser.sees("document.querySelector('.json').scrollTop = 1e9; " + laidOut, "\"end\": []");
        browser.picture("long-json");
        assertThat(browser.value("""
                        (view => {
                          const lines = view.textContent.split('\\n').length;
                          getSelection().setBaseAndExtent(view, 0, view, 2);
                          const selected = getSelection().toString();
                          getSelection().empty();
                          return `${lines} ${view.textContent.startsWith(selected)} ${selected.length > 1000}`;
                        })(document.querySelector('.json'))""")).as("lines, and whether a copy is exact").isEqualTo("100005 true true");
    }

    @Test
    void aDeleteThatCannotListAllDescendantsDeletesNothing() throws Exception {
        try (Client owner = Client.open(server.connectString())) {
            for (String path : List.of("/partly", "/partly/closed", "/partly/closed/hidden")) {
                owner.blocking().create(NewNode.persistent(path));
            }
            owner.blocking().setAcl("/partly/closed", ConsoleExportTest.CLOSED, -1);
            server.createAll(
                    "/partly", IntStream.range(0, 600).mapToObj(i -> "n" + i).toList(), 600);
            go("/partly");
            browser.sees(DETAILS, "601 children");
            browser.logIn();
            browser.click("button.danger", "Delete");
            browser.click("dialog button", "Delete 603 znodes");
            browser.sees("String(document.querySelector('dialog .problem').textContent !== '')", "true");
            String message = browser.value(DIALOG);
            browser.press("Escape");
            go("/");

            assertThat(owner.blocking().exists("/partly").orElseThrow().numChildren())
                    .isEqualTo(601);
            assertThat(message).contains("could not list 1 znode", "Nothing was deleted.");
        }
    }

    @Test
    void aSearchShowsMatchesAsTextAndLinksToThem() throws IOException {
        create("/haystack", "top");
        create("/haystack/<i>needle", "");
        create("/haystack/data", "<img src=x> a NEEDLE here");
        go("/haystack");
        browser.sees(DETAILS, "2 children");
        browser.click("button", "Search below");
        browser.sees("document.activeElement.name", "text");
        browser.type("needle");
        browser.press("Enter");

        browser.sees(MAIN, "2 matches in 3 znodes.");
        assertThat(browser.value(MAIN)).contains("/haystack/<i>needle", "<img src=x> a NEEDLE here");
        assertThat(browser.value(
                        "[...document.querySelectorAll('.matches :is(mark, i, img)')].map(e => e.textContent).join()"))
                .isEqualTo("needle,NEEDLE");
        browser.value("document.querySelector('.matches li:last-child a').focus()");
        browser.press("Enter");
        browser.sees(DETAILS, "a NEEDLE here");

        browser.value("location.hash = '#search'");
        browser.sees(MAIN, "2 matches");
        browser.value("const [start, stop] = document.querySelectorAll('.query button'); start.click(); stop.click()");
        browser.sees(MAIN, "Stopped. 0 matches");
        go("/");
    }

    @Test
    void aDownloadHasTheBytesAndAHarmlessName() throws IOException {
        String path = "/.a\\b\"; \u202eexe.bat";
        byte[] data = {0, -1, 13, 10};
        client.call(Op.CREATE, Requests.create(path, data, 0));
        go("/.a%5Cb%22;%20%E2%80%AEexe.bat");
        browser.sees(DETAILS, "00 ff 0d 0a");
        browser.click("button", "Download");

        assertThat(downloaded("_a_b____exe.bat.bin")).hasBinaryContent(data);
    }

    private static Path downloaded(String name) {
        Path file = directory.resolve("downloads").resolve(name);
        Eventually.eventually(LIMIT, () -> assertThat(file).isNotEmptyFile());
        return file;
    }

    @Test
    void theConsoleAndTheShellReadEachOthersFiles() throws Exception {
        ConsoleExportTest.createSample(server, "/sample");
        Path ofShell = directory.resolve("shell.jsonl");
        server.shell("export", "/sample", ofShell.toString());
        go("/sample");
        browser.sees(DETAILS, "sample root");
        browser.click("button", "Export");
        browser.click("dialog button", "Export");
        browser.sees(DIALOG, "znodes to sample.jsonl");
        browser.press("Enter");
        assertThat(downloaded("sample.jsonl")).hasSameBinaryContentAs(ofShell);

        browser.logIn();
        String text = Files.readString(ofShell);
        String windows = "\ufeff" + text.replace("\n", "\r\n") + "\r\n";
        importFile(windows.getBytes(StandardCharsets.UTF_8), "/copy", "Created 10, replaced 0, unchanged 0.");
        importFile(windows.getBytes(StandardCharsets.UTF_16LE), "/copy", "Created 0, replaced 0, unchanged 10.");
        // The shell fails if any znode differs from its file.
        server.shell("import", ofShell.toString(), "/copy");
    }

    @Test
    void onlyAByteOrderMarkSelectsUtf16() {
        browser.sees("document.title", "Paddock");
        String outcomes = browser.value("""
                import('./export-file.js').then(({ readExport }) => {
                  const text = '{"export":1,"root":"/a"} {"path":"/","acl":[{"scheme":"world","id":"anyone","perms":31}]}'.replace(' ', '\\n');
                  const little = Array.from(text, letter => [letter.charCodeAt(0), 0]).flat();
                  const big = [0, ...little.slice(0, -1)];
                  return Promise.all([[255, 254, ...little], [254, 255, ...big], little, big].map(content =>
                    readExport(new Blob([new Uint8Array(content)])).then(({ root }) => root, problem => problem.message)));
                }).then(results => results.join('|'))""");
        assertThat(outcomes).matches("/a\\|/a(\\|[^|]*UTF-16 without a byte order mark[^|]*){2}");
    }

    @Test
    void aBadFileIsRefusedBeforeAnythingIsWritten() throws Exception {
        create("/anchor", "here");
        go("/anchor");
        browser.sees(DETAILS, "here");
        browser.logIn();
        String acl = "\"acl\":[{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\":31}]}\n";
        String start = "{\"export\":1,\"root\":\"/bad\"}\n{\"path\":\"/\"," + acl;
        Map<String, String> errors = Map.of(
                "name,value\n",
                "This is not an export file",
                start + "{\"path\":\"/a\",\"da",
                "Line 3: expected a JSON object",
                start + "{\"path\":\"/../a\"," + acl,
                "Line 3: \"path\" is \"/../a\"",
                start + "{\"path\":\"/a\",\"data\":\"?\",\"encoding\":\"base64\"," + acl,
                "Line 3: \"data\" is not valid base64",
                start + "{\"path\":\"/a\",\n\"Data\":\"new\"," + acl,
                "Line 4: \"Data\" is not a known field",
                start + "{\"path\":\"/a\",\"data\":\"old\",\"data\":\"new\"," + acl,
                "Line 3: \"data\" appears twice",
                start + "{\"path\":\"/a\",\"data\":\"some text\",\"encoding\":\"base64\"," + acl,
                "Line 3: \"data\" is not valid base64",
                start + "{\"path\":\"/a\"," + acl.replace("perms", "perm"),
                "Line 3: \"perms\" is missing",
                start + "{\"path\":\"/a/b\"," + acl + "{\"path\":\"/a\"," + acl,
                "Line 4: \"/a\" must come before its child on line 3",
                start + "{\"path\":\"/a\",\"data\":\"" + "x".repeat(1 << 20) + "\"," + acl,
                "(jute.maxbuffer). Nothing was imported.");
        for (Map.Entry<String, String> error : errors.entrySet()) {
            importFile(error.getKey().getBytes(StandardCharsets.UTF_8), "/bad", error.getValue());
        }
        try (RawClient later = server.client()) {
            assertThat(later.call(Op.EXISTS, Requests.read("/bad", false)).err())
                    .isEqualTo(-101);
        }
        assertThat(
                        browser.value(
                                "import('./export-file.js').then(m => m.readExport({ size: 300 << 20 })).catch(e => e.message)"))
                .contains("The file has 300 MB, and the console imports at most 256 MB");
    }

    @Test
    void anImportHasOneBudgetForAllCounters() throws Exception {
        create("/budget-anchor", "here");
        go("/budget-anchor");
        browser.sees(DETAILS, "here");
        browser.logIn();
        String file = """
                {"export":1,"root":"/budget"}
                {"path":"/",ACL}
                {"path":"/large","nextSequence":999990,ACL}
                {"path":"/small","nextSequence":20,ACL}
                """.replace("ACL", "\"acl\":[{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\":15}]");

        importFile(
                file.getBytes(StandardCharsets.UTF_8),
                "/budget",
                "The import is incomplete",
                "The sequence counter stays below 999990");

        try (Client client = Client.open(server.connectString())) {
            assertThat(client.blocking().getData("/budget/large").stat().cversion())
                    .isZero();
            assertThat(client.blocking()
                            .create(NewNode.persistent("/budget/small/").sequential())
                            .name())
                    .isEqualTo("0000000020");
        }
    }

    @Test
    void aPrettyFileIsImportedAndSequentialNamesContinueAfterIt() throws Exception {
        create("/pretty-anchor", "here");
        go("/pretty-anchor");
        browser.sees(DETAILS, "here");
        browser.logIn();
        StringBuilder file = new StringBuilder("{\n  \"export\": 1,\n  \"root\": \"/queue\"\n}\n");
        for (String path : List.of("/", "/far", "/far/n-0007000000", "/n-0000000003", "/n-0000004999")) {
            file.append("{\n  \"path\": \"").append(path).append("\",\n").append("""
                      "data": "} \\" {",
                      "comment": "one", "comment": "two",
                      "acl": [
                        { "scheme": "world", "id": "anyone", "perms": 31, "comment": "open" }
                      ]
                    }
                    """);
        }

        importFile(
                file.toString().getBytes(StandardCharsets.UTF_8), "/queue", "The sequence counter is 1, too far below");

        try (Client client = Client.open(server.connectString())) {
            assertThat(client.blocking().getChildren("/queue").names()).hasSize(3);
            assertThat(client.blocking().getData("/queue").text()).isEqualTo("} \" {");
            assertThat(client.blocking()
                            .create(NewNode.persistent("/queue/n-").sequential())
                            .name())
                    .isEqualTo("n-0000005000");
        }
    }

    @Test
    void anImportContinuesTheNumbersOfTheFile() throws Exception {
        create("/numbers-anchor", "here");
        go("/numbers-anchor");
        browser.sees(DETAILS, "here");
        browser.logIn();
        String file = """
                {"export":1,"root":"/numbers"}
                {"path":"/","nextSequence":7000000,"dataVersion":9,"ttlMs":9000000000,ACL:31}]}
                {"path":"/box","isContainer":true,ACL:31}]}
                {"path":"/no-admin","nextSequence":30,"dataVersion":4,ACL:15}]}
                """.replace("ACL", "\"acl\":[{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\"");

        importFile(file.getBytes(StandardCharsets.UTF_8), "/numbers", "The data version stays below 4");

        try (Client connection = Client.open(server.connectString())) {
            BlockingClient client = connection.blocking();
            assertThat(client.getChildren("/numbers").names()).containsExactlyInAnyOrder("box", "no-admin");
            assertThat(client.getData("/numbers").stat().version()).isEqualTo(9);
            assertThat(client.create(NewNode.persistent("/numbers/").sequential())
                            .name())
                    .isEqualTo("0007000000");
            assertThat(client.create(NewNode.persistent("/numbers/no-admin/").sequential())
                            .name())
                    .isEqualTo("0000000030");
        }
    }

    private static void importFile(byte[] content, String destination, String... result) throws IOException {
        Path file = Files.write(Files.createTempFile(directory, "import", ".jsonl"), content);
        assertThat(browser.importFile(file, destination)).contains(result);
    }

    @Test
    void aCorruptedFileIsReadOrRefusedWithAMessage() {
        browser.sees("document.title", "Paddock");
        String outcomes = browser.value("""
                import('./export-file.js').then(async ({ readExport, createRecord }) => {
                  const acl = [{ scheme: 'world', id: 'anyone', perms: 31 }];
                  const valid = [{ export: 1, root: '/a' }, { path: '/', data: 'text', acl }, { path: '/b', data: 'AP8=', encoding: 'base64', acl }]
                    .map(line => JSON.stringify(line)).join('\\n');
                  const pieces = ['', 'null', '[]', '{}', '"', '/', '7', ',', '\\r', '\\0', '\\\\ud800'];
                  let seed = 1;
                  const random = bound => (seed = seed * 48271 % 2147483647) % bound;
                  const outcomes = new Set();
                  for (let round = 0; round < 5000; round++) {
                    const at = random(valid.length);
                    const content = new TextEncoder().encode(valid.slice(0, at) + pieces[random(pieces.length)] + valid.slice(at + random(9)));
                    await readExport({ size: content.length, arrayBuffer: () => content.buffer }).then(
                      ({ znodes }) => znodes.forEach(znode => createRecord(znode.path, znode) && outcomes.add('read')),
                      ({ message }) => outcomes.add(/^(Line \\d: ("|expected|the path)|This is not|The file)/.test(message) ? 'refused' : message));
                  }
                  return [...outcomes].sort().join();
                })""");
        assertThat(outcomes).isEqualTo("read,refused");
    }

    @Test
    void aServerThatEnforcesAuthenticationShowsItsStatusWithoutAnError() throws Exception {
        try (ConsoleServer enforcing = new ConsoleServer(EnforcedAuthenticationTest.X509_ENFORCED);
                Browser other = new Browser(directory.resolve("enforcing"))) {
            other.open(enforcing.url());
            Eventually.eventually(
                    LIMIT,
                    () -> assertThat(other.value("document.body.innerText"))
                            .contains("standalone", "requires authentication with x509")
                            .doesNotContain("Log in"));
            assertThat(other.value("document.getElementById('notice').hidden")).isEqualTo("true");
        }
    }

    @Test
    void aPageUnderAForeignHostNameCannotPoseAsAProgram() throws Exception {
        try (Browser other = new Browser(directory.resolve("foreign"))) {
            other.open("http://rebound.example:" + server.port() + "/");
            Eventually.eventually(
                    LIMIT,
                    () -> assertThat(other.value("document.body.innerText")).contains("DNS rebinding"));
            assertThat(other.value("""
                    fetch('/commands/snapshot', {
                      referrerPolicy: 'no-referrer',
                      headers: { authorization: 'ip', 'user-agent': 'curl', 'accept-language': '', 'sec-fetch-mode': 'cors' },
                    }).then(response => response.status)""")).isEqualTo("403");
        }
    }
}
