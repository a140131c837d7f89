package io.paddock.interop.habits;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.AclEntry;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A digest ACL names a user by a hash of the credentials. In ZooKeeper the hash depends on the server's charset, which
 * comes from the locale before Java 18. The owner of a znode must keep access when another server takes over the data.
 */
@Tag("long")
class NonAsciiPasswordsTest {

    private static final String UTF_8 = "C.UTF-8";
    private static final String[] LOCALES = {"C", UTF_8};

    private static final List<byte[]> LOGINS = List.of(
            utf8("u:pässword"),
            "u:pässword".getBytes(StandardCharsets.ISO_8859_1),
            utf8("jürgen:pw"),
            utf8("u:\u5bc6\u7801"),
            utf8("u:one:tw\u00f6:three"),
            utf8(":p\u00e4"),
            utf8("j\u00fcrgen"),
            utf8("u:\ud83d\udc34"),
            new byte[] {'u', ':', (byte) 0xff, (byte) 0xc3, 0, (byte) 0x81},
            utf8("u:plain"),
            utf8("u:"),
            utf8("u"));

    @TempDir
    private Path directory;

    /**
     * Under a locale that lacks letters Apache's server takes all those letters for the same. Ours writes there what both write under
     * UTF-8, and opens what either has written.
     */
    @Test
    void digestsMatchZooKeepersUnderUtf8AndGrantAccessUnderAnyLocale() throws IOException {
        write(Installation.apache(), "C");
        List<String> theirs = write(Installation.apache(), UTF_8);
        for (String locale : LOCALES) {
            assertThat(write(Installation.underTest(), locale))
                    .as("under " + locale)
                    .isEqualTo(theirs);
        }
        for (String locale : LOCALES) {
            try (ServerProcess ours = start(Installation.underTest(), locale)) {
                for (String writer : LOCALES) {
                    readAll(ours, Installation.apache(), writer, locale);
                    readAll(ours, Installation.underTest(), writer, locale);
                }
            }
        }
        try (ServerProcess apache = start(Installation.apache(), UTF_8)) {
            for (String writer : LOCALES) {
                readAll(apache, Installation.underTest(), writer, UTF_8);
            }
        }
    }

    /** Former releases hashed the bytes as they came. */
    @Test
    void aDigestOfTheRawBytesGrantsAccessToItsOwner() throws IOException, NoSuchAlgorithmException {
        for (String locale : LOCALES) {
            try (ServerProcess server = start(Installation.paddock(), locale)) {
                for (int i = 0; i < LOGINS.size(); i++) {
                    byte[] login = LOGINS.get(i);
                    String path = "/bytes-" + locale + "-" + i;
                    try (RawClient client = loggedIn(server, login)) {
                        client.ok(Op.CREATE, Requests.create(path, login, List.of(ofBytes(login)), 0));
                        client.ok(Op.GET_DATA, Requests.read(path, false));
                        client.ok(Op.SET_DATA, Requests.setData(path, login, 0));
                        client.ok(Op.SET_ACL, Requests.setAcl(path, List.of(ofBytes(login)), 0));
                    }
                    try (RawClient other = loggedIn(server, utf8("u:other"))) {
                        assertThat(other.call(Op.GET_DATA, Requests.read(path, false))
                                        .err())
                                .isEqualTo(-102);
                    }
                }
            }
        }
    }

    /** A leader judges by what the member says who has the client. */
    @Test
    void serversWithDifferentCharsetsAcceptTheSameCredentials() throws IOException {
        Iterator<String> locales = List.of("C", "C.UTF-8", "C").iterator();
        try (TestEnsemble ensemble =
                TestEnsemble.ofThree(directory, setup -> setup.wrappedIn("env", "LC_ALL=" + locales.next()))) {
            ensemble.start(Duration.ofSeconds(60));
            for (long writer : ensemble.sids()) {
                String path = "/of-" + writer;
                try (RawClient client = loggedIn(ensemble.server(writer), LOGINS.get(0))) {
                    client.ok(Op.CREATE, Requests.create(path, null, List.of(new AclEntry(31, "auth", "")), 0));
                    assertThat(client.ok(Op.GET_ACL, Requests.path(path)).in().vector(AclEntry::read))
                            .hasSize(1);
                }
                for (long reader : ensemble.sids()) {
                    try (RawClient client = loggedIn(ensemble.server(reader), LOGINS.get(0))) {
                        client.ok(Op.SYNC, Requests.path(path));
                        client.ok(Op.GET_DATA, Requests.read(path, false));
                        client.ok(Op.SET_DATA, Requests.setData(path, null, -1));
                    }
                }
            }
        }
    }

    private static AclEntry ofBytes(byte[] login) throws NoSuchAlgorithmException {
        String text = new String(login, StandardCharsets.UTF_8);
        String hash = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("SHA-1").digest(login));
        return new AclEntry(AclEntry.ALL, "digest", text.split(":", 2)[0] + ":" + hash);
    }

    /** Each user makes a node that is only for itself. The lists as written, and who everybody is. */
    private List<String> write(Installation installation, String locale) throws IOException {
        List<String> written = new ArrayList<>();
        try (ServerProcess server = start(installation, locale)) {
            for (int i = 0; i < LOGINS.size(); i++) {
                try (RawClient client = loggedIn(server, LOGINS.get(i))) {
                    String path = path(installation, locale, i);
                    client.ok(Op.CREATE, Requests.create(path, null, List.of(new AclEntry(31, "auth", "")), 0));
                    written.add(client.ok(Op.GET_ACL, Requests.path(path)).in().vector(AclEntry::read) + " is of "
                            + whoAmI(client));
                }
            }
            server.stop();
        }
        return written;
    }

    /** In no order, as there. */
    private static SortedSet<String> whoAmI(RawClient client) throws IOException {
        return new TreeSet<>(client.ok(Op.WHO_AM_I, Requests.EMPTY).in().vector(in -> in.string() + ":" + in.string()));
    }

    private static void readAll(ServerProcess server, Installation writer, String writerLocale, String locale)
            throws IOException {
        for (int i = 0; i < LOGINS.size(); i++) {
            try (RawClient client = loggedIn(server, LOGINS.get(i))) {
                String path = path(writer, writerLocale, i);
                assertThat(client.call(Op.GET_DATA, Requests.read(path, false)).err())
                        .as(
                                "%s, read by %s under %s",
                                path, server.installation().name(), locale)
                        .isZero();
            }
        }
    }

    private static String path(Installation writer, String locale, int login) {
        return "/" + writer.name().replace(' ', '-') + "-" + locale + "-" + login;
    }

    private static RawClient loggedIn(ServerProcess server, byte[] login) throws IOException {
        RawClient client = RawClient.session(server.port());
        client.ok(Op.AUTH, Requests.auth("digest", login));
        return client;
    }

    private ServerProcess start(Installation installation, String locale) throws IOException {
        return ServerSetup.of(installation, directory)
                .wrappedIn("env", "LC_ALL=" + locale)
                .start();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
