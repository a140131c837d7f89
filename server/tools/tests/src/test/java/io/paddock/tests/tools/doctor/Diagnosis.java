package io.paddock.tests.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.paddock.tests.tools.scripts.InProcess;
import io.paddock.testsupport.Bash;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The result of one run of the doctor. */
record Diagnosis(int exitCode, String output) {

    /** Repeats a claim about running servers. On a stalled machine the doctor rightly reports a lag, or a server that does not respond. */
    static void eventually(Eventually.Claim claim) {
        Eventually.eventually(Duration.ofSeconds(90), claim);
    }

    /** Runs the doctor in this process, with JSON output. */
    static Diagnosis of(Object... arguments) throws InterruptedException {
        return of(
                Map.of(),
                Stream.concat(Stream.of("--json"), Stream.of(arguments)).toArray());
    }

    static Diagnosis of(Map<String, String> environment, Object... arguments) throws InterruptedException {
        Stream<Object> command = Stream.concat(Stream.of("doctor"), Stream.of(arguments));
        Outcome outcome =
                InProcess.merged(environment, command.map(String::valueOf).toArray(String[]::new));
        return new Diagnosis(outcome.exitCode(), outcome.out());
    }

    /** Runs the distribution's script. The output includes standard error. */
    static Diagnosis ofScript(Map<String, String> environment, Object... arguments)
            throws IOException, InterruptedException {
        Path script = Installation.repository().resolve("server/target/paddock/bin/zkDoctor.sh");
        Program doctor = Program.of(script, arguments);
        Map<String, String> inherited = doctor.builder().environment();
        inherited.keySet().removeIf(name -> name.matches("ZOO.*|ZK_.*|.*JVMFLAGS|CLASSPATH|.*JAVA.*_OPTIONS"));
        doctor.env("JAVA_HOME", Program.JAVA_HOME).env("PATH", Bash.searchPath());
        environment.forEach(doctor::env);
        Outcome outcome = doctor.runMerged();
        return new Diagnosis(outcome.exitCode(), outcome.out());
    }

    JsonNode json() {
        try {
            return new ObjectMapper().readTree(output);
        } catch (IOException e) {
            throw new AssertionError(output, e);
        }
    }

    /** Returns "severity check subject: message" for each finding, without those that depend on this machine's disk or on the garbage collector. */
    List<String> findings() {
        return entries("findings").stream()
                .filter(finding -> !finding.matches("warning (disk|fsync|heap \\S+ Heap after GC).*"))
                .toList();
    }

    List<String> entries(String list) {
        List<String> lines = new ArrayList<>();
        for (JsonNode entry : json().get(list)) {
            assertThat(entry.get("remedy").asText()).isNotBlank();
            lines.add(
                    (entry.path("severity").asText() + " " + entry.get("check").asText()).strip() + " "
                            + entry.get("subject").asText() + ": "
                            + entry.get("message").asText());
        }
        return lines;
    }

    long figure(String name) {
        return json().get("figures").get(name).asLong();
    }

    void assertHealthy() {
        assertThat(findings()).isEmpty();
        assertThat(exitCode).isEqualTo(entries("findings").isEmpty() ? 0 : 1);
    }

    /** Asserts that the findings match these patterns one to one. A pattern need only match the start. */
    void assertFinds(String... patterns) {
        assertThat(findings()).hasSize(patterns.length);
        for (String pattern : patterns) {
            assertThat(findings()).anyMatch(Pattern.compile("^" + pattern).asPredicate(), pattern);
        }
    }
}
