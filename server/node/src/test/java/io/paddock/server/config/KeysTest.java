package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.PropertyLines;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeysTest {

    @Test
    void noNameStandsForTwoKeys() {
        List<String> names = Keys.all().stream().map(Key::name).toList();
        assertThat(names).doesNotHaveDuplicates();
        List<String> aliases =
                Keys.all().stream().flatMap(key -> key.aliases().stream()).toList();
        assertThat(names).doesNotContainAnyElementsOf(aliases);
    }

    @Test
    void everyDefaultOfTheTableIsWellFormed() {
        for (Key key : Keys.all()) {
            if (key.fallback() == null) {
                continue;
            }
            switch (key.form()) {
                case INT -> Integer.parseInt(key.fallback());
                case LONG -> Long.parseLong(key.fallback());
                case REAL -> Double.parseDouble(key.fallback());
                case FLAG -> assertThat(key.fallback()).isIn("true", "false");
                case TEXT -> {}
            }
        }
    }

    /** One that is not read and does not say what it is in ZooKeeper is a switch that somebody forgot to connect. */
    @Test
    void everyKeyIsReadOrSaysWhatItWouldBe(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("myid"), "1\n");
        String text = "dataDir=" + directory + "\nclientPort=1\ninitLimit=1\nsyncLimit=1\nobserverMasterPort=1\n"
                + "client.portUnification=true\nportUnification=true\n" // The ssl.* keys are read only with TLS.
                + "metricsProvider.className=" + MetricsConfig.Provider.PROMETHEUS.className() + "\n"
                + "metricsProvider.httpsPort=1\nmetricsProvider.ssl.need.client.auth=false\n"
                + "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";
        List<Problem> problems = new ArrayList<>();
        Settings settings =
                new Settings("file", null, PropertyLines.parse(text, "file", problems), new Properties(), problems);
        ServerConfigReader.config(settings, text, null, new ArrayList<>());
        assertThat(Keys.all())
                .filteredOn(key -> key.meaning() == null)
                .allSatisfy(
                        key -> assertThat(settings.wasAsked(key)).as(key.name()).isTrue());
        assertThat(Keys.all())
                .filteredOn(key -> key.meaning() != null)
                .allSatisfy(
                        key -> assertThat(settings.wasAsked(key)).as(key.name()).isFalse());
    }

    @Test
    void everyKeyOfTheDocumentationIsKnown() throws IOException {
        String page =
                Files.readString(Path.of(System.getProperty("paddock.root"), "docs", "operations", "configuration.md"));
        // The lines of the examples. Environment variables begin with a capital letter.
        List<String> names = Pattern.compile("^([a-z0-9][\\w.]*)=", Pattern.MULTILINE)
                .matcher(page)
                .results()
                .map(line -> line.group(1))
                .toList();
        assertThat(names)
                .hasSizeGreaterThan(5)
                .allSatisfy(name -> assertThat(Keys.isKnown(name)).as(name).isTrue());
    }

    @Test
    void theSampleConfigurationUsesKnownKeysOnly() throws IOException {
        Path sample = Path.of(System.getProperty("paddock.root"), "conf", "zoo_sample.cfg");
        for (Setting entry : PropertyLines.parse(Files.readString(sample), "sample", new ArrayList<>())) {
            assertThat(Keys.isKnown(entry.key())).as(entry.key()).isTrue();
        }
    }
}
