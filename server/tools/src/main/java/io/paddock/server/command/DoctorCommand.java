package io.paddock.server.command;

import io.paddock.server.command.servers.ServerOptions;
import io.paddock.server.command.terminal.Aliased;
import io.paddock.server.command.terminal.CommonsCliStyle;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Subcommand;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.doctor.installation.InstallationDoctor;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.ReportJson;
import io.paddock.server.doctor.report.ReportText;
import io.paddock.server.doctor.running.EnsembleDoctor;
import io.paddock.server.remote.LocalConfig;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code paddock doctor}: checks either a server's files or a running ensemble, and prints the report. */
@Command(
        name = "doctor",
        header = "Check a running ensemble, or a server's files",
        footer = "For this command, --server must name client ports.",
        preprocessor = CommonsCliStyle.class)
final class DoctorCommand implements Subcommand, Aliased {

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

    private static final String ONE_TARGET = "Name one zoo.cfg or one connect string.";

    @Spec
    CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "A zoo.cfg or its directory, to check the files.")
    File target;

    @Mixin
    ServerOptions servers;

    @Option(names = "--skip-znodes", description = "Do not scan the znodes of a running ensemble.")
    boolean skipZnodes;

    @Option(names = "--source-env", description = "Run java.env and zookeeper-env.sh instead of only reading them.")
    boolean sourceEnv;

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    @Override
    public Exit run(Terminal terminal) throws InterruptedException {
        try {
            Report report = check(terminal);
            terminal.rawOut()
                    .writeBytes(
                            (json ? ReportJson.of(report) : ReportText.of(report)).getBytes(StandardCharsets.UTF_8));
            return List.of(Exit.OK, Exit.DOCTOR_WARNINGS, Exit.DOCTOR_BLOCKERS).get(report.exitCode());
        } catch (IOException e) {
            terminal.error(PaddockMain.describe(e));
        } catch (IllegalArgumentException e) {
            terminal.error(String.valueOf(e.getMessage()));
        } catch (UncheckedIOException | OutOfMemoryError e) {
            terminal.error("the check did not finish: " + e);
        }
        return Exit.DOCTOR_BLOCKERS;
    }

    private Report check(Terminal terminal) throws IOException, InterruptedException {
        Path config = spec.findOption("--config").getValue();
        OptionSpec server = spec.findOption("--server");
        // Without a target, zkDoctor.sh checks the files in --config, and paddock checks the running local server.
        boolean checksConfig = target == null
                && !servers.isNamed()
                && !Aliased.script(terminal).isEmpty();
        if ((target != null && servers.isNamed()) || (checksConfig && config == null)) {
            throw new UsageError(ONE_TARGET);
        } else if (config != null && !Files.isDirectory(config)) {
            throw new UsageError("--config needs a directory, and " + config + " is not one.");
        }
        // The argument is a connect string only if it has a colon and is not a file, so that a mistyped file name is
        // not used as a host name. bin/paddock applies the same rule.
        if (target != null && target.getPath().contains(":") && !target.isAbsolute() && !target.exists()) {
            server.setValue(
                    spec.positionalParameters().get(0).originalStringValues().get(0));
        } else if (target != null || checksConfig) {
            Path path = (checksConfig ? config : target.toPath()).toAbsolutePath();
            Path file = Files.isDirectory(path) ? path.resolve("zoo.cfg") : path;
            Path envDirectory = config == null ? file.getParent() : config.toAbsolutePath();
            return InstallationDoctor.check(file, envDirectory, sourceEnv, terminal.environment());
        }
        String addresses = servers.isNamed()
                ? server.getValue()
                : LocalConfig.read(terminal.environment()).clientAddress().toString();
        return EnsembleDoctor.check(addresses, servers.settings(terminal), !skipZnodes);
    }

    @Override
    public Exit scriptHelp(Terminal terminal) {
        terminal.rawOut().print(USAGE);
        return Exit.OK;
    }

    @Override
    public Exit scriptMisuse(Terminal terminal, ParameterException problem) {
        terminal.error(CommonsCliStyle.describe(problem, ONE_TARGET));
        terminal.rawErr().print(USAGE);
        return Exit.USAGE;
    }
}
