package io.paddock.server.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.login.JaasLogin;
import io.paddock.common.login.JaasSection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Invalid input from unauthenticated clients during a DIGEST-MD5 exchange. */
class SaslExchangeTest {

    private static final Pattern NONCE = Pattern.compile("nonce=\"([^\"]*)\"");

    private static SaslExchange begun() throws Exception {
        JaasLogin login = JaasLogin.open(JaasSection.ofUser("server", "its-secret"));
        return new SaslAcceptor(login, "zookeeper", "zk-sasl-md5", Map.of("bob", "bob-secret"), user -> user).begin();
    }

    /** Java's own mechanism answers these with exceptions that are none of SASL, and event loops take such for defects. */
    @ParameterizedTest
    @ValueSource(strings = {"username=\"\"", "username=\"bob\",maxbuf=x", "username=\"bob\",nc=x", ",,=,\"", "\0"})
    void aMalformedResponseFailsAuthentication(String beginning) throws Exception {
        SaslExchange exchange = begun();
        Matcher nonce = NONCE.matcher(new String(exchange.answer(new byte[0]), StandardCharsets.UTF_8));
        assertThat(nonce.find()).isTrue();
        String response =
                beginning + ",realm=\"zk-sasl-md5\",cnonce=\"c\",qop=auth,digest-uri=\"zookeeper/zk-sasl-md5\","
                        + "response=00000000000000000000000000000000,nonce=\"" + nonce.group(1) + "\"";
        assertThatThrownBy(() -> exchange.answer(response.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(SaslException.class);
        assertThat(exchange.isComplete()).isFalse();
    }

    @Test
    void aFailedExchangeCannotBeContinued() throws Exception {
        SaslExchange exchange = begun();
        exchange.answer(new byte[0]);
        assertThatThrownBy(() -> exchange.answer(new byte[0])).isInstanceOf(SaslException.class);
        assertThatThrownBy(() -> exchange.answer(new byte[0])).isInstanceOf(SaslException.class);
    }
}
