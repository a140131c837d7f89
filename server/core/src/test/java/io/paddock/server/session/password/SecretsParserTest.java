package io.paddock.server.session.password;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.protocol.SessionPassword;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsParserTest {
    private static final String SECRET = "0123456789abcdef".repeat(2);
    private static final long ID = 0x0160_a2b3_c4d5_e600L;

    /** The expected values come from Python's hmac and zlib. A change would cost all protected sessions in a rolling upgrade. */
    @Test
    void thePasswordAndTheFingerprintNeverChange() {
        SessionPasswords passwords = SecretsParser.parse(SECRET);
        assertThat(HexFormat.of().formatHex(passwords.issue(ID, null))).isEqualTo("f742576ca6596497072903deee5a93be");
        assertThat(passwords.issuedName()).isEqualTo("1fb06d85");
    }

    @Test
    void layoutAndOrderDoNotMatter() {
        SessionPasswords plain = SecretsParser.parse(SECRET + "\naccept computed");
        SessionPasswords edited =
                SecretsParser.parse("# old\r\naccept\t computed\r\n\r\n " + SECRET + " \raccept " + SECRET);
        assertThat(edited.issuedName()).isEqualTo(plain.issuedName());
        assertThat(edited.acceptedNames()).hasSize(2).isEqualTo(plain.acceptedNames());
    }

    @ParameterizedTest
    @CsvSource({
        "'', has no secret",
        "'# @', has no secret",
        "accept, line 1 must be",
        "|acept @, line 2 must be",
        "@ # new, line 1 must be",
        "0123456789abcdef0123456789abcde, at least 32",
        "@é, ASCII",
        "@|computed, line 2 is the second",
        "@|accept @|accept @|accept @|accept @|accept @|accept @|accept @|accept @, more than 8"
    })
    void anErrorNamesTheCauseAndQuotesNothing(String text, String cause) {
        assertThatThrownBy(() -> SecretsParser.parse(text.replace("@", SECRET).replace('|', '\n')))
                .isInstanceOf(InvalidSecrets.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("0123");
    }

    @ParameterizedTest
    @CsvSource({
        "'', accept@, accept line",
        "'', accept=@, accept line",
        "'', Accept:@, accept line",
        "'', accept_@, accept line",
        "'', acept@, accept line",
        "'', accpet=@, accept line",
        "'', SESSION_SECRET=@, accept line",
        "'accept ', accept=@, accept line",
        "'', ${SECRET_@}, variable",
        "'accept ', ${SECRET_@:-none}, variable",
        "'', \"${SECRET_@}\", variable",
        "'', @-${SUFFIX}, variable",
        "'', $SECRET_@, variable",
        "'', $(SECRET_@), variable",
        "'', %SECRET_@%, variable",
        "'', {{secret_@}}, variable",
        "'', <secret-@>, variable",
        "'', ${SECRET}, variable",
        "'', accept=NEW, accept line"
    })
    void aPlaceholderOrATypingMistakeIsRefused(String before, String word, String mistake) {
        assertThatThrownBy(() -> SecretsParser.parse("# ${comment}\n" + before + word.replace("@", SECRET)))
                .isInstanceOf(InvalidSecrets.class)
                .hasMessageContainingAll("line 2 ", mistake, "rotate the secret")
                .hasMessageNotContainingAny("0123", "SECRET");
    }

    @Test
    void randomSecretsAreNotTakenForMistakes() {
        Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            byte[] bytes = new byte[24 + i % 24];
            random.nextBytes(bytes);
            String text = HexFormat.of().formatHex(bytes) + "\naccept "
                    + Base64.getEncoder().encodeToString(bytes) + "\naccept computed";
            assertThat(SecretsParser.parse(text).acceptedNames()).hasSize(3);
        }
    }

    @Test
    void anyTextIsUsableOrRefusedWithoutBeingQuoted() {
        List<String> parts =
                List.of(SECRET, SECRET, "accept ", "computed", "\n", "\n", "\r", " ", "#", "\0", "\u00a0", "\u2003");
        Random random = new Random(1);
        int usable = 0;
        for (int run = 0; run < 5_000; run++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(8), 0, parts.size()).forEach(part -> text.append(parts.get(part)));
            try {
                SessionPasswords passwords = SecretsParser.parse(text.toString());
                assertThat(passwords.accepts(ID, passwords.issue(ID, null))).isEqualTo(passwords.issuedName() != null);
                assertThat(passwords.protects(ID)).isNotEqualTo(passwords.accepts(ID, SessionPassword.of(ID)));
                usable++;
            } catch (InvalidSecrets e) {
                assertThat(e).hasMessageNotContaining("0123");
            }
        }
        assertThat(usable).isBetween(100, 4_900);
    }
}
