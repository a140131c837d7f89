package io.paddock.server.config.parse;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.TextFile;
import io.paddock.server.config.parse.Problem.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Uses Windows paths as file names in a temporary directory")
class WindowsPathsTest {
    private static final String LINE = "dataDir=C:\\zk\\data";

    @TempDir
    private Path folder;

    private final List<Problem> problems = new ArrayList<>();

    /** A tilde stands for a backslash. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dataDir=C:~zk~data                     | C:~zk~data         | 1
            dataLogDir = C:~temp~new               | C:~temp~new        | 1
            dataDir=c:~users~u123456               | c:~users~u123456   | 1
            dataDir=D:~                            | D:~                | 1
            dataDir=C:~zk~                         | C:~zk~             | 1
            dataDir=C~:~zk                         | C:~zk              | 1
            dataDir=..~data                        | ..~data            | 1
            dynamicConfigFile=~~host~share~members | ~~host~share~members | 1
            ssl.quorum.keyStore.location=C:~a.p12  | C:~a.p12           | 1
            dataDir=C~:~~zk~~~u0041                | C:~zk~A            | 0
            dataDir=C:/my~ data                    | C:/my data         | 0
            ssl.keyStore.password=C:~secret        | C:secret           | 1
            """)
    void onlyPathsKeepSingleBackslashes(String line, String value, int warnings) {
        assertThat(values(line.replace('~', '\\') + "\r\nclientPort=1")).containsExactly(value.replace('~', '\\'), "1");
        assertThat(problems).hasSize(warnings).allMatch(problem -> problem.severity() == Severity.WARN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"version-2/log.1", "myid"})
    void dataUnderTheMangledNameStaysInUse(String file) throws IOException {
        create("C:zkdata/" + file);
        create("C:\\zk\\data/myid");
        assertThat(values(LINE)).containsExactly("C:zkdata");
        assertThat(reader(LINE).without(key -> false)).isEqualTo(LINE);
        assertThat(problems).isNotEmpty().allMatch(problem -> problem.severity() == Severity.WARN);
    }

    @Test
    void aLineThatIsPartOfTheMangledNameStaysWithoutEffect() throws IOException {
        create("C:zkdatadataLogDir=logs/version-2/log.1");
        assertThat(values(LINE + "\\\ndataLogDir=logs")).containsExactly("C:zkdatadataLogDir=logs");
    }

    @Test
    void dataUnderBothNamesIsRefused() throws IOException {
        create("C:zkdata/version-2/log.1");
        create("C:\\zk\\data/version-2/log.1");
        assertRefusedFor("C:zkdata");
    }

    @Test
    void dataFromAStartInAnotherDirectoryIsRefused() throws IOException {
        create("zookeeper/bin/C:zkdata/version-2/log.1");
        assertRefusedFor("zookeeper/bin/C:zkdata");
    }

    @Test
    void aMyidFileDoesNotHideDataInAnotherDirectory() throws IOException {
        create("C:zkdata/myid");
        create("zookeeper/bin/C:zkdata/version-2/log.1");
        assertRefusedFor("zookeeper/bin/C:zkdata");
    }

    @Test
    void twoNamesOfOneDirectoryAreNoConflict() throws IOException {
        create("C:zkdata/version-2/log.1");
        Files.createSymbolicLink(folder.resolve("C:\\zk\\data"), folder.resolve("C:zkdata"));
        assertThat(values(LINE)).containsExactly("C:\\zk\\data");
    }

    @Test
    void everyParserReadsTheSameValuesFromARewrittenFile() {
        String[] parts = {"\\", "\\", "C:", "t", "u", "0041", " ", "#", "/", "\u00fc", "\n", "\ndataLogDir="};
        Random random = new Random(1);
        for (int i = 0; i < 1000; i++) {
            StringBuilder value = new StringBuilder();
            random.ints(random.nextInt(9), 0, parts.length).forEach(part -> value.append(parts[part]));
            String text = "dataDir=" + value;
            String rewritten = reader(text).without(key -> false);
            assertThat(reader(text).readAll())
                    .as(text)
                    .isEqualTo(reader(rewritten).readAll())
                    .isEqualTo(PropertyLines.parse(rewritten, "zoo.cfg", problems));
            String path = value.toString().replace("\n", "").trim();
            assertThat(values("dataDir=" + TextFile.propertyValue("C:\\" + path)))
                    .containsExactly("C:\\" + path);
        }
    }

    private void assertRefusedFor(String directory) {
        reader(LINE).readAll();
        assertThat(problems.get(0).severity()).isEqualTo(Severity.INVALID);
        assertThat(problems.get(0).text()).contains(folder.resolve(directory).toString());
    }

    private void create(String file) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.createFile(folder.resolve(file));
    }

    private List<String> values(String text) {
        return reader(text).readAll().stream().map(Setting::value).toList();
    }

    private PropertyLines reader(String text) {
        List<String> starts = WindowsPaths.forFile("zookeeper/conf/zoo.cfg").otherWorkingDirectories();
        return new PropertyLines(text, "zoo.cfg", problems, new WindowsPaths(folder, starts));
    }
}
