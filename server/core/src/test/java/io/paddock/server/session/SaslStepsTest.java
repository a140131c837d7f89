package io.paddock.server.session;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Sasl;
import io.paddock.common.protocol.ServerReply.SaslReply;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.session.connection.SaslStepResult;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * SASL authentication from a session's point of view (client protocol, sections 3.4, 7.1 and 7.7). Other tests cover
 * the content of the tokens.
 */
class SaslStepsTest {

    private static final AuthId BOB = new AuthId("sasl", "bob");
    private static final AuthOptions SASL_ENFORCED = new AuthOptions(
            false, true, "SHA1", null, true, List.of(), null, false, true, null, false, List.of(), List.of("sasl"));

    private final ShardBench bench = new ShardBench(SASL_ENFORCED);
    private final Client client = bench.connected();

    private static Sasl token(String text) {
        return new Sasl(text.getBytes(US_ASCII));
    }

    private void loginsTakeLong() {
        client.logins = (token, who) -> null;
    }

    private static SaslStepResult success(List<AuthId> who) {
        List<AuthId> now = new ArrayList<>(who);
        now.add(BOB);
        return new SaslStepResult(ErrorCode.OK, "done".getBytes(US_ASCII), now);
    }

    @Test
    void aRequestAfterASaslStepIsProcessedAfterAuthentication() {
        client.logins = (token, who) -> success(who);
        client.send(1, token("bob"));
        client.send(2, Client.create("/a"));
        bench.settle();
        Client.Frame answer = client.next();
        assertThat(answer.header().zxid()).isZero();
        assertThat(((SaslReply) answer.body()).token()).isEqualTo("done".getBytes(US_ASCII));
        assertThat(client.taken()).containsExactly("2:OK");
    }

    @Test
    void requestsWaitForTheResultOfASlowSaslStep() {
        loginsTakeLong();
        client.send(1, token("bob"));
        client.send(2, Client.create("/a"));
        client.send(3, token("again"));
        client.send(4, Client.create("/b"));
        bench.settle();
        assertThat(client.taken()).isEmpty();
        assertThat(client.read).isFalse();

        bench.shard.onSaslResult(client.connection, success(client.connection.identities()));
        bench.settle();
        assertThat(client.taken()).containsExactly("1:OK", "2:OK");
        bench.shard.onSaslResult(
                client.connection, new SaslStepResult(ErrorCode.OK, null, client.connection.identities()));
        bench.settle();
        assertThat(client.taken()).containsExactly("3:OK", "4:OK");
        assertThat(client.read).isTrue();
    }

    @Test
    void aFailedAuthenticationGetsAnEmptyResponseAndClosesTheConnectionButNotTheSession() {
        client.logins = (token, who) -> new SaslStepResult(ErrorCode.AUTH_FAILED, null, who);
        client.send(1, token("bob"));
        client.send(2, Client.create("/a"));
        bench.settle();
        Client.Frame answer = client.next();
        assertThat(answer.header().err()).isEqualTo(ErrorCode.AUTH_FAILED.code());
        assertThat(((SaslReply) answer.body()).token()).isNull();
        assertThat(client.closed).isTrue();
        assertThat(client.taken()).isEmpty();
        assertThat(bench.tree.find(Path.of("/a"))).isNegative();
        assertThat(bench.tree.sessions()).containsKey(client.session);
    }

    @Test
    void aSaslResultForADisconnectedClientIsIgnored() {
        loginsTakeLong();
        client.send(1, token("bob"));
        client.disconnect();
        bench.shard.onSaslResult(client.connection, success(List.of()));
        bench.settle();
        assertThat(client.taken()).isEmpty();
    }

    @Test
    void aStepWithoutATokenClosesTheConnection() {
        assertThat(client.frame(new byte[] {0, 0, 0, 5, 0, 0, 0, 102, -1, -1, -1, -1}))
                .contains("no token");
    }
}
