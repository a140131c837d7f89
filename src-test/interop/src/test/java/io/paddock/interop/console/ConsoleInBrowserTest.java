package io.paddock.interop.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The console as people use it. Skipped on a machine without a browser. */
@EnabledIf("hasBrowser")
class ConsoleInBrowserTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String ROWS =
            "[...document.querySelectorAll('.tree .row .name')].map(e => e.textContent).join(' ')";
    private static final String DETAILS = "document.querySelector('.node').innerText";

    @TempDir
    private static Path directory;

    private static ConsoleServer server;
    private static RawClient client;
    private static Browser browser;

    static boolean hasBrowser() {
        return Browser.isInstalled();
    }

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        server = new ConsoleServer();
        client = server.client();
        browser = new Browser(directory.resolve("profile"));
        browser.size(1200, 800);
        browser.open(server.url());
    }

    @AfterAll
    static void stop() throws IOException, InterruptedException {
        browser.close();
        client.close();
        server.close();
        assertThat(browser.complaints()).isEmpty();
    }

    private static void create(String path, String data) throws IOException {
        client.call(Op.CREATE, Requests.create(path, data.getBytes(StandardCharsets.UTF_8), 0));
    }

    /** Waits until the expression has a value with that text in it. */
    private static void sees(String expression, String text) {
        Eventually.eventually(LIMIT, () -> assertThat(browser.value(expression)).contains(text));
    }

    private static void go(String path) {
        browser.value("location.hash = '#tree:" + path + "'");
    }

    private static void click(String selector, String text) {
        String find =
                "[...document.querySelectorAll('" + selector + "')].find(e => e.textContent.includes('" + text + "'))";
        Eventually.eventually(
                LIMIT, () -> assertThat(browser.value("Boolean(" + find + ")")).isEqualTo("true"));
        browser.value(find + ".click()");
    }

    @Test
    void theTreeFollowsWhatOthersDo() throws IOException {
        create("/live", "first");
        sees(ROWS, "live");
        go("/live");
        sees(DETAILS, "first");
        client.call(Op.SET_DATA, Requests.setData("/live", "second".getBytes(StandardCharsets.UTF_8), -1));
        sees(DETAILS, "second");
        create("/live/child", "");
        go("/live/child");
        sees(ROWS, "live child");
        client.call(Op.DELETE, Requests.delete("/live/child", -1));
        sees(DETAILS, "The znode does not exist");
    }

    @Test
    void aFolderWithManyChildrenShowsThoseThatAreLookedAt() throws IOException {
        create("/large", "");
        int children = 100_000;
        for (int i = 0; i < children; i++) {
            client.send(Op.CREATE, Requests.create("/large/n%06d".formatted(i), null, 0));
            if (i % 1000 == 999) {
                for (int j = 0; j < 1000; j++) {
                    client.receiveReply();
                }
            }
        }
        go("/large/n050000");
        sees(ROWS, "n050000");
        assertThat(Integer.parseInt(browser.value("document.querySelectorAll('.tree .row').length")))
                .isLessThan(100);
        browser.value("document.querySelector('.tree').focus()");
        browser.press("ArrowDown");
        sees("location.hash", "n050001");
        browser.press("End");
        sees(ROWS, "zookeeper");
        go("/");
    }

    @Test
    void whatIsInAZnodeIsShownAndNeverRuns() throws IOException {
        String attack = "<img src=x onerror=\"document.title='run'\"><script>document.title='run'</script>";
        create("/<b>bold<b>", attack);
        browser.value("location.hash = '#tree:' + encodeURI('/<b>bold<b>')");
        sees(DETAILS, "document.title='run'</script>");
        sees(ROWS, "<b>bold<b>");
        assertThat(browser.value("document.querySelectorAll('.node img, .node b, .tree b').length"))
                .isEqualTo("0");
        assertThat(browser.value("document.title")).startsWith("/<b>bold");
        create("/json", "{\"id\":12345678901234567890,\"a\":[1,{}]}");
        go("/json");
        sees(DETAILS, "\"id\": 12345678901234567890,");
        click(".choice button", "Bytes");
        sees(DETAILS, "7b 22 69 64");
    }

    @Test
    void whoHasLoggedInEditsAndIsAskedBeforeSomethingIsDeleted() throws IOException {
        create("/edit", "before");
        create("/edit/below", "");
        go("/edit");
        sees(DETAILS, "before");
        logIn();
        click("button", "Edit data");
        browser.value("document.querySelector('.card.data textarea').select()");
        browser.type("after");
        click("button", "Save");
        sees(DETAILS, "after");
        assertThat(client.call(Op.GET_DATA, Requests.read("/edit", false)).err())
                .isZero();
        click("button.danger", "Delete");
        sees("document.querySelector('dialog').innerText", "1 znode below it will be deleted, too.");
        assertThat(client.call(Op.EXISTS, Requests.read("/edit/below", false)).err())
                .isZero();
        click("dialog button", "Delete 2 znodes");
        Eventually.eventually(
                LIMIT,
                () -> assertThat(client.call(Op.EXISTS, Requests.read("/edit", false))
                                .err())
                        .isEqualTo(-101));
        sees("String(document.querySelector('dialog'))", "null");
    }

    @Test
    void theOtherViewsShowTheServerAndItsClients() throws IOException {
        create("/asked", "");
        String page = "document.querySelector('main').innerText";
        browser.value("location.hash = '#ensemble'");
        sees(page, "standalone");
        sees(page, "znodes");
        browser.value("location.hash = '#activity'");
        sees(page, "127.0.0.1");
        browser.value("location.hash = '#sessions'");
        sees(page, "0x" + Long.toHexString(client.session().id()));
        go("/");
    }

    private static void logIn() {
        if (browser.value("document.getElementById('login').textContent").equals("Log in")) {
            click("button", "Log in to edit");
            browser.value("document.querySelector('dialog [name=user]').focus()");
            browser.type("ann");
            browser.value("document.querySelector('dialog [name=password]').focus()");
            browser.type("secret");
            browser.press("Enter");
            sees("document.getElementById('login').textContent", "ann");
        }
    }

    @Test
    void editingKeepsTheLineEndsOfWindows() throws IOException {
        create("/windows", "one\r\ntwo\r\n");
        go("/windows");
        sees(DETAILS, "two");
        logIn();
        click("button", "Edit data");
        click("button", "Save");
        sees(DETAILS, "version 1");

        assertThat(client.call(Op.GET_DATA, Requests.read("/windows", false))
                        .in()
                        .string())
                .isEqualTo("one\r\ntwo\r\n");
    }

    @Test
    void noMoreIsDeletedThanTheQuestionSaid() throws IOException {
        create("/growing", "seed");
        go("/growing");
        sees(DETAILS, "seed");
        logIn();
        click("button.danger", "Delete");
        sees("document.querySelector('dialog').innerText", "It has no children.");
        create("/growing/late", "");
        click("dialog button", "Delete");

        sees("document.querySelector('dialog').innerText", "Nothing was deleted.");
        assertThat(client.call(Op.EXISTS, Requests.read("/growing/late", false)).err())
                .isZero();
        click("dialog button", "Delete 2 znodes");
        sees("String(document.querySelector('dialog'))", "null");
    }

    @Test
    void theKeyboardKeepsItsPlaceWhileAZnodeChanges() throws IOException {
        create("/100%", "earlier");
        go("/100%");
        sees(DETAILS, "earlier");
        browser.value("document.querySelector('.choice button').focus()");
        client.call(Op.SET_DATA, Requests.setData("/100%", "later".getBytes(StandardCharsets.UTF_8), -1));
        sees(DETAILS, "later");

        assertThat(browser.value("document.activeElement.textContent")).isEqualTo("Text");
    }

    @Test
    void longJsonDoesNotStopThePage() throws IOException {
        create("/catalogue", "[" + "{\"a\":[1]},".repeat(20_000) + "{\"end\":[ ]}]");
        go("/catalogue");

        sees("document.querySelector('.json').textContent.slice(-20)", "\"end\": []");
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
