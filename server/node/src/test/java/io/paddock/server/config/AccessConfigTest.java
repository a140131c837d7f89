package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.access.AuthOptions;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessConfigTest {

    @TempDir
    Path dataDir;

    private final Map<String, String> values = new HashMap<>();

    @ParameterizedTest(name = "provider {0}, secure port {1}: sasl {2}, x509 {3}, ensemble {4}")
    @CsvSource({
        "IPAuthenticationProvider, false, false, false, false",
        "DigestAuthenticationProvider, true, false, true, false",
        "SASLAuthenticationProvider, false, true, false, false",
        "X509AuthenticationProvider, false, false, true, false",
        "EnsembleAuthenticationProvider, false, false, false, true"
    })
    void aProviderClassTurnsItsSchemeOn(
            String provider, boolean securePort, boolean sasl, boolean x509, boolean ensemble) {
        values.put("authProvider.1", "org.apache.zookeeper.server.auth." + provider);
        if (securePort) {
            values.put("secureClientPort", "2281");
        }

        AccessConfig access = read();

        assertThat(access.options().saslEnabled()).isEqualTo(sasl);
        assertThat(access.options().x509Enabled()).isEqualTo(x509);
        assertThat(access.options().ensembleEnabled()).isEqualTo(ensemble);
        assertThat(access.providers().values()).hasSize(1).isSubsetOf(AccessConfig.BUILT_IN_PROVIDERS);
    }

    @Test
    void withoutAnySettingTheOptionsAreTheDefaults() {
        assertThat(read().options()).isEqualTo(AuthOptions.DEFAULT);
    }

    private AccessConfig read() {
        values.put("dataDir", dataDir.toString());
        values.put("clientPort", "2181");
        ConfigResult result = ServerConfigReader.read(null, values, new Properties());
        assertThat(result).isInstanceOf(ConfigResult.Accepted.class);
        return ((ConfigResult.Accepted) result).config().access();
    }
}
