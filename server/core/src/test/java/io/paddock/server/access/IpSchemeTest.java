package io.paddock.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IpSchemeTest {

    private final IpScheme scheme = new IpScheme();

    @Test
    void entriesMatchCorrectlyWhenTheCacheOverflows() {
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 10_000; i++) {
                String net = "10." + i / 256 + "." + i % 256;
                assertThat(scheme.matches(net + ".7", net + ".0/24")).isTrue();
                assertThat(scheme.matches("10.99.0.7", net + ".0/24")).isFalse();
            }
        }
    }

    @Test
    void aCachedRangeIsNotAcceptedAsAClientAddress() {
        assertThat(scheme.matches("10.0.0.1", "10.0.0.0/8")).isTrue();
        assertThat(scheme.matches("10.0.0.0/8", "10.0.0.0/8")).isFalse();
    }
}
