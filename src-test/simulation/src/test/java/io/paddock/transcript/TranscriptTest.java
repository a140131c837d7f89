package io.paddock.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.util.diff.DiffUtils;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks that the server's actions match each transcript. {@code -Dscenario.rewrite=true} writes the actual actions
 * into the files.
 */
class TranscriptTest {

    private static final Path DIRECTORY =
            Path.of(System.getProperty("paddock.root"), "src-test", "simulation", "transcripts");

    private static final String ACCEPT = "If the change is intended, rewrite the files and review the diff:\n"
            + "  ./mvnw -pl src-test/simulation -am test -Dtest=TranscriptTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dscenario.rewrite=true\n";

    @TestFactory
    Stream<DynamicTest> theServerMatchesEachTranscript() throws IOException {
        return Transcript.all(DIRECTORY).stream()
                .map(transcript -> DynamicTest.dynamicTest(
                        transcript.name(), () -> compare(transcript.file(), transcript.lines(), transcript.play())));
    }

    /** The index ends with a line for each transcript, in their order. */
    @Test
    void theIndexListsEachTranscriptWithItsSummary() throws IOException {
        Path index = DIRECTORY.resolve("README.md");
        List<String> now = Files.readAllLines(index);
        List<String> right = new ArrayList<>(now);
        right.removeIf(line -> line.startsWith("- ["));
        for (Transcript transcript : Transcript.all(DIRECTORY)) {
            right.add("- [" + transcript.name().replace(".txt", "") + "](" + transcript.name() + "): "
                    + transcript.shows());
        }
        compare(index, now, right);
    }

    private static void compare(Path file, List<String> now, List<String> right) throws IOException {
        if (Boolean.getBoolean("scenario.rewrite")) {
            Files.write(file, right);
            return;
        }
        List<String> difference = DiffUtils.generateUnifiedDiff(
                "as written in " + file.getFileName(), "actual", now, DiffUtils.diff(now, right), 3);
        assertThat(difference)
                .withFailMessage(() -> "The server's actions differ from " + file + ":\n\n"
                        + String.join("\n", difference) + "\n\n" + ACCEPT)
                .isEmpty();
    }
}
