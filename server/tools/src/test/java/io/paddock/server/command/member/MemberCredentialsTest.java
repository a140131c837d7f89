package io.paddock.server.command.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.AuthId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberCredentialsTest {

    private static final AuthId SUPER = new AuthId("super", "");
    private static final AuthId DIGEST = new AuthId("digest", "super");
    private static final AuthId SASL = new AuthId("sasl", "admin");
    private static final AuthId X509 = new AuthId("x509", "CN=admin");

    private final MemberCredentials credentials = new MemberCredentials("digest super:pw");

    @Test
    void theSuperUserOfTheEnsembleBecomesThatOfTheNewServer() throws IOException {
        assertThat(setting(List.of(), List.of(SUPER, DIGEST)))
                .isEqualTo(Map.of("DigestAuthenticationProvider.superDigest", "super:0bX78nEegDzJM3ju0iLBEJdWzjg="));
        assertThat(setting(List.of(SUPER, SASL), List.of(SUPER, SASL, DIGEST))).isEqualTo(Map.of("superUser", "admin"));
        assertThat(setting(List.of(SUPER, X509), List.of(SUPER, X509)))
                .isEqualTo(Map.of("X509AuthenticationProvider.superUser", "CN=admin"));
    }

    @Test
    void noOtherUserBecomesASuperUser() throws IOException {
        assertThat(setting(List.of(SASL), List.of(SASL, DIGEST))).isEmpty();
        assertThat(setting(List.of(SUPER, SASL, X509), List.of(SUPER, SASL, X509, DIGEST)))
                .isEmpty();
    }

    @Test
    void anExistingSettingStays() throws IOException {
        assertThat(credentials.superUserSetting(List.of(), List.of(SUPER, DIGEST), key -> "set"))
                .isEmpty();
    }

    private Map<String, String> setting(List<AuthId> before, List<AuthId> after) throws IOException {
        return credentials.superUserSetting(before, after, key -> null);
    }
}
