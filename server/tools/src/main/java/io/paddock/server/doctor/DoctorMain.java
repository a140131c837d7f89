package io.paddock.server.doctor;

import io.paddock.server.command.servers.ClientSettings;
import io.paddock.server.doctor.installation.InstallationDoctor;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.ReportJson;
import io.paddock.server.doctor.report.ReportText;
import io.paddock.server.doctor.running.EnsembleDoctor;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;

/** The command line of {@code zkDoctor.sh}. */
public final class DoctorMain {

    /** The script subtracts this again. A JVM that fails to start exits with 1, which must not pass for "warnings". */
    private static final int EXIT_CODE_OFFSET = 10;

    private static final int FAILED = 2;

    private static final String USAGE = """
            Usage: zkDoctor.sh [options] <zoo.cfg or its directory>   checks a server's files, before a migration
                   zkDoctor.sh [options] <host:port,host:port>        checks a running ensemble

              --json                        print JSON instead of text
              --config <directory>          where java.env is, if not beside zoo.cfg
              --source-env                  run java.env and zookeeper-env.sh instead of only reading them
              -server <connect string>      the servers, as in zkCli.sh
              -client-configuration <file>  TLS and other client properties, as in zkCli.sh
              --skip-znodes                 do not scan the znodes of a running ensemble

            ZOO_AUTH='digest user:password' authenticates. zkDoctor.sh changes no file and no znode.
            Exit codes: 0 no warnings, 1 warnings, 2 blockers or no result.
            """;

    private DoctorMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8);
        int code = run(arguments, System.getenv(), out, System.err);
        out.flush();
        System.exit(EXIT_CODE_OFFSET + code);
    }

    /** Runs one check, and returns the exit code of the script. */
    public static int run(String[] arguments, Map<String, String> environment, PrintStream out, PrintStream err)
            throws InterruptedException {
        Options options = new Options()
                .addOption("h", "help", false, null)
                .addOption(null, "json", false, null)
                .addOption(null, "config", true, null)
                .addOption(null, "source-env", false, null)
                .addOption(null, "server", true, null)
                .addOption(null, "client-configuration", true, null)
                .addOption(null, "skip-znodes", false, null);
        try {
            CommandLine line =
                    DefaultParser.builder().setAllowPartialMatching(false).get().parse(options, arguments);
            if (line.hasOption("help")) {
                out.print(USAGE);
                return 0;
            }
            Report report = check(line, environment);
            out.print(line.hasOption("json") ? ReportJson.of(report) : ReportText.of(report));
            return report.exitCode();
        } catch (ParseException e) {
            err.print("Error: " + e.getMessage() + "\n" + USAGE);
        } catch (IOException | IllegalArgumentException e) {
            err.println("Error: " + e.getMessage());
        }
        return FAILED;
    }

    private static Report check(CommandLine line, Map<String, String> environment)
            throws ParseException, IOException, InterruptedException {
        List<String> targets = new ArrayList<>(line.getArgList());
        if (line.hasOption("server")) {
            targets.add(line.getOptionValue("server"));
        } else if (targets.isEmpty() && line.hasOption("config")) {
            targets.add(line.getOptionValue("config"));
        }
        if (targets.size() != 1) {
            throw new ParseException("Name one zoo.cfg or one connect string.");
        }
        if (line.hasOption("config") && !new File(line.getOptionValue("config")).isDirectory()) {
            throw new ParseException(
                    "--config needs a directory, and " + line.getOptionValue("config") + " is not one.");
        }
        String target = targets.get(0);
        // The script applies the same rule. A mistyped file name must not be taken for a host.
        if (line.hasOption("server")
                || (target.contains(":") && !target.startsWith("/") && !new File(target).exists())) {
            ClientSettings settings = ClientSettings.read(
                    line.getOptionValue("client-configuration"),
                    System.getProperties(),
                    environment.getOrDefault("ZOO_AUTH", ""));
            return EnsembleDoctor.check(target, settings, !line.hasOption("skip-znodes"));
        }
        Path file = Path.of(target).toAbsolutePath();
        if (Files.isDirectory(file)) {
            file = file.resolve("zoo.cfg");
        }
        Path envDirectory = line.hasOption("config")
                ? Path.of(line.getOptionValue("config")).toAbsolutePath()
                : file.getParent();
        return InstallationDoctor.check(file, envDirectory, line.hasOption("source-env"), environment);
    }
}
