package io.paddock.tests.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the table of ZooKeeper's known bugs names only tests that exist. */
class KnownBugsTest {

    private static final Path ROOT = Installation.repository();
    private static final List<String> MODULES = List.of("server/core", "src-test/simulation", "src-test/faults");
    private static final Pattern TEST = Pattern.compile("`(\\w+)#(\\w+)`");

    @Test
    void everyTicketHasATestThatExists() throws IOException {
        List<String> rows = Files.readAllLines(ROOT.resolve("docs/internals/known-bugs.md")).stream()
                .filter(line -> line.startsWith("| ZOOKEEPER-"))
                .toList();
        List<Path> sources = new ArrayList<>();
        for (String module : MODULES) {
            sources.addAll(FileTree.walk(ROOT.resolve(module).resolve("src/test/java")));
        }
        assertThat(rows).isNotEmpty().allMatch(row -> TEST.matcher(row).find());
        for (MatchResult test : TEST.matcher(String.join("\n", rows)).results().toList()) {
            List<Path> classes = sources.stream()
                    .filter(source -> source.endsWith(test.group(1) + ".java"))
                    .toList();
            assertThat(classes)
                    .as("the class of %s in %s", test.group(), MODULES)
                    .hasSize(1);
            assertThat(declaresTest(Files.readString(classes.get(0)), test.group(2)))
                    .as("%s is a test", test.group())
                    .isTrue();
        }
    }

    @Test
    void aHelperMethodIsNoTest() {
        String source = """
                @Test
                void first() {}

                void helper() {}

                @ParameterizedTest(name = "{0}")
                @ValueSource(ints = {1, 2})
                void second(int value) {}
                """;
        assertThat(List.of("first", "helper", "second", "missing"))
                .filteredOn(name -> declaresTest(source, name))
                .containsExactly("first", "second");
    }

    private static boolean declaresTest(String source, String method) {
        return Pattern.compile("(?s)@(?:Parameterized)?Test\\b.*?\\bvoid (\\w+)\\(")
                .matcher(source)
                .results()
                .anyMatch(found -> found.group(1).equals(method));
    }
}
