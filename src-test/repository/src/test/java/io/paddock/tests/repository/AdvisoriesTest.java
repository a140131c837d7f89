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

/** The table of ZooKeeper's advisories in {@code SECURITY.md} cites tests as its evidence. */
class AdvisoriesTest {

    private static final Pattern TEST = Pattern.compile("`(\\w+Test)#(\\w+)`");

    @Test
    void everyCitedTestExists() throws IOException {
        Path root = Installation.repository();
        List<Path> sources = new ArrayList<>();
        for (String module : List.of(
                "server/core",
                "server/storage",
                "server/node",
                "server/tools",
                "server/node/tests",
                "server/tools/tests",
                "src-test/interop",
                "src-test/faults",
                "src-test/cluster")) {
            sources.addAll(FileTree.walk(root.resolve(module + "/src/test/java")));
        }
        List<MatchResult> cited = TEST.matcher(Files.readString(root.resolve("SECURITY.md")))
                .results()
                .toList();
        assertThat(cited).isNotEmpty();
        for (MatchResult test : cited) {
            assertThat(sources.stream().filter(file -> file.endsWith(test.group(1) + ".java")))
                    .as(test.group())
                    .anySatisfy(file -> assertThat(file).content().contains("void " + test.group(2) + "("));
        }
    }
}
