package io.paddock.tests.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.AccessList;
import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Transaction;
import io.paddock.common.Acl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A change in the console does what the user asked for, and reports what it did. The page is logged in as ann. */
@EnabledIf(value = "hasBrowser", disabledReason = "needs Chromium or Chrome in /usr/bin")
@Tag("long")
class EditingInBrowserTest {

    private static final String DETAILS = "String(document.querySelector('.node')?.innerText)";
    private static final String DIALOG = "String(document.querySelector('dialog')?.innerText)";
    private static final String EDITOR = ".card.data textarea";
    private static final String ACL = "dialog [name=acl]";

    private static final List<Acl> ANN =
            AccessList.empty().digest("ann", "secret", Acl.ALL).toList();
    private static final List<Acl> ONLY_BOB_DELETES =
            AccessList.empty().anyone(Acl.READ).digest("bob", "secret", Acl.ALL).toList();

    @RegisterExtension
    private static final SharedBrowser SHARED = new SharedBrowser();

    @TempDir
    private static Path directory;

    private static ConsoleServer server;
    private static Client connection;

    /** Authenticated as ann and as bob. */
    private static BlockingClient client;

    private Browser browser;

    static boolean hasBrowser() {
        return Browser.isInstalled();
    }

    @BeforeAll
    static void start() throws InterruptedException {
        server = new ConsoleServer();
        connection = Client.open(server.connectString());
        client = connection.blocking();
        client.addAuth("digest", "ann:secret");
        client.addAuth("digest", "bob:secret");
    }

    @AfterAll
    static void stop() {
        try {
            SHARED.close();
        } finally {
            connection.close();
            server.close();
        }
    }

    @BeforeEach
    void openPage() throws IOException, InterruptedException {
        browser = SHARED.get(directory, started -> {
            started.size(1200, 800);
            started.open(server.url());
            started.sees("String(document.body?.innerText)", "Log in to edit");
            started.logIn();
        });
        browser.value("document.querySelector('dialog .buttons button')?.click()");
        browser.sees(DIALOG, "undefined");
    }

    private void show(String path) {
        browser.value("location.hash = '#tree:" + path + "'");
        browser.sees("/" + path.replace("/", "\\/") + "\\s.*czxid/s.test(" + DETAILS + ")", "true");
    }

    private void edit(String path) {
        show(path);
        browser.click("button", "Edit data");
    }

    private void saveAndAwaitTheEnd() {
        browser.click(".card.data button", "Save");
        browser.sees(DETAILS, "Edit data");
    }

    private static void recreate(String path) throws InterruptedException {
        Transaction both = new Transaction();
        both.delete(path, -1);
        both.create(NewNode.persistent(path).data("theirs"));
        client.commit(both);
    }

    private static void createChildren(String parent, int number) throws InterruptedException {
        server.createAll(
                parent, IntStream.range(0, number).mapToObj(i -> "n" + i).toList(), number);
    }

    private static int children(String path) throws InterruptedException {
        return client.exists(path).orElseThrow().numChildren();
    }

    @Test
    void saveDoesNotOverwriteAZnodeThatWasCreatedAgain() throws Exception {
        client.create(NewNode.persistent("/again").data("first"));
        edit("/again");
        browser.fill(EDITOR, "mine");
        recreate("/again");
        browser.sees(DETAILS, "created it again. Saving will fail.");
        browser.click(".card.data button", "Save");

        browser.sees(DETAILS, "The new znode was not changed.");
        assertThat(client.getData("/again").text()).isEqualTo("theirs");
        assertThat(browser.value("document.querySelector('" + EDITOR + "').value"))
                .isEqualTo("mine");
    }

    @Test
    void anAclIsNotSavedToAZnodeThatWasCreatedAgain() throws Exception {
        client.create(NewNode.persistent("/acl-again"));
        show("/acl-again");
        browser.click("h2 button", "Change");
        browser.fill(ACL, "auth::cdrwa");
        recreate("/acl-again");
        browser.click("dialog button", "Save");

        browser.sees(DIALOG, "The new znode was not changed.");
        assertThat(client.getAcl("/acl-again").acl()).isEqualTo(Acl.OPEN);
    }

    @Test
    void aDeleteSparesAZnodeThatWasCreatedAgain() throws Exception {
        client.create(NewNode.persistent("/delete-again"));
        show("/delete-again");
        browser.click("button.danger", "Delete");
        browser.sees(DIALOG, "It has no children.");
        recreate("/delete-again");
        browser.click("dialog button", "Delete");

        browser.sees(DIALOG, "created it again. The new znode was not changed. Nothing was deleted.");
        assertThat(client.exists("/delete-again")).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"mixed, 0a0d", "empty, ''", "none,"})
    void saveWithoutAChangeWritesNothing(String name, String hex) throws Exception {
        String path = "/same-" + name;
        byte[] data = hex == null ? null : HexFormat.of().parseHex(hex);
        client.create(NewNode.persistent(path).data(data));
        edit(path);
        saveAndAwaitTheEnd();

        assertThat(client.getData(path).data()).isEqualTo(data);
        assertThat(client.getData(path).stat().version()).isZero();
    }

    /** The last text contains the symbol that the editor prefers for a carriage return. */
    @ParameterizedTest
    @ValueSource(strings = {"a\n\rb\r\nc\n", "a\rb\r", "\ufeffa\n", "\u240d\r\n\n"})
    void anEditKeepsAllOtherBytes(String text) throws Exception {
        String path = "/kept-" + HexFormat.of().formatHex(text.getBytes(UTF_8));
        client.create(NewNode.persistent(path).data(text));
        edit(path);
        browser.value("document.querySelector('" + EDITOR + "').setSelectionRange(99, 99)");
        browser.type("end");
        saveAndAwaitTheEnd();

        assertThat(client.getData(path).data()).isEqualTo((text + "end").getBytes(UTF_8));
    }

    @Test
    void aDeleteThatAnAclWouldStopDeletesNothing() throws Exception {
        client.create(NewNode.persistent("/half/a/kept").withParents());
        client.setAcl("/half/a", ONLY_BOB_DELETES, -1);
        client.create(NewNode.persistent("/half/b/many").withParents());
        createChildren("/half/b/many", 1200);
        show("/half");
        browser.click("button.danger", "Delete");
        browser.click("dialog button", "Delete 1,205 znodes");

        browser.sees(DIALOG, "You may not delete /half/a/kept.");
        assertThat(browser.value(DIALOG)).contains("The ACL of /half/a ", "Nothing was deleted.");
        assertThat(children("/half/b/many")).isEqualTo(1200);
    }

    /** The page's second batch waits until the ACL has changed. */
    @Test
    void aDeleteThatStopsHalfwaySaysHowManyZnodesAreGone() throws Exception {
        client.create(NewNode.persistent("/stopped"));
        createChildren("/stopped", 700);
        show("/stopped");
        browser.value("""
                window.realFetch = window.fetch.bind(window);
                window.batches = 0;
                window.released = new Promise(resolve => { window.release = resolve; });
                window.fetch = (url, options) => url.pathname.endsWith('/delete') && ++batches === 2
                  ? released.then(() => realFetch(url, options)) : realFetch(url, options);""");
        browser.click("button.danger", "Delete");
        browser.click("dialog button", "Delete 701 znodes");
        browser.sees("String(batches)", "2");
        client.setAcl("/stopped", ONLY_BOB_DELETES, -1);
        browser.value("window.fetch = realFetch; release()");

        browser.sees(DIALOG, "The delete is incomplete: 500 of 701 znodes were deleted.");
        assertThat(browser.value(DIALOG)).contains("Cannot delete /stopped/n", "Delete 201 znodes");
        assertThat(children("/stopped")).isEqualTo(200);
    }

    @Test
    void theZnodesOfTheServerAreRefusedBeforeTheFirstDelete() throws Exception {
        client.create(NewNode.persistent("/zookeeper/quota/app"));
        createChildren("/zookeeper/quota/app", 600);
        for (String path : List.of("/zookeeper", "/zookeeper/quota")) {
            show(path);
            browser.click("button.danger", "Delete");
            browser.click("dialog button", "Delete");
            browser.sees(DIALOG, path + " cannot be deleted, because the server needs it. Nothing was deleted.");
            browser.press("Escape");
            browser.sees(DIALOG, "undefined");
        }
        show("/");

        assertThat(browser.value("String(document.querySelector('.node button.danger'))"))
                .isEqualTo("null");
        assertThat(browser.value("""
                import('./server.js').then(m => m.ask('delete', { path: '/' }, '/zookeeper/quota/app/n0')).catch(e => e.message)""")).startsWith("/ cannot be deleted");
        assertThat(children("/zookeeper/quota/app")).isEqualTo(600);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            password | digest:alice:PASSWORD:cdrwa      | write the hash as in an ACL, and not the password
            masked   | digest:alice:x:cdrwa             | No client can match entry 1
            commas   | sasl:alice:cdrwa,world:anyone:r  | Write each ACL entry on its own line
            """)
    void anAclThatNoClientCanMatchIsRefused(String name, String acl, String message) throws Exception {
        String path = "/unmatched-" + name;
        client.create(NewNode.persistent(path));
        show(path);
        browser.click("h2 button", "Change");
        browser.fill(ACL, acl);
        browser.click("dialog button", "Save");
        browser.sees(DIALOG, message);
        browser.click("dialog button", "Cancel");
        browser.sees(DIALOG, "undefined");

        browser.click("button", "New child");
        browser.fill("dialog [name=name]", "child");
        browser.fill(ACL, acl);
        browser.click("dialog button", "Create");
        browser.sees(DIALOG, message);

        assertThat(client.getAcl(path).acl()).isEqualTo(Acl.OPEN);
        assertThat(children(path)).isZero();
    }

    @Test
    void givingUpTheAdminPermissionNeedsASecondSave() throws Exception {
        client.create(NewNode.persistent("/given"));
        show("/given");
        browser.click("h2 button", "Change");
        browser.fill(ACL, "world:anyone:r");
        browser.click("dialog button", "Save");
        browser.sees(DIALOG, "you could not change it again");
        assertThat(client.getAcl("/given").acl()).isEqualTo(Acl.OPEN);

        browser.click("dialog button", "Save");
        browser.sees(DIALOG, "undefined");
        assertThat(client.getAcl("/given").acl()).isEqualTo(Acl.READ_ONLY);
    }

    private List<Acl> aclOfNewChild(String parent, List<Acl> parentAcl) throws InterruptedException {
        client.create(NewNode.persistent(parent).acl(parentAcl));
        show(parent);
        browser.click("button", "New child");
        browser.fill("dialog [name=name]", "child");
        browser.press("Enter");
        browser.sees("location.hash", parent + "/child");
        return client.getAcl(parent + "/child").acl();
    }

    @Test
    void aNewChildGetsTheAclOfItsParent() throws Exception {
        assertThat(aclOfNewChild("/protected", ANN)).isEqualTo(ANN);
        assertThat(aclOfNewChild("/public", Acl.OPEN)).isEqualTo(Acl.OPEN);
    }

    @Test
    void aNewChildBelongsToItsCreatorIfTheParentsHashesAreMasked() throws Exception {
        List<Acl> parent = AccessList.empty()
                .digest("ann", "secret", Acl.READ | Acl.CREATE)
                .digest("bob", "secret", Acl.ALL)
                .toList();

        assertThat(aclOfNewChild("/inbox", parent)).isEqualTo(ANN);
    }

    @Test
    void aNewChildFollowsAParentThatWasProtectedWhileTheDialogWasOpen() throws Exception {
        client.create(NewNode.persistent("/late"));
        show("/late");
        browser.click("button", "New child");
        browser.fill("dialog [name=name]", "child");
        client.setAcl("/late", ANN, -1);
        browser.press("Enter");
        browser.sees(DIALOG, "The ACL of the parent has changed.");
        browser.click("dialog button", "Create");

        browser.sees("location.hash", "/late/child");
        assertThat(client.getAcl("/late/child").acl()).isEqualTo(ANN);
    }
}
