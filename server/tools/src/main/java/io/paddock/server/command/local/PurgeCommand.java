package io.paddock.server.command.local;

import io.paddock.server.command.terminal.Aliased;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Subcommand;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.runtime.PurgeMain;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.Retention;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code paddock purge} and {@code zkCleanup.sh}: deletes old snapshots and logs of the local server, which may be running. */
@Command(name = "purge", header = "Delete old snapshots and transaction logs", exitCodeOnInvalidInput = 1)
public final class PurgeCommand implements Subcommand, Aliased {

    private static final Pattern DATA_LOG_DIR_LINE = Pattern.compile("(?m)^\\s*dataLogDir=.");

    @Option(names = "-n", paramLabel = "COUNT", description = "Keep this many valid snapshots, at least 3, and logs.")
    Integer count;

    @Option(names = "--keep-one", description = "Keep only the newest valid snapshot and its logs; for a full disk.")
    boolean keepOne;

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    @Override
    public Exit run(Terminal terminal) throws IOException {
        if (keepOne ? count != null : count == null || count < Retention.KEEP_MIN) {
            throw new UsageError("Pass either -n with a count of at least " + Retention.KEEP_MIN + ", or --keep-one.");
        }
        ServerProcess server = ServerProcess.of(terminal);
        for (Path directory : List.of(server.dataLogDir(), server.dataDir())) {
            if (!Files.exists(directory)) {
                throw new UsageError(directory + " does not exist, or this user may not read it.");
            }
        }
        DataDirs directories = DataDirs.of(server.dataDir(), server.dataLogDir());
        PurgeMain purge = new PurgeMain(terminal.rawOut(), terminal.rawErr(), json);
        return purge.purge(directories, keepOne ? 1 : count) == 0 ? Exit.OK : Exit.FAILED;
    }

    @Override
    public Exit scriptHelp(Terminal terminal) {
        terminal.rawOut().print("""
                Usage: zkCleanup.sh [--config <conf-dir>] [<dataDir>] {-n <count> | --keep-one} [--json]

                Deletes old snapshots and transaction logs. The server may be running.

                  <dataDir>   the snapshot directory; only if zoo.cfg has no dataLogDir
                  -n <count>  keep this many valid snapshots, at least 3, and the logs that they need
                  --keep-one  keep only the newest valid snapshot and the logs after it; for a full disk
                  --json      print the result as JSON, and all other output to standard error
                  --config    the directory with zoo.cfg
                """);
        return Exit.OK;
    }

    /**
     * Falls back to the behavior of ZooKeeper's script, which appends its arguments to the configured directories. {@code PurgeTxnLog} then
     * accepts the arguments or prints an error.
     */
    @Override
    public Exit scriptMisuse(Terminal terminal, ParameterException problem) throws IOException {
        ServerProcess server = ServerProcess.of(terminal);
        List<String> args = problem.getCommandLine().getParseResult().originalArgs().stream()
                .skip(1)
                .flatMap(PurgeCommand::split)
                .collect(Collectors.toCollection(ArrayList::new));
        PurgeMain purge = new PurgeMain(terminal.rawOut(), terminal.rawErr(), args.remove("--json"));
        List<String> directories = List.of("" + server.dataLogDir(), "" + server.dataDir());
        if (!args.isEmpty() && !args.get(0).startsWith("-") && takesDirectory(server)) {
            if (ServerProcess.isSame(Path.of(args.get(0)), server.dataDir())) {
                args.remove(0);
            } else {
                directories = List.of("" + server.dataDir());
            }
        }
        args.addAll(0, directories);
        return purge.run(args.toArray(String[]::new)) == 0 ? Exit.OK : Exit.FAILED;
    }

    /**
     * Splits an argument at white space. ZooKeeper's script does not quote its arguments, so it accepts {@code "-n 5"} and drops an empty
     * argument.
     */
    private static Stream<String> split(String argument) {
        return !argument.isEmpty() && new File(argument).isDirectory()
                ? Stream.of(argument)
                : Arrays.stream(argument.split("[ \t\n]")).filter(part -> !part.isEmpty());
    }

    /**
     * Returns true if the first argument may name the snapshot directory. That is the case if zoo.cfg has no {@code dataLogDir}, because
     * ZooKeeper's script then passes only one directory to {@code PurgeTxnLog}.
     */
    private static boolean takesDirectory(ServerProcess server) {
        Path file = server.config().file();
        return file == null
                || !DATA_LOG_DIR_LINE.matcher(ServerProcess.text(file)).find();
    }
}
