package io.paddock.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.util.Properties;
import org.junit.jupiter.api.Test;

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
}
