package io.paddock.server.toolkit;

import io.paddock.server.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Implements {@code zkSnapShotToolkit.sh}, which prints a snapshot (operations, section 7.6). */
public final class SnapshotToolkit {

    private static final String USAGE = """
            USAGE: SnapshotFormatter [-d|-json] snapshot_file
                   -d dump the data for each znode
                   -json dump znode info in json format""";

    private SnapshotToolkit() {}

    public static void main(String... args) {
        Console.main(SnapshotToolkit::run, args);
    }

    static int run(Console console, String... args) throws Failure, IOException {
        List<String> arguments = Arrays.asList(args);
        int options = 0;
        while (options < args.length && (args[options].equals("-d") || args[options].equals("-json"))) {
            options++;
        }
        if (options != args.length - 1 || args[options].equals("-h") || args[options].equals("--help")) {
            throw new Failure(Failure.MISUSED, USAGE);
        }
        boolean data = arguments.subList(0, options).contains("-d");
        boolean json = arguments.subList(0, options).contains("-json");
        Path file = Path.of(args[options]);
        String problem = problem(file);
        if (problem == null && data && json) {
            problem = "Cannot specify both data dump (-d) and json mode (-json) in same call";
        }
        if (problem != null) {
            throw new Failure(Failure.MISUSED, problem);
        }
        SnapshotReader.Inspected snapshot = SnapshotSource.read(console, file, SnapshotReader::inspect);
        console.beginOutput("Writing", snapshot.tree().size());
        if (json) {
            new SnapshotJson(console, snapshot.tree()).write();
        } else {
            new SnapshotText(console, snapshot, data).write();
        }
        return SnapshotSource.end(console, file, snapshot.damage());
    }

    private static String problem(Path file) {
        Path absolute = file.toAbsolutePath();
        if (!Files.exists(file)) {
            return "File '" + absolute + "' does not exist.";
        }
        if (!Files.isReadable(file)) {
            return "Read permission is denied on the file '" + absolute + "'";
        }
        return Files.isDirectory(file) ? "'" + absolute + "' is a directory. it must be a file." : null;
    }
}
