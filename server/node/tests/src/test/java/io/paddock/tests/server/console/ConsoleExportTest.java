package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.Create;
import io.paddock.common.wire.WireOutput;
import io.paddock.testsupport.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server's side of search, download, export and import. {@link ConsoleInBrowserTest} covers the page's side. */
@Tag("long")
class ConsoleExportTest {

    static final List<Acl> CLOSED = List.of(new Acl(Acl.ALL, new AuthId("ip", "192.0.2.1")));

    private static ConsoleServer server;
    private static Client connection;
    private static BlockingClient client;
    private static Page page;

    @BeforeAll
    static void start() throws Exception {
        server = new ConsoleServer();
        connection = Client.open(server.connectString());
        client = connection.blocking();
        page = new Page(server.url());
        page.change("login", "ann:secret");
    }

    @AfterAll
    static void stop() throws IOException {
        page.close();
        connection.close();
        server.close();
    }

    /** Creates 10 znodes with every kind of data, and names whose order differs from the order of their paths. */
    static void createSample(ConsoleServer server, String root) throws InterruptedException {
        try (Client client = Client.open(server.connectString())) {
            for (NewNode znode : List.of(
                    NewNode.persistent(root).data("sample root"),
                    NewNode.persistent(root + "/z \"ü\\").data("\ufeff\"\\\r\n\t\u001f\u007f\u2028 é 😀"),
                    NewNode.persistent(root + "/a-b").data(new byte[] {0, -1, 2}),
                    NewNode.persistent(root + "/a").data(new byte[0]),
                    NewNode.persistent(root + "/a/null").data((byte[]) null),
                    NewNode.persistent(root + "/a/9").data(new byte[1_048_000]),
                    NewNode.persistent(root + "/a/10").data("x".repeat(600_000)),
                    NewNode.container(root + "/Container"),
                    NewNode.persistent(root + "/Container/child"),
                    NewNode.persistent(root + "/acl").acl(List.of(CLOSED.get(0), Acl.OPEN.get(0))))) {
                client.blocking().create(znode);
            }
        }
    }

    @Test
    void theLinesOfAnExportAreThoseOfTheShell(@TempDir Path folder) throws Exception {
        createSample(server, "/sample");
        client.create(NewNode.ephemeral("/sample/ephemeral"));
        Path file = folder.resolve("shell.jsonl");
        server.shell("export", "/sample", file.toString());

        // The browser marks the end of the file, after it has sorted the lines.
        assertThat(page.textLines("export", "path", "/sample"))
                .hasSize(12)
                .containsExactlyInAnyOrderElementsOf(Files.readString(file)
                        .replace(",\"complete\":true", "")
                        .lines()
                        .toList());
    }

    @Test
    void searchExportAndDownloadObeyAcls() throws Exception {
        client.create(NewNode.persistent("/acl"));
        client.create(NewNode.persistent("/acl/open").data("a Secret here"));
        client.create(NewNode.persistent("/acl/closed").data("a secret"));
        client.create(NewNode.persistent("/acl/closed/secret"));
        client.setAcl("/acl/closed", CLOSED, -1);

        assertThat(page.textLines("search", "path", "/acl", "text", "SECRET"))
                .contains("{\"path\":\"/acl/open\",\"at\":-1,\"excerpt\":[\"a \",\"Secret\",\" here\"]}")
                .noneMatch(line -> line.contains("closed"))
                .last()
                .asString()
                .contains("\"searched\":3", "\"unreadable\":1");
        assertThat(page.textLines("export", "path", "/acl"))
                .contains("{\"unreadable\":\"/acl/closed\"}")
                .noneMatch(line -> line.contains("secret"));
        for (String request : List.of("search", "export", "download", "paths", "children")) {
            assertThat(page.ask(request, "path", "/acl/closed", "text", "a")
                            .get("code")
                            .asText())
                    .as(request)
                    .isEqualTo("NO_AUTH");
        }
    }

    @Test
    void aSearchFindsNamesOrDataUpToItsLimit() throws Exception {
        client.create(NewNode.persistent("/find").data("n7"));
        server.createAll("/find", IntStream.range(0, 700).mapToObj(i -> "n" + i).toList(), 700);
        client.create(NewNode.persistent("/find/n699/below"));

        assertThat(matches("n699", "both")).containsExactly("/find/n699");
        assertThat(matches("699/B", "path")).containsExactly("/find/n699/below");
        assertThat(matches("n7", "data")).containsExactly("/find");
        assertThat(matches("n7", "path")).hasSize(11);
        assertThat(matches("n.", "both")).isEmpty();
        assertThat(matches("n", "path")).hasSize(500);
        assertThat(page.textLines("search", "path", "/find", "text", "n"))
                .last()
                .asString()
                .contains("\"matches\"");
        assertThat(page.ask("search", "path", "/", "text", "x".repeat(201))
                        .get("error")
                        .asText())
                .contains("1 to 200 characters");
    }

    private static List<String> matches(String text, String scope) throws Exception {
        return page.lines("search", "path", "/find", "text", text, "in", scope).stream()
                .flatMap(line -> line.findValuesAsText("path").stream())
                .toList();
    }

    @Test
    void fourWalksRunAtOnceAndClosingTheConnectionEndsOne() throws Exception {
        client.create(NewNode.persistent("/big"));
        for (int i = 0; i < 8; i++) { // Each line has 6 MB, so the sockets cannot take a whole export.
            client.create(NewNode.persistent("/big/" + i).data(new byte[1_000_000]));
        }
        List<InputStream> unread = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            unread.add(page.get(HttpResponse.BodyHandlers.ofInputStream(), "export", "path", "/big")
                    .body());
        }
        assertThat(page.ask("paths", "path", "/big").get("code").asText()).isEqualTo("BUSY");
        assertThat(page.ask("node", "path", "/big").has("stat")).isTrue();
        for (InputStream export : unread) {
            export.close();
        }
        Eventually.eventually(
                Duration.ofSeconds(20),
                () -> assertThat(page.ask("paths", "path", "/big").has("paths")).isTrue());
    }

    @Test
    void aDownloadIsAnAttachmentWithoutTheNameOfTheZnode() throws Exception {
        client.create(NewNode.persistent("/page.html").data("<script>1</script>"));
        HttpResponse<String> download =
                page.get(HttpResponse.BodyHandlers.ofString(), "download", "path", "/page.html");

        assertThat(download.body()).isEqualTo("<script>1</script>");
        assertThat(download.headers().map())
                .containsEntry("content-type", List.of("application/octet-stream"))
                .containsEntry("content-disposition", List.of("attachment"))
                .containsEntry("x-content-type-options", List.of("nosniff"));
    }

    @Test
    void anImportFollowsTheRulesOfTheShell() throws Exception {
        client.create(NewNode.persistent("/in").data("same"));
        client.create(NewNode.persistent("/in/data").data("old"));
        client.create(NewNode.persistent("/in/acl").data(""));
        client.create(NewNode.persistent("/in/closed").acl(CLOSED));
        byte[] batch = batch(
                znode("/in", "same", Acl.OPEN),
                znode("/in/data", "new", Acl.OPEN),
                znode("/in/acl", "", Acl.READ_ONLY),
                znode("/in/closed", "", Acl.OPEN),
                znode("/in/masked", "", List.of(new Acl(Acl.ALL, new AuthId("digest", "bob:x")))),
                znode("/in/masked/child", "", Acl.OPEN),
                znode("/in/new", "", Acl.OPEN),
                znode("/in/new/child", "", Acl.OPEN));

        JsonNode first = page.change("import", batch);
        assertThat(String.join(" ", first.findValuesAsText("outcome")))
                .isEqualTo("same refused refused refused refused refused created created");
        assertThat(first.toString())
                .containsSubsequence("different data", "different ACL", "ACL denies", "masked", "parent znode");
        assertThat(String.join(
                        " ", page.change("import", batch, "overwrite", "true").findValuesAsText("outcome")))
                .isEqualTo("same replaced replaced refused refused refused same same");
        assertThat(client.getData("/in/data").data())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("new");
        assertThat(client.getAcl("/in/acl").acl()).isEqualTo(Acl.READ_ONLY);
    }

    @Test
    void aMalformedOrAnonymousImportWritesNothing() throws Exception {
        Create valid = znode("/never", "", Acl.OPEN);
        byte[] two = batch(valid, valid);
        for (int length = two.length / 2 + 1; length < two.length; length++) {
            assertThat(page.change("import", Arrays.copyOf(two, length))
                            .get("status")
                            .asInt())
                    .isEqualTo(400);
        }
        assertThat(page.change("import", batch(valid, znode("/a//b", "", Acl.OPEN)))
                        .get("status")
                        .asInt())
                .isEqualTo(400);
        try (Page anonymous = new Page(server.url())) {
            assertThat(anonymous.change("import", batch(valid)).get("status").asInt())
                    .isEqualTo(401);
        }
        assertThat(client.exists("/never")).isEmpty();
    }

    private static Create znode(String path, String data, List<Acl> acl) {
        return new Create(
                OpCode.CREATE,
                io.paddock.common.Path.of(path),
                data.getBytes(StandardCharsets.UTF_8),
                acl,
                CreateMode.PERSISTENT);
    }

    private static byte[] batch(Create... znodes) {
        WireOutput out = new WireOutput();
        for (Create znode : znodes) {
            znode.write(out);
        }
        return out.toByteArray();
    }
}
