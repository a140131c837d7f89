package io.paddock.server.command.member;

import io.paddock.client.ClientException;
import io.paddock.server.command.local.ServerProcess;
import io.paddock.server.command.servers.AdminClient;
import io.paddock.server.command.servers.ClientSettings;
import io.paddock.server.command.servers.FourLetterMain;
import io.paddock.server.command.servers.LocalConfig;
import io.paddock.server.command.servers.ServerOptions;
import io.paddock.server.command.terminal.Terminal;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The command line of {@code zkMember.sh}. {@code paddock member} runs that script. */
public final class MemberMain {

    private static final String USAGE = """
            Usage: zkMember.sh [--config <conf-dir>] begin [--id <number>] [--host <name>] [--ports <quorum>:<election>]
                   zkMember.sh [--config <conf-dir>] join [--observer] [--id <number>] [--host <name>] \
            [--ports <quorum>:<election>] [--timeout <seconds>] <host:port>[,...]
                   zkMember.sh [--config <conf-dir>] leave
                   zkMember.sh [--config <conf-dir>] {transfer [<id>] | drain | undrain | shed <percent>} [--url <command URL>]
            """;

    private static final String HELP = USAGE + """

              begin       make this standalone server the first member of an ensemble
              join        start this server and add it to the ensemble at <host:port>
              leave       remove this server from its ensemble and stop it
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

    private static final int MISUSED = 2;

    private MemberMain() {}

    /** Takes the fields of {@link LocalServer}, and then the user's arguments. */
    public static void main(String[] arguments) throws IOException {
        LocalServer server = new LocalServer(
                Path.of(arguments[0]),
                Path.of(arguments[1]),
                Path.of(arguments[2]),
                ServerProcess.of(
                                LocalConfig.read(Files.isReadable(Path.of(arguments[1])) ? arguments[1] : ""),
                                System.getenv())
                        .find()
                        .isPresent());
        String command = arguments.length > 4 ? arguments[4] : "";
        List<String> rest = List.of(arguments).subList(Math.min(5, arguments.length), arguments.length);
        MembershipChange change = new MembershipChange(server);
        int code = 1;
        try {
            code = run(command, rest, server, change);
        } catch (IllegalArgumentException e) {
            System.err.print("Error: " + e.getMessage() + "\n" + USAGE);
        } catch (ClientException | IOException e) {
            System.err.println("Error: " + e.getMessage());
        } catch (InterruptedException e) {
            System.err.println("Error: " + change.abortReason());
        } finally {
            if (code != 0) {
                change.cleanUpFailedJoin();
            }
            change.finish();
        }
        if (!change.wasSignalled()) { // Otherwise the JVM is exiting already, with the signal's code.
            System.exit(code);
        }
    }

    private static int run(String command, List<String> arguments, LocalServer server, MembershipChange change)
            throws IOException, InterruptedException {
        FourLetterMain.adoptClientConfiguration();
        return switch (command) {
            case "begin" -> change.begin(arguments);
            case "join" -> change.join(arguments);
            // "leave 3" and "leave --help" must not remove this server.
            case "leave" -> arguments.isEmpty() ? change.leave() : usage();
            case "transfer", "drain", "undrain", "shed" -> maintain(command, arguments, server.config());
            case "-h", "--help" -> {
                System.out.print(HELP);
                yield 0;
            }
            default -> usage();
        };
    }

    private static int usage() {
        System.err.print(USAGE);
        return MISUSED;
    }

    private static int maintain(String name, List<String> arguments, Path config)
            throws IOException, InterruptedException {
        Maintenance command = Maintenance.valueOf(name.toUpperCase(Locale.ROOT));
        List<String> numbers = new ArrayList<>(arguments);
        URI url = takeUrl(numbers);
        int allowed = command.takesNumber() ? 1 : 0;
        if (numbers.size() > allowed) {
            throw new IllegalArgumentException("unexpected argument \"" + numbers.get(allowed) + "\"");
        } else if (!numbers.isEmpty() && !numbers.get(0).matches("[0-9]+")) {
            throw new IllegalArgumentException(name + " needs a whole number, but got \"" + numbers.get(0) + "\"");
        } else if (numbers.isEmpty() && command == Maintenance.SHED) {
            throw new IllegalArgumentException("shed needs the percentage of the connections to close");
        } else if (url == null && !Files.exists(config)) {
            throw new IOException("the configuration file " + config + " does not exist. Use --config or --url");
        }
        Terminal terminal = Terminal.ofProcess();
        ClientSettings settings = new ServerOptions().settings(terminal);
        AdminClient admin = url == null
                ? Maintenance.localAdmin(LocalConfig.read(config), settings, terminal)
                : new AdminClient(url, settings);
        command.run(admin, numbers.isEmpty() ? null : numbers.get(0), false, terminal);
        terminal.flush();
        return 0;
    }

    /** Removes the option from the list. Returns null if it is absent. */
    private static URI takeUrl(List<String> arguments) {
        int at = arguments.indexOf("--url");
        if (at < 0) {
            return null;
        }
        arguments.remove(at);
        if (at == arguments.size() || !arguments.get(at).matches("https?://[^?#]+")) {
            throw new IllegalArgumentException("--url needs a URL such as http://zk1.example.com:8080/commands");
        }
        return URI.create(arguments.remove(at).replaceFirst("/+$", ""));
    }
}
