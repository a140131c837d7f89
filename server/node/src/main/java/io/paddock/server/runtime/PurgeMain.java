package io.paddock.server.runtime;

import io.paddock.common.BusyFiles;
import io.paddock.server.json.JsonText;
import io.paddock.server.space.SizeText;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.files.FileChecks;
import io.paddock.server.storage.io.UnusableDirectory;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.Retention;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.text.DateFormat;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The command that removes old snapshots and logs, behind {@code zkCleanup.sh} (operations, section 7.3; storage, section
 * 12). It may run beside a server: what it removes, a server neither has open nor will need. A server that removes the
 * same file at the same time is no error.
 */
public final class PurgeMain {

    private static final String USAGE = """
            Usage:
            PurgeTxnLog dataLogDir [snapDir] -n count
            \tdataLogDir -- path to the txn log directory
            \tsnapDir -- path to the snapshot directory
            \tcount -- the number of old snaps/logs you want to keep, value should be greater than or equal to 3
            """;

    /** Takes the place of "-n count". A count below 3 stays an error, as in ZooKeeper. */
    private static final String KEEP_ONE = "--keep-one";

    private final PrintStream out;
    private final PrintStream jsonOut;
    private final PrintStream err;
    private long freedBytes;
    private IOException failure;
    private final List<String> removed = new ArrayList<>();

    /** With {@code json}, only the result goes to {@code out}. */
    public PurgeMain(PrintStream out, PrintStream err, boolean json) {
        this.jsonOut = json ? out : null;
        this.out = json ? err : out;
        this.err = err;
    }

    public static void main(String[] args) {
        List<String> words = new ArrayList<>(List.of(args));
        boolean json = words.remove("--json");
        System.exit(new PurgeMain(System.out, System.err, json).run(words.toArray(String[]::new)));
    }

    /** Takes the arguments of ZooKeeper's {@code PurgeTxnLog}, and returns its exit code. */
    public int run(String... args) {
        boolean keepOne = args.length > 0 && args[args.length - 1].equals(KEEP_ONE);
        int paths = args.length - (keepOne ? 1 : 2);
        if (paths < 1 || paths > 2) {
            return usage(null);
        }
        for (int i = 0; i < paths; i++) {
            if (!Files.exists(Path.of(args[i]))) {
                return usage("Path '" + Path.of(args[i]).toAbsolutePath() + "' does not exist. ");
            }
        }
        DataDirs directories = DataDirs.of(Path.of(args[paths - 1]), Path.of(args[0]));
        if (keepOne) {
            return purge(directories, 1);
        }
        String count = args[args.length - 1];
        int keep;
        try {
            keep = Integer.parseInt(count);
        } catch (NumberFormatException e) {
            return usage("'" + count + "' can not be parsed to integer.");
        }
        if (keep < Retention.KEEP_MIN) {
            return usage("count should be greater than or equal to " + Retention.KEEP_MIN);
        }
        if (!args[args.length - 2].equals("-n")) {
            return usage(null);
        }
        return purge(directories, keep);
    }

    private int usage(String problem) {
        if (problem != null) {
            err.println(problem);
        }
        out.print(USAGE);
        return 1;
    }

    /** Returns the exit code. */
    public int purge(DataDirs directories, int keep) {
        PrintStream log = System.out;
        System.setOut(jsonOut == null ? log : err);
        try {
            int code = removeOldFiles(directories, keep);
            if (jsonOut != null && code == 0) {
                Map<String, ?> fields = new TreeMap<>(Map.of("freed_bytes", freedBytes, "removed", removed));
                jsonOut.writeBytes((JsonText.compact(fields) + "\n").getBytes(StandardCharsets.UTF_8));
            }
            return code;
        } finally {
            System.setOut(log);
        }
    }

    private int removeOldFiles(DataDirs directories, int keep) {
        // No server has been here yet.
        for (Path directory : List.of(directories.snapshots(), directories.logs())) {
            if (!Files.isDirectory(directory)) {
                return 0;
            }
        }
        try {
            // The snapshots of another directory do not tell which logs this server needs.
            if (!Files.isSameFile(directories.snapshots(), directories.logs())) {
                directories.requireSeparateFiles();
            }
            Retention retention = new Retention(new FileDisk(), directories.snapshots(), directories.logs());
            for (Path file : keep == 1 ? retention.removableButOne() : retention.removable(keep)) {
                remove(file);
            }
            if (failure != null) { // ZooKeeper's tool also removes what it can, and exits with 0.
                err.println("Some old files remain: " + FileChecks.describe(failure)
                        + ". The server's data is intact. Correct the cause, and repeat the command.");
            }
            out.println(summary(keep));
            return 0;
        } catch (UnusableDirectory e) {
            err.println("Purge stopped: cannot use the snapshots in " + directories.snapshots() + " with the logs in "
                    + directories.logs() + ". " + e.getMessage() + " No file was removed.");
            return 1;
        } catch (IOException e) {
            err.println("Purge stopped: cannot list or read the data files: " + e + ". No file was removed.");
            return 1;
        }
    }

    private String summary(int keep) {
        if (!removed.isEmpty()) {
            return "Freed " + SizeText.of(freedBytes) + " in " + removed.size()
                    + (removed.size() == 1 ? " file." : " files.");
        } else if (failure != null) {
            return "Freed nothing.";
        }
        return keep == 1
                ? "Freed nothing. Recovery needs the newest valid snapshot and the logs after it."
                : "Freed nothing. The newest " + keep
                        + " valid snapshots and their logs stay. If the disk is full, use " + KEEP_ONE
                        + " instead of -n " + keep + ".";
    }

    private void remove(Path file) {
        try {
            Date written = new Date(Files.getLastModifiedTime(file).toMillis());
            String line = "Removing file: " + DateFormat.getDateTimeInstance().format(written) + "\t" + file;
            log().info("{}", line);
            out.println(line);
            long bytes = Files.size(file);
            BusyFiles.delete(file);
            freedBytes += bytes;
            removed.add(file.toString());
        } catch (NoSuchFileException e) {
            log().debug("{} was removed by somebody else", file);
        } catch (IOException e) {
            err.println("Failed to remove " + file);
            failure = e;
        }
    }

    /** Not a constant, because starting Logback takes longer than a purge that finds nothing to remove. */
    private static Logger log() {
        return LoggerFactory.getLogger(PurgeMain.class);
    }
}
