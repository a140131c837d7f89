package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.channels.UnresolvedAddressException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BindFailureTest {

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.1   | Address already in use          | Address already in use. Stop the process that uses the port, or change PORT
            0.0.0.0     | Permission denied               | Permission denied. Ports below 1024 need the capability CAP_NET_BIND_SERVICE; grant it, or change PORT
            127.0.0.2   | Too many open files             | Too many open files. Check PORT
            192.0.2.7   | Cannot assign requested address | 192.0.2.7 is not an address of this machine. ADDRESS
            2001:db8::7 | Protocol family unavailable     | 2001:db8:0:0:0:0:0:7 is not an address of this machine. ADDRESS
            """)
    void theAdviceFitsTheCause(String host, String reason, String explanation) {
        assertThat(BindFailure.explain(new InetSocketAddress(host, 1), new BindException(reason), "PORT", "ADDRESS"))
                .isEqualTo(explanation);
    }

    @Test
    void anUnknownHostIsNamed() {
        InetSocketAddress address = InetSocketAddress.createUnresolved("zk1", 1);
        assertThat(BindFailure.explain(address, new UnresolvedAddressException(), "PORT", "ADDRESS"))
                .isEqualTo("DNS lookup of zk1 failed. ADDRESS");
    }
}
