package io.paddock.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs failing tests in another JVM, and checks what the module {@code src-test/support/log} prints for them. */
class FailureLogTest {

    private static Path log;
    private static String console;

    @BeforeAll
    static void runFailingTests(@TempDir Path directory) throws IOException {
        log = directory.resolve("reports/output.txt");
        console = Program.java(
                        List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")),
                        List.of("-Dtest.quiet=true", "-Dtest.log=" + log),
                        Installation.repository().resolve("src-test/support/src/test/resources/FailingTests.java"))
                .runMerged()
                .expectExit(7);
    }

    @Test
    void aFailedTestShowsItsSetupBothStreamsAndOtherThreads() {
        assertThat(printedFor("FailingTests$InTest > Inner > second()"))
                .containsExactly(
                        "> outer setup",
                        "> inner setup",
                        "> stdout",
                        "> stderr",
                        "> other thread",
                        "> teardown",
                        "java.lang.AssertionError: test failed");
    }

    @Test
    void aFailureInBeforeAllShowsTheSetup() {
        assertThat(printedFor("FailingTests$InBeforeAll"))
                .containsExactly("> static initializer", "> failing setup", "java.lang.AssertionError: setup failed");
    }

    @Test
    void aFailureInAfterAllShowsTheWholeClass() {
        assertThat(printedFor("FailingTests$InAfterAll"))
                .containsExactly(
                        "> test before the failure", "> failing teardown", "java.lang.AssertionError: teardown failed");
    }

    @Test
    void aPassingTestPrintsOnlyToTheFile() {
        assertThat(console).doesNotContain("> passing");
        assertThat(log).content().contains("> passing test", "> passing inner test");
    }

    @Test
    void theFileEndsWithTheTestThatCrashedTheJvm() {
        assertThat(log).content().endsWith("--- FailingTests$Crash > halts()\n> last words");
    }

    private static List<String> printedFor(String test) {
        return console.lines()
                .dropWhile(line -> !line.equals("=== FAILED: " + test))
                .takeWhile(line -> !line.startsWith("=== End"))
                .filter(line -> line.startsWith("> ") || line.startsWith("java.lang."))
                .toList();
    }
}
