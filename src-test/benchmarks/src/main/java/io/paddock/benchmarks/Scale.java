package io.paddock.benchmarks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Runs a workload at its usual size and at ten times that size, each on new servers. No figure should grow more than
 * tenfold.
 */
final class Scale implements Workload {
    /** Runs the workload at one size. */
    @FunctionalInterface
    interface Script {
        void play(Trial trial) throws IOException;
    }

    private final String name;
    private final int size;
    private final Script script;

    Scale(String name, int size, Script script) {
        this.name = name;
        this.size = size;
        this.script = script;
    }

    @Override
    public String name() {
        return "scale-" + name;
    }

    @Override
    public List<Figure> measure(Options options) throws IOException {
        List<Figure> figures = new ArrayList<>();
        for (int each : List.of(size / 10, size)) {
            Readings readings = new Readings();
            for (Contender contender : options.realServers()) {
                try {
                    script.play(new Trial(contender, options, each, readings));
                } catch (IOException failed) {
                    // That is a result too: its figures are missing.
                    System.err.println(contender + " failed at " + each + ": " + failed.getMessage());
                }
            }
            figures.addAll(readings.figures(String.format(Locale.ROOT, "%s %,d", name(), each)));
        }
        return figures;
    }
}
