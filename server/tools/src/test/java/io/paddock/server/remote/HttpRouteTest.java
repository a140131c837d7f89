package io.paddock.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which AdminServers get the password. These tests open no connection. */
class HttpRouteTest {

    @Test
    void aTlsOnlyLocalServerKeepsThePasswordFromOtherHostsHttpPorts() throws IOException {
        ClientSettings settings =
                ClientSettings.read(null, new Properties(), "digest super:pw").forPort(true);

        assertThat(HttpRoute.found(URI.create("http://zk2:8080"), settings, false)
                        .sendsPassword())
                .isFalse();
        assertThat(HttpRoute.found(URI.create("https://zk2:8080"), settings, false)
                        .sendsPassword())
                .isTrue();
        assertThat(HttpRoute.found(URI.create("http://localhost:8080"), settings, true)
                        .sendsPassword())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, true",
        "127.0.1.1, true",
        "localhost, true",
        "[::1], true",
        "zk1, false",
        "192.0.2.1, false",
        "127.0.0.1.example.com, false",
        "127.0.0.256, false"
    })
    void withTlsSettingsOnlyLoopbackGetsThePasswordInPlaintext(String host, boolean isSent) {
        ClientSettings settings = new ClientSettings(new Properties(), "digest super:pw", true);

        assertThat(HttpRoute.found(URI.create("http://" + host + ":1"), settings, true)
                        .sendsPassword())
                .isEqualTo(isSent);
        assertThat(settings.withholdsPassword(host)).isEqualTo(!isSent);
    }
}
