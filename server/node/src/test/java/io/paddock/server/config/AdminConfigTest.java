package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.parse.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminConfigTest {

    @Test
    void onlyThisMachineReachesTheAdminServerUnlessAnAddressIsGiven() {
        AdminConfig byDefault = admin(read());
        assertThat(byDefault.httpEnabled()).isTrue();
        assertThat(byDefault.httpHost()).isEqualTo("127.0.0.1");
        assertThat(byDefault.httpHostGiven()).isFalse();
        AdminConfig opened = admin(read("serverAddress", "0.0.0.0"));
        assertThat(opened.httpHost()).isEqualTo("0.0.0.0");
        assertThat(opened.httpHostGiven()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"enableServer, false, false", "enableServer, no, true", "enableServer, FALSE, true"})
    void onlyTheValueFalseDisablesTheAdminServer(String key, String value, boolean enabled) {
        assertThat(admin(read(key, value)).httpEnabled()).isEqualTo(enabled);
    }

    @ParameterizedTest
    @CsvSource({
        "forceHttps, true, HTTPS requires a certificate",
        "serverPort, 70000, port out of range:70000",
        "serverPort, -1, port out of range"
    })
    void anUnusableSettingGivesAWarningAndDisablesTheAdminServer(String key, String value, String warning) {
        ConfigResult read = read(key, value);
        assertThat(admin(read).httpEnabled()).isFalse();
        assertThat(warnings(read)).singleElement().asString().contains(warning, "the AdminServer is not started");
        assertThat(warnings(read("enableServer", "false", key, value))).isEmpty();
    }

    @Test
    void portUnificationWithoutACertificateServesOnlyHttp() {
        ConfigResult read = read("portUnification", "true");
        assertThat(admin(read).httpEnabled()).isTrue();
        assertThat(admin(read).tls()).isNull();
        assertThat(warnings(read)).singleElement().asString().contains("serves only HTTP");
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0, , false", "0.0.0.0, true, true", "127.0.0.1, , true", "localhost, false, false"})
    void theConsoleIsEnabledByDefaultOnlyOnLoopback(String address, String enabled, boolean there) {
        ConfigResult read = enabled == null
                ? read("serverAddress", address)
                : read("serverAddress", address, "console.enabled", enabled);
        assertThat(admin(read).consoleEnabled()).isEqualTo(there);
    }

    @ParameterizedTest
    @CsvSource({"commandURL, commands, /commands", "commandURL, /ops/zk/, /ops/zk", "commandURL, /, ''"})
    void theCommandUrlIsAPathWithoutATrailingSlash(String key, String value, String url) {
        assertThat(admin(read(key, value)).commandUrl()).isEqualTo(url);
    }

    @Test
    void anIdleTimeoutOfZeroFallsBackToTheDefault() {
        ConfigResult read = read("idleTimeout", "0");
        assertThat(admin(read).httpIdleMs()).isEqualTo(30_000);
        assertThat(warnings(read)).singleElement().asString().contains("idle timeout must be positive");
    }

    /** @param settings keys behind {@code admin.}, each with its value */
    private static ConfigResult read(String... settings) {
        Properties properties = new Properties();
        for (int i = 0; i < settings.length; i += 2) {
            properties.setProperty("zookeeper.admin." + settings[i], settings[i + 1]);
        }
        return ServerConfigReader.embedded(Path.of("/opt/zk/data"), properties);
    }

    private static AdminConfig admin(ConfigResult read) {
        return ((ConfigResult.Accepted) read).config().admin();
    }

    private static List<String> warnings(ConfigResult read) {
        return read.problems().stream()
                .filter(problem -> problem.severity() == Problem.Severity.WARN)
                .map(Problem::sentence)
                .toList();
    }
}
