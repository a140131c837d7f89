package io.paddock.server.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyParserTest {
    private static final String HASH = "D/InIHSb7yEEbrWz8b9l71RjZJU=";
    private static final String SAMPLE = """
            # The shop's applications, end to end.
            mode enforce
            network 10.0.0.0/8 ::1
            grant /end ip:10.0.1.0/24 cdrwa # All of them.
            grant "/a ""b"" #c" world:anyone r
            grant /d#1 digest:ann:%s rw
            audit ip:10.0.2.7
            end
            """.formatted(HASH);
    private static final AccessRules SCHEMES = new AccessRules(AuthOptions.DEFAULT);

    static Policy parse(String text) {
        return PolicyParser.parse(text, SCHEMES);
    }

    @Test
    void rulesKeepTheirLinesAndShowNoHash() {
        assertThat(parse(SAMPLE).rules())
                .map(rule -> rule.line() + " " + rule)
                .containsExactly(
                        "4 grant /end ip:10.0.1.0/24 cdrwa",
                        "5 grant \"/a \"\"b\"\" #c\" world:anyone r",
                        "6 grant /d#1 digest:ann:x rw");
    }

    @Test
    void theFingerprintCoversOnlyGrantsAndNetworks() {
        String fingerprint = parse(SAMPLE).fingerprint();
        assertThat(List.of(
                        SAMPLE.replace("enforce", "Audit"),
                        SAMPLE.replace("\n", "\r"),
                        SAMPLE.replace("grant ", " GRANT\t\u00a0"),
                        SAMPLE.replace("/end", "/end/"),
                        SAMPLE.replace("10.0.0.0/8 ::1", "::1\nnetwork 10.0.0.0/8")))
                .allMatch(text -> parse(text).fingerprint().equals(fingerprint));
        assertThat(List.of(
                        SAMPLE.replace("D/In", "E/In"),
                        SAMPLE.replace("/8", "/9"),
                        SAMPLE.replace("2.7", "2.8"),
                        SAMPLE.replace(" rw", " r")))
                .noneMatch(text -> parse(text).fingerprint().equals(fingerprint));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mode enforce                        | set twice
            deny /a world:anyone r              | "deny" is not a keyword
            grant /a b world:anyone r           | double quotes
            grant "/a world:anyone r            | closing quote
            grant a world:anyone r              | does not start with /
            grant // world:anyone r             | not a znode path
            grant /a/* world:anyone r           | wildcard
            grant /a 10.0.0.1 r                 | expected SCHEME:ID
            grant /a ip:db.example.com r        | not an IP address
            grant /a digest:ann:secret r        | not the password
            grant /a digest:ann r               | USER:HASH
            grant /a ann:secret r               | scheme is enabled
            grant /a sasl:ann r                 | scheme is enabled
            grant /a world:anyone read          | letters of cdrwa
            grant /a world:anyone add           | at most once
            grant /a\u200b world:anyone r       | U+200B
            network                             | missing
            network 10.0.0.0/33                 | not an IP address
            """)
    void aMistakeIsReportedWithLineAndCause(String line, String cause) {
        assertThatThrownBy(() -> parse("mode audit\n" + line + "\nend"))
                .hasMessageStartingWith("line 2: ")
                .hasMessageContaining(cause)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            grant /a/*/b world:anyone r                        | exactly this name
            grant /a,/b world:anyone r                         | exactly this name
            grant /a[0-9] world:anyone r                       | exactly this name
            grant /a digest:ann:secretsecretsecretsecret1234 r | not the password
            grant /a "x509:CN=app, O=Shop" r                   | write x509:CN=app,O=Shop
            audit x509:cn=app                                  | write x509:CN=app
            grant /a sasl:app/*@REALM r                        | not a wildcard
            network 10.0.0.0/8 127.0.0.1                       | add ::1
            """)
    void aLineThatCannotMatchLoadsWithAWarning(String line, String cause) {
        AuthOptions all = new AuthOptions(
                false, true, "SHA1", null, true, List.of(), null, true, true, null, false, List.of(), List.of());
        String correct = "grant /b x509:CN=*.example.com,O=Shop r\ngrant /b digest:ann:" + HASH + " r";
        Policy policy = PolicyParser.parse("mode audit\n" + line + "\n" + correct + "\nend", new AccessRules(all));

        assertThat(policy.warnings())
                .singleElement()
                .asString()
                .startsWith("line 2: ")
                .contains(cause)
                .doesNotContain("secret");
    }

    @Test
    void theModeIsRequiredAndNothingMayFollowTheEnd() {
        assertThatThrownBy(() -> parse("end")).hasMessageContaining("mode is missing");
        assertThatThrownBy(() -> parse(SAMPLE + "network ::2")).hasMessageStartingWith("line 9: only comments");
    }

    @Test
    void aFuzzedTextIsRejectedOrHasRulesThatReadBackTheSame() {
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        String alphabet = " \t\r\n\"#/:.\\*0a\0\u0085\u00e9\u2028\ufeff\ud800";
        int accepted = 0;
        for (int round = 0; round < Integer.getInteger("rounds", 5_000); round++) {
            StringBuilder text = new StringBuilder(SAMPLE);
            for (int edits = 1 + random.nextInt(4); edits > 0; edits--) {
                int at = random.nextInt(text.length());
                int from = random.nextInt(SAMPLE.length() - 12);
                switch (random.nextInt(3)) {
                    case 0 -> text.insert(at, alphabet.charAt(random.nextInt(alphabet.length())));
                    case 1 -> text.delete(at, at + random.nextInt(12));
                    default -> text.insert(at, SAMPLE, from, from + random.nextInt(13));
                }
            }
            Policy policy;
            try {
                policy = parse(text.toString());
            } catch (InvalidPolicy e) {
                assertThat(e.getMessage())
                        .as("seed %d: %s", seed, text)
                        .matches("line \\d+: [^\\r\\n]+")
                        .doesNotContainIgnoringCase(HASH);
                continue;
            }
            accepted++;
            for (Policy.Rule rule : policy.rules()) {
                String identity = PolicyParser.quote(
                        rule.identity().scheme() + ":" + rule.identity().id());
                String line = "grant " + PolicyParser.quote(rule.prefix().toString()) + " " + identity + " "
                        + PolicyParser.letters(rule.permissions());
                assertThat(parse("mode audit\n" + line + "\nend").rules())
                        .as("seed %d: %s", seed, text)
                        .containsExactly(new Policy.Rule(2, rule.prefix(), rule.identity(), rule.permissions()));
            }
        }
        assertThat(accepted).isPositive();
    }
}
