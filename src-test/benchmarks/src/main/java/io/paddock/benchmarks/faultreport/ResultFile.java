package io.paddock.benchmarks.faultreport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The raw results as tab-separated values, one line per run. Lines are only appended, so repeated runs stay visible. Usable by any thread. */
public final class ResultFile {

    private static final int ID_FIELDS = 3;
    private static final String HEADER =
            "row\tproduct\trun\t" + fields(measure -> measure.name().toLowerCase(Locale.ROOT));

    private final Path file;

    public ResultFile(Path file) {
        this.file = file;
    }

    public synchronized void append(RunResult run) throws IOException {
        if (isEmpty()) {
            Files.writeString(file, HEADER + "\n");
        }
        String id = run.id().row() + "\t" + run.id().product() + "\t" + run.id().number();
        String values = fields(measure -> measure.format(run.values().get(measure)));
        Files.writeString(file, id + "\t" + values + "\n", StandardOpenOption.APPEND);
    }

    /** Returns the last result of each run, unless the machine was overloaded during it. */
    public synchronized List<RunResult> read() throws IOException {
        if (isEmpty()) {
            return List.of();
        }
        List<String> lines = Files.readAllLines(file);
        if (!lines.get(0).equals(HEADER)) {
            throw new IOException(file + " does not have the columns of this fault matrix; name a new file");
        }
        Map<RunResult.Id, RunResult> last = new LinkedHashMap<>();
        for (int i = 1; i < lines.size(); i++) {
            try {
                RunResult run = parse(lines.get(i));
                last.put(run.id(), run);
            } catch (IllegalArgumentException e) {
                throw new IOException("Line " + (i + 1) + " of " + file + " is not a result; delete that line", e);
            }
        }
        return last.values().stream().filter(run -> !run.wasOverloaded()).toList();
    }

    private boolean isEmpty() throws IOException {
        return !Files.exists(file) || Files.size(file) == 0;
    }

    private static RunResult parse(String line) {
        String[] fields = line.split("\t", -1);
        if (fields.length != ID_FIELDS + Measure.values().length) {
            throw new IllegalArgumentException("The line has " + fields.length + " fields");
        }
        Map<Measure, Double> values = new EnumMap<>(Measure.class);
        int next = ID_FIELDS;
        for (Measure measure : Measure.values()) {
            values.put(measure, Measure.parse(fields[next++]));
        }
        return new RunResult(new RunResult.Id(fields[0], fields[1], Integer.parseInt(fields[2])), values);
    }

    private static String fields(Function<Measure, String> field) {
        return Stream.of(Measure.values()).map(field).collect(Collectors.joining("\t"));
    }
}
