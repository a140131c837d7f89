package io.paddock.server.admin.console.members;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class CallerTest {

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"ann:two words", "ann:secret\r\nHost: other", "ann:\u007f"})
    void onlyAPasswordThatFitsInAHeaderIsSentToOtherServers(String password) {
        Caller caller = new Caller(new EmbeddedChannel(), password == null ? null : password.getBytes(UTF_8));
        assertThat(caller.authorization(InetAddress.getLoopbackAddress(), true)).isEqualTo("ip");
    }
}
