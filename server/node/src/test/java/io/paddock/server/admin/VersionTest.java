package io.paddock.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionTest {

    @ParameterizedTest
    @CsvSource({
        "3fa2c81d0123456789abcdef0123456789abcdef, 1.2.3+3fa2c81d",
        "3fa2c81d0123456789abcdef0123456789abcdef-dirty, 1.2.3+3fa2c81d-dirty",
        "unknown, 1.2.3"
    })
    void theReleaseNamesTheCommitIfItIsKnownAndOtherServersCanReadIt(String commit, String release) {
        assertThat(Version.withCommit("1.2.3", commit)).isEqualTo(release);
        assertThat(PeerFacts.parse(new PeerFacts(release, null, null, -1, 0, false).text())
                        .release())
                .isEqualTo(release);
    }
}
