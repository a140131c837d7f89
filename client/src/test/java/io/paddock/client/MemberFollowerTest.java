package io.paddock.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberFollowerTest {

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            server.1=a:1:2:participant;0.0.0.0:2181             ~ false ~ a:2181
            server.1=a:1:2:participant;b:2181                   ~ false ~ b:2181
            server.1=a:1:2|c:1:2;0.0.0.0:2181                   ~ false ~ a:2181
            server.1=[::1]:1:2:participant;[::]:2181            ~ false ~ [::1]:2181
            server.1=a:1:2;2181                                 ~ false ~ a:2181
            server.1=a:1:2:participant;b:2181;0.0.0.0:2281      ~ true  ~ a:2281
            server.1=a:1:2:participant;;b:2281                  ~ true  ~ b:2281
            server.1=a:1:2:participant;b:2181                   ~ true  ~ ''
            server.1=a:1:2:participant;;b:2281                  ~ false ~ ''
            server.1=a:1:2:participant                          ~ false ~ ''
            """)
    void theClientAddressComesFromTheServerLine(String line, boolean tls, String address) {
        assertThat(MemberFollower.clientAddresses(line + "\nversion=0", tls)).isEqualTo(address);
    }
}
