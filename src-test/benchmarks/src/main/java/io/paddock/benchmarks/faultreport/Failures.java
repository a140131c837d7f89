package io.paddock.benchmarks.faultreport;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The runs in which Paddock has failed, unless an overload explains that. Each fails the matrix, even if a {@linkplain Repeats repeat}
 * succeeds. Threads and processes can share the file, because each failure is one append.
 */
public record Failures(Path file) {

    /** Returns the failures that belong to a result file, so that a later call with that file sees them too. */
    public static Failures beside(Path results) {
        return new Failures(results.resolveSibling(results.getFileName() + ".failures"));
    }

    /** Records the failure if it counts. {@code cpuPercent} is the load of all cores before it. */
    public void add(RunResult.Id run, double cpuPercent, String cause) throws IOException {
        if (cpuPercent <= RunResult.CPU_PERCENT_MAX) {
            addAtAnyLoad(run, cause);
        }
    }

    /** Records a failure that no overload explains, unless it is ZooKeeper's. */
    public void addAtAnyLoad(RunResult.Id run, String cause) throws IOException {
        if (!run.product().equals(FaultTable.ZOOKEEPER)) {
            Files.writeString(file, "FAILED " + run + ": " + cause + "\n", CREATE, APPEND);
        }
    }

    public List<String> read() throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
