package io.paddock.server.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.paddock.common.protocol.Reconfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberChangeTest {

    private static final Ensemble TWO = EnsembleText.read("server.1=a:1:2;a:3\nserver.2=b:1:2;3");

    private static Ensemble with(String joining) {
        return MemberChange.apply(TWO, new Reconfig(joining, null, null, -1), 7, new MemberRules(2, false));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server.3=c.example:1:2;3",
                "3=c.example:1:2;3",
                " 3 = c:1:2;c:3, 1=a:1:2;a:3",
                "3=c:1:2;a:3,1=a:1:2;a:4"
            })
    void aJoiningServerIsAcceptedWithOrWithoutTheServerPrefix(String joining) {
        assertThat(with(joining).voters()).containsExactly(1L, 2L, 3L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3=a:1:5;3", "3=a:4:5;a:3"})
    void aJoiningServerCannotUseTheAddressOfAnotherServer(String joining) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> with(joining))
                .withMessageContaining("servers 1 and 3 have the same address");
    }
}
