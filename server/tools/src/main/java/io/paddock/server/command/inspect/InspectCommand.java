package io.paddock.server.command.inspect;

import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Subcommand;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.doctor.installation.ReadOnlyDisk;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.toolkit.MeteredDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paddock inspect}: resolves the arguments to data directories, inspects them and prints the report. */
@Command(
        name = "inspect",
        header = "Show what a stopped server's files hold",
        description = "Changes nothing. With several directories, it says which has the newest data.",
        footer = "Exit codes: 0 usable, 3 empty or with a warning, 4 corrupt, quarantined or missing.")
public final class InspectCommand implements Subcommand {

    /** A resolved argument. Either {@code directories} is set, or {@code absent} is a directory that does not exist. */
    private record Target(String name, DataDirs directories, Path absent) {}

    @Parameters(
            paramLabel = "DIR",
            description = "A dataDir, a copy of its version-2, or a zoo.cfg; default: the local server.")
    List<Path> paths = new ArrayList<>();

    @Option(
            names = "--log-dir",
            paramLabel = "DIR",
            description = "A separate dataLogDir; give one for each DIR, in order.")
    List<Path> logDirs = new ArrayList<>();

    @Option(names = "--quick", description = "Read only the files that a start needs.")
    boolean quick;

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    @Override
    public Exit run(Terminal terminal) throws IOException {
        if (!logDirs.isEmpty() && logDirs.size() != paths.size()) {
            throw new UsageError(
                    "Give one --log-dir for each directory, or none. For a server without a dataLogDir, repeat its dataDir.");
        }
        List<Path> named = paths.isEmpty()
                ? List.of(LocalConfig.read(terminal.environment()).dataDir())
                : paths;
        List<Target> targets = new ArrayList<>();
        for (int i = 0; i < named.size(); i++) {
            Path path = named.get(i);
            try {
                DataDirs directories = logDirs.isEmpty()
                        ? locate(path, terminal)
                        : new DataDirs(filesIn(path), filesIn(logDirs.get(i)));
                targets.add(new Target(path.toString(), directories, null));
            } catch (NoSuchFileException e) {
                if (named.size() == 1) {
                    throw e; // There is nothing else to report.
                }
                targets.add(new Target(path.toString(), null, Path.of(e.getFile())));
            }
        }
        requireDistinct(targets.stream().filter(target -> target.absent == null).toList());
        List<Inspection> inspections = new ArrayList<>();
        for (Target target : targets) {
            inspections.add(
                    target.absent != null
                            ? Inspection.missing(target.name, target.absent)
                            : new Inspector(
                                            new MeteredDisk(new ReadOnlyDisk(), terminal.progress()),
                                            target.directories,
                                            quick)
                                    .inspect(target.name));
        }
        terminal.progress().end();
        if (json) {
            terminal.json(InspectionReport.fields(inspections));
        } else {
            InspectionReport.print(inspections, terminal);
        }
        return inspections.stream()
                .map(Inspection::exit)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /**
     * Rejects arguments that resolve to the same directory. The zoo.cfg files of several machines often name the same dataDir, and one
     * server's data would then be reported for all of them.
     */
    private static void requireDistinct(List<Target> located) throws IOException {
        for (int i = 0; i < located.size(); i++) {
            Path snapshots = located.get(i).directories.snapshots();
            for (int earlier = 0; earlier < i; earlier++) {
                if (Files.isSameFile(located.get(earlier).directories.snapshots(), snapshots)) {
                    throw new UsageError(located.get(earlier).name + " and " + located.get(i).name + " both lead to "
                            + snapshots + ". Name each server's data directory as this machine sees it.");
                }
            }
        }
    }

    /**
     * Resolves an argument. Adds the local server's dataLogDir automatically, because without its logs the data would look older than it
     * is.
     */
    private static DataDirs locate(Path path, Terminal terminal) throws IOException {
        Path config = Files.isDirectory(path) ? path.resolve("zoo.cfg") : path;
        if (Files.isRegularFile(config) && !Files.exists(path.resolve("version-2"))) {
            return directoriesOf(LocalConfig.read(config));
        }
        Path snapshots = filesIn(path);
        return belongsToLocalServer(snapshots, terminal)
                ? directoriesOf(LocalConfig.read(terminal.environment()))
                : new DataDirs(snapshots, snapshots);
    }

    private static boolean belongsToLocalServer(Path snapshots, Terminal terminal) {
        try {
            return Files.isSameFile(
                    snapshots, filesIn(LocalConfig.read(terminal.environment()).dataDir()));
        } catch (IOException noLocalServer) {
            return false;
        }
    }

    private static DataDirs directoriesOf(LocalConfig config) throws IOException {
        return new DataDirs(filesIn(config.dataDir()), filesIn(config.dataLogDir()));
    }

    /**
     * Returns the directory's {@code version-2}, or else the directory itself. Throws if it is unreadable, so that it is not reported as
     * empty.
     */
    private static Path filesIn(Path directory) throws IOException {
        if (!Files.readAttributes(directory, BasicFileAttributes.class).isDirectory()) {
            throw new IOException(directory + " is not a directory.");
        }
        Path nested = DataDirs.of(directory, directory).snapshots();
        try {
            Files.readAttributes(nested, BasicFileAttributes.class);
            return nested;
        } catch (NoSuchFileException e) {
            if (Files.isSymbolicLink(nested)) {
                throw e;
            }
            return directory;
        }
    }
}
