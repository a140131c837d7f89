package io.paddock.server.command.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WindowsSettingsTest {

    @TempDir
    private Path home;

    @Test
    void theOperatorsCompilerCommandsReplaceTheInstalledOnes(@TempDir Path lib) throws IOException {
        WindowsSettings plain = new WindowsSettings(Map.of("ZOO_LIB_DIR", lib.toString()));
        assertThat(plain.compilerFlags()).isEmpty();

        Path file = Files.createFile(lib.resolve("compiler-commands.txt"));

        assertThat(plain.compilerFlags()).containsExactly("-XX:CompileCommandFile=" + file);
        for (String name : List.of("SERVER_JVMFLAGS", "JDK_JAVA_OPTIONS", "SERVER_JAVA_TOOL_OPTIONS")) {
            Map<String, String> chosen =
                    Map.of("ZOO_LIB_DIR", lib.toString(), name, "-Xss1m \"-XX:CompileCommandFile=my file\"");
            assertThat(new WindowsSettings(chosen).compilerFlags()).as(name).isEmpty();
        }
    }

    @Test
    void flagsKeepBackslashesAndQuotedSpaces() {
        Map<String, String> variables =
                Map.of("zk_server_heap", "64 ", "JvmFlags", " -Da=\"C:\\x y\"  \"-Db=1 2\" \"\" -Dc=O'Neil");
        assertThat(WindowsSettings.choose(variables, "", "").serverFlags())
                .containsExactly("-Xmx64m", "-Da=C:\\x y", "-Db=1 2", "-Dc=O'Neil");
    }

    @Test
    void theDefaultsApplyOnlyIfTheUserHasChosenNoConfiguration() {
        assertThat(choose("", "").variable("PADDOCK_CONFIG")).isEmpty();
        assertThat(choose("", "zoo.cfg").variable("PADDOCK_CONFIG"))
                .isEqualTo(home.resolve("conf/zoo.cfg").toString());
        assertThat(choose("other", "").variable("PADDOCK_CONFIG"))
                .isEqualTo(Path.of("other", "zoo.cfg").toString());
    }

    @Test
    void theDefaultsNeverReplaceAConfiguredServer() throws IOException {
        WindowsSettings settings = choose("", "");
        Files.createDirectories(home.resolve("data/version-2"));
        settings.recordConfiguration(Files.writeString(home.resolve("independent.cfg"), "clientPort=2182"));
        assertThatCode(settings::checkDefaults).doesNotThrowAnyException();

        Files.writeString(home.resolve("data/myid"), "1");
        assertThatThrownBy(settings::checkDefaults).hasMessageContaining("member of an ensemble");

        settings.recordConfiguration(Files.writeString(home.resolve("successor.cfg"), "clientPort=2181"));
        assertThatThrownBy(settings::checkDefaults).hasMessageContaining("successor.cfg");
    }

    private WindowsSettings choose(String directory, String file) {
        Map<String, String> variables = Map.of(
                "ZOOKEEPER_PREFIX",
                home.toString(),
                "ZOOCFGDIR",
                home.resolve("conf").toString(),
                "ZOOCFG",
                "zoo.cfg");
        return WindowsSettings.choose(variables, directory, file);
    }
}
