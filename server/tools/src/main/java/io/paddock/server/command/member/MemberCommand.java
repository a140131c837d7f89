package io.paddock.server.command.member;

import io.paddock.server.command.terminal.Aliased;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.remote.AdminClient;
import io.paddock.server.remote.LocalConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code paddock member}, and its alias {@code zkMember.sh}. */
@Command(
        name = "member",
        header = "Add or remove this server, or switch the voters",
        subcommands = {MemberCommand.Begin.class, Join.class, Leave.class, Switch.class, MemberCommand.Maintain.class})
public final class MemberCommand implements Aliased {

    private static final String USAGE = """
            Usage: zkMember.sh [--config <conf-dir>] begin [--id <number>] [--host <name>] [--ports <quorum>:<election>]
                   zkMember.sh [--config <conf-dir>] join [--observer] [--id <number>] [--host <name>] \
            [--ports <quorum>:<election>] [--timeout <seconds>] <host:port>[,...]
                   zkMember.sh [--config <conf-dir>] leave
                   zkMember.sh [--config <conf-dir>] switch {--voters <ids> | --group <ids> --group <ids>}
                   zkMember.sh [--config <conf-dir>] {transfer [<id>] | drain | undrain | shed <percent>} [--url <command URL>]
            """;

    private static final String HELP = USAGE + """

              begin       make this standalone server the first member of an ensemble
              join        start this server and add it to the ensemble at <host:port>
              leave       remove this server from its ensemble and stop it
              switch      make these members the voters, and the others observers
              transfer    make server <id>, or an up-to-date follower, the leader; run it on the leader
              drain       move the leadership and all clients away, and refuse client sessions
              undrain     accept client sessions again
              shed        close <percent> of the client connections, to rebalance the ensemble

              --id        server ID; default: the one in myid, or the next free one
              --host      name or address that the other servers connect to
              --ports     quorum and election port; default 2888:3888
              --observer  join without a vote
              --timeout   give up the join after this many seconds; default 600
              --url       AdminServer of another server, such as http://zk2:8080/commands

            Set ZOO_AUTH='digest super:<password>' to authenticate. TLS and JAAS settings come from CLIENT_JVMFLAGS.
            """;

    @Spec
    CommandSpec spec;

    @Override
    public Exit scriptHelp(Terminal terminal) {
        ParseResult step = spec.commandLine().getParseResult().subcommand();
        if (step != null) {
            return scriptMisuse(
                    terminal, new UnmatchedArgumentException(step.commandSpec().commandLine(), List.of("--help")));
        }
        HELP.lines().forEach(terminal::println);
        return Exit.OK;
    }

    @Override
    public Exit scriptMisuse(Terminal terminal, ParameterException problem) {
        boolean explains = problem.getCommandLine().getCommandSpec().exitCodeOnInvalidInput() == Exit.FAILED.code();
        if (explains) {
            terminal.error(describe(problem));
        }
        USAGE.lines().forEach(terminal::note);
        return explains ? Exit.FAILED : Exit.USAGE;
    }

    private static String describe(ParameterException problem) {
        if (problem instanceof UnmatchedArgumentException e && !e.getUnmatched().isEmpty()) {
            return "unexpected argument \"" + e.getUnmatched().get(0) + "\"";
        } else if (problem instanceof MissingParameterException e
                && e.getMissing().get(0) instanceof OptionSpec option) {
            return option.longestName() + " needs a value";
        }
        return problem.getArgSpec() instanceof OptionSpec option
                        && !option.typeInfo().isBoolean()
                ? option.longestName() + " needs a number instead of \"" + problem.getValue() + "\""
                : problem.getMessage();
    }

    @Command(
            name = "begin",
            header = "Make this standalone server the first member of an ensemble",
            exitCodeOnInvalidInput = 1)
    static final class Begin extends MemberStep {
        @Mixin
        PlaceOptions place;

        @Parameters(arity = "0..1", hidden = true)
        String address;

        /** Accepted and ignored, because scripts may pass the same options to {@code begin} and {@code join}. */
        @Option(
                names = {"--observer", "--timeout"},
                arity = "0..1",
                hidden = true)
        String ignored;

        @Override
        Exit run(LocalServer server) throws IOException {
            ServerFile file = server.file();
            if (address != null) {
                throw new UsageError("begin takes no ensemble address, but got \"" + address + "\"");
            } else if (file.isMember()) {
                throw new IOException("this server is a member of an ensemble already");
            }
            boolean hasProcess = server.process().isPresent();
            long id = place.id != null ? place.id : Objects.requireNonNullElse(file.id(), 1L);
            Peer self = file.withClients(new Peer(id, place.addresses(List.of()), true, null), null);
            file.check(id);
            Path secret = file.generatedSecret(server.variable("PADDOCK_SERVER_FLAGS"));
            file.write(
                    self,
                    List.of(),
                    0,
                    secret == null ? Map.of() : Map.of(Keys.SESSION_SECRET.name(), secret.toString()));
            server.print("Server " + id + " starts a new ensemble. Other servers connect to it as "
                    + self.addresses().get(0).host() + " (use --host <name> to change that)");
            if (secret != null) {
                server.print("Copy the session secret " + secret
                        + " to each server that joins, and set sessionSecretFile there");
            }
            if (hasProcess || !server.responds()) {
                Exit restart = server.run("restart");
                if (restart != Exit.OK) {
                    server.terminal.note(
                            server.config
                                    + " now describes the ensemble, and the server keeps its data. Correct the cause, and start the server.");
                }
                return restart;
            }
            server.print("The server is running, but zkServer.sh did not start it: restart it as it was started, with "
                    + server.config);
            return Exit.OK;
        }
    }

    /** The {@link MaintenanceCommand}s in the syntax of {@code zkMember.sh}. */
    @Command(
            name = "transfer",
            aliases = {"drain", "undrain", "shed"},
            hidden = true,
            exitCodeOnInvalidInput = 1)
    static final class Maintain extends MemberStep {
        @Spec
        CommandSpec spec;

        @Parameters(arity = "0..1")
        String number;

        @Option(names = "--url", arity = "0..1")
        String url;

        @Override
        Exit run(LocalServer server) throws IOException, InterruptedException {
            List<String> args = spec.root().commandLine().getParseResult().originalArgs();
            String name =
                    args.stream().filter(spec.names()::contains).findFirst().orElseThrow();
            Maintenance command = Maintenance.valueOf(name.toUpperCase(Locale.ROOT));
            if (url != null && !url.matches("https?://[^?#]+")) {
                throw new UsageError("--url needs a URL such as http://zk1.example.com:8080/commands");
            } else if (number != null && !command.takesNumber()) {
                throw new UsageError("unexpected argument \"" + number + "\"");
            } else if (number != null && !number.matches("[0-9]+")) {
                throw new UsageError(name + " needs a whole number, but got \"" + number + "\"");
            } else if (number == null && command == Maintenance.SHED) {
                throw new UsageError("shed needs the percentage of the connections to close");
            } else if (url == null && !Files.exists(server.config)) {
                throw new IOException(
                        "the configuration file " + server.config + " does not exist. Use --config or --url");
            }
            AdminClient admin = url == null
                    ? Maintenance.localAdmin(LocalConfig.read(server.config), server.settings, server.terminal)
                    : new AdminClient(URI.create(url.replaceFirst("/+$", "")), server.settings);
            command.run(admin, number, false, server.terminal);
            return Exit.OK;
        }
    }
}
