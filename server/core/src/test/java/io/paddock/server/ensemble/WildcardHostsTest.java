package io.paddock.server.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WildcardHostsTest {

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0:1:2,                 server.1=a:1:2:observer, a:1:2:participant",
        "[::]:1:2,                    server.1=a:1:2,          a:1:2:participant",
        "[0:0:0:0:0:0:0:0]:1:2;c:3,   server.1=a:1:2;d:4,      a:1:2:participant;c:3",
        "0.0.0.0:1:2,                 server.1=a:1:2|b:1:2,    a:1:2|b:1:2:participant",
        "0.0.0.0:1:2,                 server.1=a:1:3,          0.0.0.0:1:2:participant",
        "0.0.0.0:1:2,                 server.2=a:1:2,          0.0.0.0:1:2:participant",
        "0.0.0.0:1:2,                 server.1=[::]:1:2,       0.0.0.0:1:2:participant",
        "[::1]:1:2,                   server.1=a:1:2,          [::1]:1:2:participant",
        "b:1:2,                       server.1=a:1:2,          b:1:2:participant"
    })
    void onlyAWildcardIsReplacedAndOnlyByTheSameServerOnTheSamePorts(String line, String known, String expected) {
        Ensemble named = EnsembleText.read("server.1=" + line).withHostsOf(EnsembleText.read(known));
        assertThat(EnsembleText.line(named.peer(1))).isEqualTo(expected);
    }
}
