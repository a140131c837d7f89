package io.paddock.server.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The mapping of principals to the IDs in ACLs: client protocol, section 7.7. */
class PrincipalRulesTest {

    private static PrincipalRules rules(String text, boolean withHost, boolean withRealm) {
        return new PrincipalRules(text, withHost, withRealm, () -> "HOME");
    }

    @ParameterizedTest(name = "{0} by {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            bob                | DEFAULT                                  | bob
            bob@HOME           | DEFAULT                                  | bob
            zk/h1@HOME         | DEFAULT                                  | zk
            bob@AWAY           | DEFAULT                                  | bob@AWAY
            bob@AWAY           | RULE:[1:$1] DEFAULT                      | bob
            bob@AWAY           | RULE:[1:$1-$0]                           | bob-AWAY
            zk/h1@AWAY         | RULE:[1:$1]                              | zk/h1@AWAY
            zk/h1@AWAY         | RULE:[2:$1.$2]                           | zk.h1
            bob@AWAY           | RULE:[1:$1@$0](.*@HOME)s/@.*// DEFAULT   | bob@AWAY
            bob@HOME           | RULE:[1:$1@$0](.*@HOME)s/@.*// DEFAULT   | bob
            banana@AWAY        | RULE:[1:$1]s/a/o/                        | bonana
            banana@AWAY        | RULE:[1:$1]s/a/o/g                       | bonono
            bob@AWAY           | RULE:[1:$1@$0]                           | bob@AWAY
            a@b@c              | DEFAULT                                  | a@b@c
            """)
    void theFirstMatchingRuleShortensTheName(String principal, String text, String id) {
        assertThat(rules(text, false, false).idOf(principal)).isEqualTo(id);
    }

    @Test
    void hostAndRealmStayUnlessTheirRemovalIsConfigured() {
        assertThat(rules("DEFAULT", true, true).idOf("zk/h1@HOME")).isEqualTo("zk/h1@HOME");
        assertThat(rules("DEFAULT", false, true).idOf("zk/h1@HOME")).isEqualTo("zk@HOME");
        assertThat(rules("DEFAULT", true, false).idOf("zk/h1@HOME")).isEqualTo("zk/h1");
        assertThat(rules("DEFAULT", true, true).idOf("bob")).isEqualTo("bob");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"DEFALT", "RULE:", "RULE:[x:$1]", "RULE:[1:$2]", "RULE:[1:$]", "RULE:[1:$1](()", "DEFAULT !"})
    void anInvalidRuleIsQuotedInTheError(String text) {
        assertThatThrownBy(() -> rules(text, true, true))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'");
    }
}
