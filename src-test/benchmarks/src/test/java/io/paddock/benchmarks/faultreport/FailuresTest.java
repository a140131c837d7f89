package io.paddock.benchmarks.faultreport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailuresTest {

    @Test
    void onlyAFailureOfPaddockWithoutOverloadCounts(@TempDir Path directory) throws IOException {
        Failures failures = new Failures(directory.resolve("failures.txt"));
        failures.add(new RunResult.Id("plain", FaultTable.ZOOKEEPER, 1), 10, "no leader");
        failures.add(new RunResult.Id("plain", "Paddock", 1), 76, "no leader");
        assertThat(failures.read()).isEmpty();

        failures.add(new RunResult.Id("plain", "Paddock", 2), 75, "starved writers");
        assertThat(failures.read()).singleElement().asString().contains("plain", "starved writers");
    }

    @Test
    void aLaterCallWithTheSameResultsSeesTheFailure(@TempDir Path directory) throws IOException {
        Failures.beside(directory.resolve("a.tsv")).addAtAnyLoad(new RunResult.Id("plain", "Paddock", 1), "exited");

        assertThat(Failures.beside(directory.resolve("a.tsv")).read()).hasSize(1);
        assertThat(Failures.beside(directory.resolve("b.tsv")).read()).isEmpty();
    }
}
