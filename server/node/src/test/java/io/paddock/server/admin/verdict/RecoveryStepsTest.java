package io.paddock.server.admin.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The steps that {@code paddock recover} and {@code paddock status} print are those of the runbook. */
class RecoveryStepsTest {

    private final String runbook = Files.readString(Path.of(System.getProperty("paddock.root"), RecoverySteps.RUNBOOK));

    RecoveryStepsTest() throws IOException {}

    @Test
    void theJoinHasTheCommandsThatFollowTheSurvivorsStartInTheRunbook() {
        List<String> quoted = quotedIn(RecoverySteps.join("server 1"));
        String section = section(quoted.get(quoted.size() - 1));
        String afterTheStart = section.split("bin/zkServer.sh start", 2)[1];
        List<String> commands = afterTheStart
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("bin/"))
                .map(line -> line.substring("bin/".length()).replace("zk1.example.com:2181", "HOST:PORT"))
                .takeWhile(command -> !command.equals("paddock status"))
                .toList();

        assertThat(quoted.subList(0, quoted.size() - 2)).isEqualTo(commands);
        assertThat(afterTheStart).contains("On an empty machine, add `" + quoted.get(quoted.size() - 2) + "`");
    }

    @Test
    void theEndNamesACommandAndASectionOfTheRunbook() {
        for (List<Long> usual : List.of(List.<Long>of(), List.of(1L, 2L, 3L))) {
            List<String> quoted = quotedIn(RecoverySteps.end(usual, "", null, true));

            assertThat(quoted).hasSize(2);
            assertThat(section(quoted.get(1))).contains("`bin/" + quoted.get(0) + "`");
        }
    }

    /** Returns the text from this heading to the next one of the second level. */
    private String section(String heading) {
        assertThat(runbook).contains("## " + heading + "\n");
        return runbook.split("## " + heading + "\n", 2)[1].split("\n## ", 2)[0];
    }

    private static List<String> quotedIn(String step) {
        return Pattern.compile("\"([^\"]+)\"")
                .matcher(step)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
