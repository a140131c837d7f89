package io.paddock.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PeerFactsTest {

    private static final String TEXT = """
            Release: 1.0.0+0badcafe
            AdminServer: https port 8443, loopback only
            Requests: 12 in 3400 us
            Drained: this server refuses sessions until the undrain command or a restart
            """;

    @Test
    void theLinesAreWrittenAndRead() {
        PeerFacts facts = new PeerFacts("1.0.0+0badcafe", new PeerFacts.Admin(true, 8443, true), null, 12, 3400, true);
        assertThat(facts.text()).isEqualTo(TEXT);
        assertThat(PeerFacts.parse("Epoch: 7\nLeader: 2\n" + TEXT)).isEqualTo(facts);
    }

    @Test
    void aResponseWithoutTheseLinesHasNoFacts() {
        assertThat(PeerFacts.parse("Epoch: 7\nLeader: 2\nBehind: 0 transactions\n"))
                .isEqualTo(new PeerFacts(null, null, null, -1, 0, false));
    }

    @Test
    void aCorruptedResponseGivesOnlyValidValues() {
        Random random = new Random(1);
        List<String> pieces = List.of("", "9", "99999999999999999999", "\n", "-", "\u001b", " ");
        for (int round = 0; round < 5_000; round++) {
            PeerFacts facts = PeerFacts.parse(new StringBuilder(TEXT)
                    .insert(random.nextInt(TEXT.length()), pieces.get(random.nextInt(pieces.size())))
                    .toString());
            assertThat(String.valueOf(facts.release())).matches("[!-~]+");
            assertThat(facts.admin() == null ? 0 : facts.admin().port()).isBetween(0, 65_535);
        }
    }
}
