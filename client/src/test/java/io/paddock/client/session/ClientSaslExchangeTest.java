package io.paddock.client.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.SaslLogin;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Responses after which a client must not continue as if it were authenticated. */
class ClientSaslExchangeTest {

    @ParameterizedTest
    @CsvSource({
        "-6, , with error -6",
        "0, , SASL is not configured there",
        "0, nonsense, with the password of bob failed"
    })
    void anUnusableResponseFailsTheAuthentication(int code, String token, String reason) {
        List<String> outcomes = new ArrayList<>();
        ClientSaslExchange.Line line = new ClientSaslExchange.Line() {
            @Override
            public void send(byte[] first) {}

            @Override
            public void loggedIn() {
                outcomes.add("authenticated");
            }

            @Override
            public void refused(String why) {
                outcomes.add(why);
            }
        };
        ClientSaslExchange exchange =
                new ClientSaslExchange(SaslLogin.password("bob", "secret"), line, Runnable::run, Runnable::run);

        exchange.begin(InetSocketAddress.createUnresolved("localhost", 2181));
        exchange.onReply(code, token == null ? null : token.getBytes(UTF_8));

        assertThat(outcomes).singleElement().asString().contains(reason).doesNotContain("secret");
    }
}
