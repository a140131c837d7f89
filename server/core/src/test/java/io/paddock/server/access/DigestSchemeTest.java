package io.paddock.server.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Credentials with non-ASCII characters. The expected hashes come from ZooKeeper, started with these charsets. */
class DigestSchemeTest {

    private static final List<Charset> CHARSETS = List.of(UTF_8, US_ASCII, ISO_8859_1, Charset.forName("windows-1252"));
    private static final byte[] LOGIN = "b\u00f6b:p\u00e4ss".getBytes(UTF_8);

    private final AccessRules rules = new AccessRules(new OptionsDraft().options());

    @ParameterizedTest(name = "under {0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            UTF-8    | u:hMx719w9d+Gjy5QrGLZxqJoym7k=
            US-ASCII | u:hMx719w9d+Gjy5QrGLZxqJoym7k=
            """)
    void theBytesAreReadInTheCharsetOfTheServerAndHashedAsUtf8(String charset, String id) {
        byte[] login = "u:p\u00e4ss".getBytes(ISO_8859_1);
        assertThat(login(Charset.forName(charset), login).get(0)).isEqualTo(new AuthId("digest", id));
    }

    @Test
    void anAclWrittenUnderOneCharsetAdmitsItsOwnerUnderAnyOther() {
        for (Charset writer : CHARSETS) {
            List<Acl> written = rules.resolve(List.of(new Acl(Acl.ALL, new AuthId("auth", ""))), login(writer, LOGIN));
            assertThat(written).as("written under " + writer).hasSize(1);
            for (Charset reader : CHARSETS) {
                assertThat(rules.allows(written, Acl.READ, login(reader, LOGIN)))
                        .as(writer + " read under " + reader)
                        .isTrue();
                assertThat(rules.allows(written, Acl.READ, login(reader, "b\u00f6b:pass".getBytes(UTF_8))))
                        .isFalse();
            }
        }
    }

    @Test
    void aSimilarWrongPasswordIsDeniedUnderEveryCharset() {
        byte[] owner = "b\u00f6b:p\u00c1ss".getBytes(UTF_8);
        byte[] stranger = "b\u00f6b:p\u00cdss".getBytes(UTF_8); // Windows-1252 lacks the last byte of both letters.
        for (Charset writer : CHARSETS) {
            List<Acl> written = rules.resolve(List.of(new Acl(Acl.ALL, new AuthId("auth", ""))), login(writer, owner));
            for (Charset reader : CHARSETS) {
                assertThat(rules.allows(written, Acl.READ, login(reader, owner)))
                        .as(writer + " read under " + reader)
                        .isTrue();
                assertThat(rules.allows(written, Acl.READ, login(reader, stranger)))
                        .as(writer + " read under " + reader)
                        .isFalse();
            }
        }
    }

    @Test
    void aCharsetThatCannotDecodeThePasswordGivesTheUtf8Identity() {
        assertThat(login(US_ASCII, LOGIN).get(0)).isEqualTo(login(UTF_8, LOGIN).get(0));
    }

    @Test
    void anAclThatZooKeeperWroteInTheCLocaleAdmitsItsOwner() {
        AuthId lossy =
                login(UTF_8, "b\ufffd\ufffdb:p\ufffd\ufffdss".getBytes(UTF_8)).get(0);
        for (Charset reader : CHARSETS) {
            assertThat(rules.allows(List.of(new Acl(Acl.ALL, lossy)), Acl.READ, login(reader, LOGIN)))
                    .as("under " + reader)
                    .isTrue();
        }
    }

    @Test
    void fallbackIdentitiesAreHiddenAndCannotBeUsedInAuthPacketsOrAcls() {
        AuthPackets packets = new AuthPackets(new OptionsDraft().options());
        List<AuthId> identities = login(UTF_8, LOGIN);
        assertThat(identities).hasSizeGreaterThan(1);
        assertThat(identities.stream().filter(identity -> packets.userName(identity) != null))
                .hasSize(1);
        AuthId further = identities.get(1);
        assertThat(packets.accept(further.scheme(), LOGIN, List.of()).outcome()).isEqualTo(Decision.Outcome.REFUSED);
        assertThat(rules.resolve(List.of(new Acl(Acl.ALL, further)), identities))
                .isNull();
    }

    @Test
    void asciiHasOneIdentityUnderAllCharsets() {
        for (Charset charset : CHARSETS) {
            assertThat(login(charset, "bob:pw".getBytes(US_ASCII)))
                    .containsExactly(new AuthId("digest", "bob:ikIaKsbtGweaHnb/jKn7OHqbunM="));
        }
    }

    @Test
    void theSuperUserIsRecognizedUnderEveryCharset() {
        for (Charset maker : CHARSETS) {
            String superDigest = login(maker, LOGIN).get(0).id();
            for (Charset reader : CHARSETS) {
                List<AuthId> identities = new DigestScheme("SHA1", superDigest, reader)
                        .onPacket(LOGIN, List.of())
                        .identities();
                assertThat(identities).contains(Identities.SUPER);
            }
        }
    }

    private static List<AuthId> login(Charset charset, byte[] login) {
        return new DigestScheme("SHA1", null, charset)
                .onPacket(login, List.of())
                .identities();
    }
}
