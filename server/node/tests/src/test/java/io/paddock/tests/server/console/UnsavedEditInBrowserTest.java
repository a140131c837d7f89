package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An unsaved edit is discarded only on purpose, and only its author sees it. Each test has its own server, and starts as ann. */
@EnabledIf(value = "hasBrowser", disabledReason = "needs Chromium or Chrome in /usr/bin")
@Tag("long")
class UnsavedEditInBrowserTest {

    private static final String BODY = "String(document.body?.innerText)";
    private static final String EDITOR = ".card.data textarea";
    private static final String TEXTS = "[...document.querySelectorAll('textarea')].map(e => e.value).join()";
    private static final String DRAFT = "my draft";

    @RegisterExtension
    private static final SharedBrowser SHARED = new SharedBrowser();

    @TempDir
    private static Path directory;

    private ConsoleServer server;
    private Client connection;
    private BlockingClient client;
    private Browser browser;

    static boolean hasBrowser() {
        return Browser.isInstalled();
    }

    @AfterAll
    static void closeBrowser() {
        SHARED.close();
    }

    @AfterEach
    void stopServer() {
        connection.close();
        server.close();
    }

    @BeforeEach
    void openPage() throws IOException, InterruptedException {
        server = new ConsoleServer();
        connection = Client.open(server.connectString());
        client = connection.blocking();
        client.create(NewNode.persistent("/app").data("stored"));
        browser = SHARED.get(directory, started -> started.size(1200, 800));
        browser.open(server.url() + "#tree:/app");
        browser.sees("location.port + " + BODY + ".includes('Log in to edit')", server.port() + "true");
        browser.logIn();
    }

    private void edit() {
        browser.click("button", "Edit data");
        browser.fill(EDITOR, DRAFT);
    }

    private void cancel() {
        browser.click("button", "Cancel");
        browser.sees("document.querySelectorAll('textarea').length", "0");
    }

    /** The author can copy the text while the server is down. The new session is anonymous, so it hides the text. */
    private void restart() {
        server.stop();
        browser.sees(BODY, "Reconnecting.");
        assertThat(browser.value(TEXTS)).contains(DRAFT);
        server.startAgain();
        browser.sees(BODY, "Log in as ann to continue the unsaved edit.");
        assertThat(browser.value(TEXTS)).isEmpty();
    }

    /** A browser lets a page refuse only the first Escape. */
    private void insistOnEscape() {
        for (int i = 0; i < 3; i++) {
            browser.press("Escape");
        }
        browser.sees("Boolean(document.querySelector('dialog:modal'))", "true");
    }

    private String storedData(String path) throws InterruptedException {
        try (Client later = Client.open(server.connectString())) {
            return later.blocking().getData(path).text();
        }
    }

    @Test
    void theAuthorSavesAnEditAfterARestart() throws Exception {
        edit();
        restart();
        browser.picture("edit-after-restart");
        browser.click(".locked button", "Log in");
        browser.enterPassword("ann");
        browser.sees(TEXTS, DRAFT);
        browser.click(".data button", "Save");

        browser.sees(BODY, "version 1");
        assertThat(storedData("/app")).isEqualTo(DRAFT);
    }

    @Test
    void aFailedPollKeepsTheLoginAndTheEdit() throws Exception {
        edit();
        String who = browser.value("""
                import('./server.js').then(({ ask, news, session }) => new Promise((resolve, reject) => {
                  const real = fetch;
                  window.fetch = (url, options) => (url.pathname.endsWith('/changes') ? Promise.reject() : real(url, options));
                  news.addEventListener('lost', () => {
                    window.fetch = real;
                    ask('node', { path: '/app' }).catch(reject); // As the next batch of a running import would.
                  }, { once: true });
                  news.addEventListener('open', () => resolve(session.who.join()), { once: true });
                }))""");
        assertThat(who).isEqualTo("digest:ann");
        browser.click(".data button", "Save");

        browser.sees(BODY, "version 1");
        assertThat(storedData("/app")).isEqualTo(DRAFT);
    }

    @Test
    void anotherUserIsWarnedAndNeverSeesTheEdit() {
        edit();
        restart();
        browser.click(".locked button", "Log in");
        browser.enterPassword("bob");
        browser.sees(BODY, "This page has an unsaved edit of ann.");
        browser.click("dialog button", "Log in");

        browser.click("button", "Edit data");
        assertThat(browser.value(TEXTS)).isEqualTo("stored");
    }

    @Test
    void aNewChildSurvivesEscapeAndARestart() throws Exception {
        browser.click("button", "New child");
        browser.fill("dialog [name=name]", "child");
        browser.fill("dialog [name=data]", DRAFT);
        insistOnEscape();
        browser.sees(BODY, "To discard them, choose Cancel.");
        restart();
        browser.picture("dialog-after-restart");
        insistOnEscape();
        browser.click(".locked button", "Log in");
        browser.enterPassword("ann");
        browser.sees("document.querySelectorAll('dialog').length + " + TEXTS, "1" + DRAFT);
        insistOnEscape();
        browser.click("dialog button", "Create");

        browser.sees("location.hash", "/app/child");
        assertThat(storedData("/app/child")).isEqualTo(DRAFT);
    }

    @Test
    void escapeClosesOnlyWhatIsUnchanged() {
        browser.click("button", "Edit data");
        browser.press("Escape");
        edit();
        browser.press("Escape");
        browser.sees(BODY, "To discard them, choose Cancel.");
        assertThat(browser.value(TEXTS)).isEqualTo(DRAFT);
        cancel();

        browser.click("h2 button", "Change");
        browser.press("Escape");
        browser.sees("String(document.querySelector('dialog'))", "null");
        browser.click("h2 button", "Change");
        browser.fill("dialog [name=acl]", DRAFT);
        browser.press("Escape");
        browser.sees(BODY, "To discard them, choose Cancel.");
        assertThat(browser.value(TEXTS)).isEqualTo(DRAFT);
        cancel();
    }

    @Test
    void anEditSurvivesTheDeleteOfItsZnodeAndAVisitToAnother() throws Exception {
        edit();
        client.delete("/app", -1);
        browser.sees(BODY, "The znode does not exist.");
        assertThat(browser.value(TEXTS)).isEqualTo(DRAFT);

        browser.click(".tree .row", "zookeeper");
        browser.sees(BODY, "czxid");
        browser.picture("edit-elsewhere");
        browser.click(".unsaved a", "/app");
        browser.sees(TEXTS, DRAFT);
        browser.picture("edit-of-deleted-znode");
        cancel();
    }

    @Test
    void aLogoutAsksFirstAndLeavesNothingInTheBrowser() throws Exception {
        String logOut = "setTimeout(() => document.getElementById('login').click())";
        edit();
        assertThat(browser.value("document.querySelector('" + EDITOR + "').autocomplete"))
                .as("keeps the text out of the files that restore tabs")
                .isEqualTo("off");
        browser.value(logOut);
        browser.answerPrompt(false);
        assertThat(browser.value(TEXTS)).isEqualTo(DRAFT);

        browser.value(logOut);
        browser.answerPrompt(true);
        browser.sees(BODY, "Log in to edit");
        assertThat(
                        browser.value(
                                "indexedDB.databases().then(all => all.length + localStorage.length + sessionStorage.length + document.cookie)"))
                .isEqualTo("0");
        browser.logIn();
        browser.click("button", "Edit data");
        assertThat(browser.value(TEXTS)).isEqualTo("stored");
    }

    @Test
    void aValueThatIsTooLargeIsKeptAndTheErrorNamesTheLimit() {
        edit();
        browser.value("void (document.querySelector('" + EDITOR + "').value = ('é'.repeat(99) + '\\n').repeat(6000))");
        browser.click(".data button", "Save");

        browser.sees(BODY, "The data has 1,194,000 bytes, and the console can write at most 1,040,383.");
        assertThat(browser.value(BODY)).contains("jute.maxbuffer");
        assertThat(browser.value(TEXTS + ".length")).isEqualTo("600000");
        assertThat(
                        browser.value(
                                "import('./server.js').then(m => m.ask('acl', { path: '/app' }, 'x'.repeat(1 << 20))).catch(e => e.message)"))
                .as("the AdminServer's own refusal")
                .contains("jute.maxbuffer");
        cancel();
    }
}
