package io.paddock.benchmarks.large;

import io.paddock.benchmarks.ClassArchive;
import io.paddock.benchmarks.Contender;
import io.paddock.benchmarks.OtherProcesses;
import io.paddock.benchmarks.SnapshotPhase;
import io.paddock.benchmarks.Surroundings;
import io.paddock.benchmarks.large.Settings.Column;
import io.paddock.client.ClientException;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures servers with very large trees, one column after the other: see {@link Settings#USAGE}. Exits with 1 if a column is incomplete. */
public final class LargeTreeBenchmark {

    private LargeTreeBenchmark() {}

    public static void run(String[] args) throws IOException, InterruptedException {
        Settings settings;
        try {
            settings = Settings.parse(args);
        } catch (IllegalArgumentException e) {
            System.err.print(e.getMessage() + "\n" + Settings.USAGE);
            System.exit(2);
            return;
        }
        if (!SnapshotPhase.isAvailable()) {
            System.err.println("This benchmark needs Linux: it looks for open snapshot files in /proc.");
            System.exit(2);
        }
        Results ensembles = new Results("Three servers");
        Results singles = new Results("One server");
        boolean complete = true;
        for (Column column : settings.columns()) {
            complete &= measure(settings, column, column.isEnsemble() ? ensembles : singles);
        }
        String method = settings.writesPerSecond() + " writes/s for " + settings.seconds() + " s, after "
                + settings.warmSeconds() + " s of warm-up";
        System.out.println("\n"
                + Surroundings.of(settings.columns().get(0).options(), method).sentence());
        System.out.print(ensembles.markdown() + singles.markdown());
        System.exit(complete ? 0 : 1);
    }

    private static boolean measure(Settings settings, Column column, Results results)
            throws IOException, InterruptedException {
        Files.createDirectories(column.options().directory());
        Path snapshots = generated(settings.cache(), column.leaves());
        if (column.contender() != Contender.APACHE) {
            ClassArchive.make(column.contender(), column.options());
        }
        results.beginColumn(column.title());
        OtherProcesses others = OtherProcesses.outsideBenchmark();
        try {
            if (column.isEnsemble()) {
                EnsembleColumn.measure(settings, column, snapshots, results);
            } else {
                SingleColumn.measure(settings, column, snapshots, results);
            }
            results.put("Other processes during the whole column, % of a core", others.percentOfCore());
            return true;
        } catch (IOException | ClientException e) {
            results.note("The column is incomplete: " + e);
            return false;
        }
    }

    /** Returns a directory with the snapshot of that many leaves. Servers get copies, because ZooKeeper overwrites the snapshot that it has loaded. */
    private static Path generated(Path cache, int leaves) throws IOException {
        String name = leaves % 1_000_000 == 0
                ? leaves / 1_000_000 + "m"
                : leaves % 1_000 == 0 ? leaves / 1_000 + "k" : Integer.toString(leaves);
        Path snapshots = Files.createDirectories(cache.resolve(name).resolve("version-2"));
        if (SnapshotFile.list(new FileDisk(), snapshots).isEmpty()) {
            System.out.println("Generated " + GeneratedSnapshot.write(cache.resolve(name), leaves));
        }
        return snapshots;
    }
}
