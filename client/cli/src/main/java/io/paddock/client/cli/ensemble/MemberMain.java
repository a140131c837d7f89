package io.paddock.client.cli.ensemble;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.Reconfiguration;
import io.paddock.client.RefusedException;
import io.paddock.common.ErrorCode;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What {@code zkMember.sh} does besides starting and stopping the server: it asks an ensemble for its members, writes the files with
 * which a new one comes to them, gives it its vote, and takes a member out.
 *
 * <p>Whoever may change the members logs in by the environment variable {@code ZOO_AUTH}, in the words of {@code addauth}.
 */
public final class MemberMain {

    private static final Duration REACHED_WITHIN = Duration.ofSeconds(20);
    private static final Duration TOLD_EVERY = Duration.ofSeconds(5);
    /** A member that has just come may not have caught up when the leader looks. */
    private static final Duration CAUGHT_UP_WITHIN = Duration.ofMinutes(1);

    private static final String SERVER = "server.";

    private final PrintStream out;

    private MemberMain(PrintStream out) {
        this.out = out;
    }

    public static void main(String[] arguments) throws InterruptedException {
        try {
            new MemberMain(System.out).run(arguments[0], List.of(arguments).subList(1, arguments.length));
        } catch (IllegalArgumentException e) {
            end(e.getMessage() + "\nUsage: zkMember.sh " + JoinArguments.USAGE);
        } catch (ClientException | IOException e) {
            end(e.getMessage());
        }
    }

    private static void end(String why) {
        System.err.println("Error: " + why);
        System.exit(1);
    }

    private void run(String step, List<String> arguments) throws IOException, InterruptedException {
        switch (step) {
            case "begin" ->
                begin(
                        ServerFile.read(Path.of(arguments.get(0)), Path.of(arguments.get(1))),
                        JoinArguments.readWithoutServers(arguments.subList(2, arguments.size())));
            case "prepare" ->
                prepare(
                        ServerFile.read(Path.of(arguments.get(0)), Path.of(arguments.get(1))),
                        JoinArguments.read(arguments.subList(2, arguments.size())));
            case "vote" ->
                vote(
                        new Local(arguments.get(0), Boolean.parseBoolean(arguments.get(1))),
                        ServerFile.read(Path.of(arguments.get(2)), Path.of(arguments.get(3))),
                        JoinArguments.read(arguments.subList(4, arguments.size())));
            case "leave" ->
                leave(new Local(arguments.get(0), Boolean.parseBoolean(arguments.get(1))), arguments.get(2));
            default -> throw new IllegalArgumentException("\"" + step + "\" is not understood");
        }
    }

    /** A server that is alone becomes the first member of an ensemble, with its data, when it starts again. */
    private void begin(ServerFile file, JoinArguments arguments) throws IOException {
        if (arguments.servers() != null) {
            throw new IllegalArgumentException("who begins asks nobody: \"" + arguments.servers() + "\" is too much");
        } else if (file.isMember()) {
            throw new IOException("this server is a member of an ensemble already");
        }
        Long known = arguments.id() != null ? arguments.id() : file.id();
        long id = known == null ? 1 : known;
        String host = arguments.host() != null ? resolvable(arguments.host()) : ownName();
        ClientPorts clients = file.clients(null);
        file.write(id, List.of(line(id, "participant", host, arguments) + clients.inLine(false)), clients);
        out.println("Server " + id + " begins an ensemble. Others find it as " + host
                + " (--host <name> says another name)");
    }

    /** The server could not listen there, and nobody would find it. */
    private static String resolvable(String host) throws IOException {
        try {
            InetAddress.getByName(host);
            return host;
        } catch (UnknownHostException e) {
            throw new IOException("--host " + host + ": this name does not resolve. Correct it, or give an address", e);
        }
    }

    /** By which others may find this machine. */
    private static String ownName() throws IOException {
        InetAddress own;
        try {
            own = InetAddress.getLocalHost();
        } catch (UnknownHostException e) {
            throw new IOException(
                    "the name of this machine leads nowhere. Say by which others reach it: --host <name>", e);
        }
        if (own.isLoopbackAddress()) {
            throw new IOException(
                    "the name of this machine, " + own.getHostName() + ", leads to " + own.getHostAddress()
                            + ", where others find themselves. Say by which they reach it: --host <name>");
        }
        return own.getHostName();
    }

    /** Nothing is written before it is certain that the server may come. */
    private void prepare(ServerFile file, JoinArguments arguments) throws IOException, InterruptedException {
        TreeMap<Long, String> members = new TreeMap<>();
        try (Client client = ensemble(arguments)) {
            String why = MemberSessions.whyNotServed(client);
            if (why != null) {
                throw new IOException(arguments.servers() + " does not answer: " + why);
            }
            members(client.blocking())
                    .lines()
                    .filter(line -> line.startsWith(SERVER))
                    .forEach(line -> members.put(id(line), line));
            prepare(file, arguments, members, client.blocking());
        }
    }

    private void prepare(
            ServerFile file, JoinArguments arguments, NavigableMap<Long, String> members, BlockingClient ensemble)
            throws IOException, InterruptedException {
        if (members.isEmpty()) {
            throw new IOException("the server at " + arguments.servers() + " is alone, and no member of an ensemble."
                    + " It becomes the first one by \"zkMember.sh begin\" on its machine");
        }
        Long known = arguments.id() != null ? arguments.id() : file.id();
        long id = known != null ? known : Placeholder.lastOfOthers(members) + 1;
        while (known == null && members.containsKey(id)) {
            id++;
        }
        Path data = file.dataOfAnother();
        if (data != null && !file.knows(members)) {
            throw new IOException(data + " has data already, and nothing says that they are those of this ensemble."
                    + " Whoever joins gets its data: move the others away if nobody needs them");
        }
        ClientPorts clients = file.clients(members.get(id));
        String line = line(id, "observer", arguments) + clients.inLine(sayWhereTlsIs(members.values()));
        if (members.containsKey(id)) {
            move(id, new KnownPlace(members.get(id)), line, ensemble);
        }
        boolean listed = members.containsKey(id) && !new KnownPlace(members.get(id)).isAnother(line);
        List<String> ofLastTry = file.provesItsHost() ? Placeholder.among(members.values(), line) : List.of();
        ofLastTry.forEach(number -> members.remove(Long.valueOf(number)));
        members.put(id, line);
        file.write(id, members.values(), clients);
        if (file.provesItsHost() && !listed && ofLastTry.isEmpty()) {
            change(
                    ensemble,
                    Reconfiguration.incremental(
                            List.of(Placeholder.line(Placeholder.freeNumber(members.keySet()), line)), List.of()));
        }
        members.remove(id);
        out.println("Server " + id + " joins " + members.keySet());
    }

    /** The ensemble forgets the old place first: the server would take it over from the others, and listen there. */
    private void move(long id, KnownPlace known, String line, BlockingClient ensemble)
            throws IOException, InterruptedException {
        if (known.isAnother(line)) {
            if (known.isAlive()) {
                throw new IOException("server " + id + " is at " + known
                        + " and runs. Stop it there first, or choose another number with --id");
            }
            change(ensemble, Reconfiguration.incremental(List.of(), List.of(Long.toString(id))));
            out.println("Server " + id + " was at " + known);
            return;
        }
        String corrected = known.withClientsOf(line);
        if (corrected != null) {
            change(ensemble, Reconfiguration.incremental(List.of(corrected), List.of()));
        }
    }

    private static long id(String line) {
        return Long.parseLong(line.substring(SERVER.length(), line.indexOf('=')));
    }

    private static boolean sayWhereTlsIs(Collection<String> members) {
        return members.stream().anyMatch(line -> line.matches(".*;.*;.*"));
    }

    private static String line(long id, String role, JoinArguments arguments) throws IOException {
        return line(
                id,
                role,
                arguments.host() != null ? resolvable(arguments.host()) : ownAddress(arguments.servers()),
                arguments);
    }

    private static String line(long id, String role, String host, JoinArguments arguments) {
        return SERVER + id + "=" + (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + arguments.quorumPort()
                + ":" + arguments.electionPort() + ":" + role;
    }

    /** By which the others see this machine, unless something between them changes it. */
    private static String ownAddress(String servers) throws IOException {
        String first = servers.split("[,/]", -1)[0];
        int colon = first.lastIndexOf(':');
        try (Socket socket = new Socket(
                first.substring(0, colon).replaceAll("[\\[\\]]", ""), Integer.parseInt(first.substring(colon + 1)))) {
            return socket.getLocalAddress().getHostAddress();
        }
    }

    private void vote(Local local, ServerFile file, JoinArguments arguments) throws IOException, InterruptedException {
        long id = file.id();
        String role = arguments.observer() ? "observer" : "participant";
        try (Client client = local.open(/* logIn= */ false)) {
            for (long waitedS = 0; !client.blocking().awaitConnected(TOLD_EVERY); ) {
                waitedS += TOLD_EVERY.toSeconds();
                out.println("Getting the data of the ensemble, " + waitedS + " s so far");
            }
            requireThat(id, client, local.address());
        }
        // The others know who may change the members; the configuration of the new one need not say it.
        try (Client client = ensemble(arguments)) {
            BlockingClient ensemble = client.blocking();
            List<String> members = members(ensemble).lines().toList();
            String line = line(id, role, arguments) + file.clients(null).inLine(sayWhereTlsIs(members));
            List<String> leaving = file.provesItsHost() ? Placeholder.among(members, line) : List.of();
            change(ensemble, Reconfiguration.incremental(List.of(line), leaving));
            out.println("Server " + id + " is a member:");
            out.println(members(ensemble));
        }
    }

    /** Whatever had the port before may still have it. A session has the number of the server that opened it in its first byte. */
    private static void requireThat(long id, Client client, String address) throws IOException {
        long answers = client.session().orElseThrow().id() >>> 56;
        if (answers != (id & 0xff)) {
            throw new IOException("server " + answers + " answers at " + address + ", and not server " + id
                    + ". End it, or choose another clientPort, and try again");
        }
    }

    /** A server that has got another part in the ensemble ends its connections: its clients come back. */
    private static String members(BlockingClient server) throws InterruptedException {
        while (true) {
            try {
                return server.getConfig().text();
            } catch (MayHaveHappenedException lost) {
                server.awaitConnected(REACHED_WITHIN);
            }
        }
    }

    private void leave(Local local, String id) throws IOException, InterruptedException {
        try (Client client = local.open(/* logIn= */ true)) {
            String why = MemberSessions.whyNotServed(client);
            if (why != null) {
                throw new IOException(
                        "the server at " + local.address() + " does not serve: take it out by another one, in zkCli.sh"
                                + " with reconfig -remove " + id + " (" + why + ")");
            }
            change(client.blocking(), Reconfiguration.incremental(List.of(), List.of(id)));
            out.println("Server " + id + " is no member any more");
        }
    }

    /** The server of this machine. */
    private record Local(String address, boolean secure) {

        Client open(boolean logIn) throws IOException, InterruptedException {
            return MemberSessions.openLocal(address, REACHED_WITHIN, secure, logIn);
        }
    }

    private static Client ensemble(JoinArguments arguments) throws IOException, InterruptedException {
        return MemberSessions.open(arguments.servers(), REACHED_WITHIN);
    }

    private static void change(BlockingClient server, Reconfiguration change) throws IOException, InterruptedException {
        String login = System.getenv("ZOO_AUTH");
        if (login != null && !login.isBlank()) {
            List<String> words = new ArrayList<>(Arrays.asList(login.strip().split("\\s+", 2)));
            server.addAuth(words.get(0), words.size() > 1 ? words.get(1) : "");
        }
        long endNanos = System.nanoTime() + CAUGHT_UP_WITHIN.toNanos();
        while (true) {
            try {
                server.reconfig(change);
                return;
            } catch (MayHaveHappenedException lost) {
                server.awaitConnected(REACHED_WITHIN); // Once more does no harm: the members are then what they are.
            } catch (RefusedException.NoAuth e) {
                throw new IOException(
                        "not everybody may change the members. Say who you are in ZOO_AUTH, in the words of addauth, such as"
                                + " ZOO_AUTH='digest super:password', and try again",
                        e);
            } catch (RefusedException e) {
                boolean late = e.is(ErrorCode.NEW_CONFIG_NO_QUORUM) || e.is(ErrorCode.RECONFIG_IN_PROGRESS);
                if (e.is(ErrorCode.RECONFIG_DISABLED)) {
                    throw new IOException("the ensemble does not allow it: set reconfigEnabled=true on all members", e);
                } else if (e.is(ErrorCode.BAD_ARGUMENTS)) {
                    throw new IOException("the ensemble refuses. " + RefusedChange.why(server, change), e);
                } else if (!late || System.nanoTime() - endNanos > 0) {
                    throw new IOException(
                            "the ensemble refuses: " + e.getMessage() + ". The log of its leader says why", e);
                }
                members(server); // At its pace.
            }
        }
    }
}
