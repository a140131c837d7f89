package io.paddock.server.command.member;

import io.paddock.client.BlockingClient;
import io.paddock.client.ClientException;
import io.paddock.client.ConnectString;
import io.paddock.common.AuthId;
import io.paddock.server.admin.SecretStatus;
import io.paddock.server.admin.policy.PolicyStatus;
import io.paddock.server.admin.status.ServerStatus;
import io.paddock.server.admin.verdict.SecretComparison;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.remote.ClientSettings;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.storage.files.ChangeFailure;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code paddock member join}: adds this server to a running ensemble. It writes the server's files, and starts the server as an observer
 * that is not yet in the member list. Once the server has synchronized with the leader, a reconfiguration makes it a member. Owned by the
 * main thread, which also rolls back the join after a failure or a signal. A shutdown hook keeps the JVM alive until the rollback is done.
 *
 * <p>With TLS or SASL, members send data only to hosts in their member list. The join therefore first adds a <em>placeholder</em> to that
 * list: an entry for an observer on the new host, which never runs. The placeholder has a different ID than the new server. If the new
 * server itself were listed as an observer, it would not acknowledge proposals, and so could not become the second voter of an ensemble.
 */
@Command(name = "join", header = "Start this server, and add it to an ensemble", exitCodeOnInvalidInput = 1)
final class Join extends MemberStep {

    /** Placeholder IDs count down from here, to avoid the IDs of other servers that join at the same time. */
    private static final long FIRST_PLACEHOLDER = 254;

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    @Parameters(paramLabel = "ADDRESSES", arity = "0..1", description = "Client ports of the ensemble.")
    String servers;

    @Option(
            names = {"-s", "--server"},
            paramLabel = "ADDRESSES",
            description = "The same, as an option.")
    String serverOption;

    @Mixin
    PlaceOptions place;

    @Option(names = "--observer", description = "Join without a vote.")
    boolean observer;

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "Roll back after this time; default: 600.")
    long timeoutS = 600;

    private LocalServer server;
    private ServerFile file;
    private MemberCredentials credentials;
    private Peer self;
    private Peer removed;
    private boolean foundRunning;
    private boolean started;

    /**
     * Undoes the join; null while the server may be a voter. Stopping a voter can cost the ensemble its quorum, and deleting its data can
     * lose acknowledged writes.
     */
    private JoinRollback rollback;

    @Override
    Exit run(LocalServer local) throws IOException {
        place.ports();
        if (timeoutS <= 0) {
            throw new UsageError("--timeout is " + timeoutS + "; it must be at least 1 second");
        } else if ((servers == null) == (serverOption == null)) {
            throw new UsageError(
                    servers == null
                            ? "the client address of the ensemble is missing, such as zk1:2181"
                            : "unexpected argument \"" + serverOption + "\"");
        }
        servers = Objects.requireNonNullElse(servers, serverOption).split("/", -1)[0];
        server = local;
        file = server.file();
        credentials = new MemberCredentials(server.settings.auth());
        Abort abort = new Abort();
        abort.after(
                timeoutS,
                "the join did not finish within " + timeoutS + " s. Check the log of the new server, and that it and"
                        + " the members can reach each other's quorum and election ports. A large database may need a higher --timeout");
        CompletableFuture<Void> finished = new CompletableFuture<>();
        Runnable onSignal = () -> {
            abort.now("the join was interrupted");
            finished.join();
        };
        Runtime.getRuntime().addShutdownHook(new Thread(onSignal, "paddock-join-signal"));
        Exit exit = Exit.FAILED;
        try {
            exit = join(abort);
        } catch (ClientException | IOException | InterruptedException e) {
            report(e, abort);
        } finally {
            abort.end();
            try {
                if (exit != Exit.OK) {
                    cleanUp();
                }
            } finally {
                finished.complete(null);
            }
        }
        return exit;
    }

    private void report(Exception failure, Abort abort) {
        String message = failure instanceof FileSystemException
                ? failure + ". Check the path, and run the command as the server's user"
                : failure.getMessage();
        server.terminal.error(Objects.requireNonNullElse(abort.end(), String.valueOf(message)));
    }

    private Exit join(Abort abort) throws IOException, InterruptedException {
        boolean hasProcess = server.process().isPresent();
        try (MemberSession session = open()) {
            prepare(session);
        }
        foundRunning = hasProcess || server.responds();
        started = !foundRunning;
        if (started) {
            if (server.run("start") != Exit.OK) {
                return Exit.FAILED;
            } else if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            abort.on(server.exit(), "the new server exited during the join. Its log says why");
        }
        awaitData();
        // Reconfigure through an existing member: the new server's configuration may not define the super user.
        try (MemberSession session = open()) {
            addMember(session);
        }
        abort.end();
        server.recordConfiguration();
        return Exit.OK;
    }

    private MemberSession open() throws IOException, InterruptedException {
        return MemberSession.open(servers, server.settings, server.terminal);
    }

    /** Writes the server's files, but only after all checks have shown that the server may join. */
    private void prepare(MemberSession session) throws IOException, InterruptedException {
        String failure = session.connectionFailure();
        if (failure != null) {
            throw new IOException("cannot connect to " + servers + ": " + failure);
        }
        List<AuthId> before = session.retrying(BlockingClient::whoAmI);
        credentials.authenticate(session);
        Map<String, String> superUser = credentials.superUserSetting(
                before,
                session.retrying(BlockingClient::whoAmI),
                key -> file.setting(key, server.variable("PADDOCK_SERVER_FLAGS")));
        // A follower may not have applied the latest change yet.
        session.retrying(ensemble -> ensemble.await(session.client().sync("/")));
        Ensemble members = session.members();
        if (members == null) {
            throw new IOException("the server at " + servers + " is standalone, not a member of an ensemble."
                    + " Run \"paddock member begin\" on its machine to make it the first member");
        }
        MemberCredentials.requireReconfigPermission(session);
        requirePolicyIfEnforced();
        requireSessionSecretIfUsed();
        Path data = file.existingDataDirectory();
        if (data != null && !file.knows(members)) {
            throw new IOException(
                    data + " already holds data, and this server's configuration does not name this ensemble."
                            + " A join would replace that data: move it away first");
        }
        long id = place.id != null ? place.id : Objects.requireNonNullElse(file.id(), nextId(members));
        Peer former = members.peer(id);
        self = file.withClients(
                new Peer(id, place.addresses(ConnectString.parse(servers).servers()), false, null), former);
        boolean isListed = MemberLines.hasSameAddress(former, self);
        file.check(id);
        if (former != null) {
            move(former, entryFor(id, false, members), session);
        }
        List<Long> leftoverPlaceholders = placeholders(members);
        List<Peer> others = members.peers().stream()
                .filter(peer -> peer.sid() != id && !leftoverPlaceholders.contains(peer.sid()))
                .toList();
        rollback = isListed ? null : new JoinRollback(file);
        // If this server replaces a lost server, the members send it the election messages that they had queued. Those
        // messages carry an old configuration. Write the current version minus 1. It is high enough for the server to
        // ignore those messages, and low enough for the server to adopt the current configuration.
        file.write(self, others, session.members().version() - 1, superUser);
        for (String key : superUser.keySet()) {
            server.print("Added " + key + " to the configuration, for the user of this join");
        }
        if (file.authenticatesToMembers() && !isListed && leftoverPlaceholders.isEmpty()) {
            session.change(List.of(entryFor(freePlaceholder(members, id), false, members)), List.of());
        }
        server.print("Server " + id + " joins " + others.stream().map(Peer::sid).toList());
    }

    /**
     * Throws if the ensemble enforces an access policy and this server has none. Each server checks only its own clients, so one server
     * without a policy would expose the whole tree.
     */
    private void requirePolicyIfEnforced() throws IOException {
        if (file.setting(Keys.ACCESS_POLICY.name(), server.variable("PADDOCK_SERVER_FLAGS")) != null) {
            return;
        }
        for (ConnectString.Server member : ConnectString.parse(servers).servers()) {
            PolicyStatus policy = PolicyStatus.parse(server.settings.probe().askIfAllowed(member, "peer"));
            if (policy != null && policy.enforced()) {
                throw new IOException(member + " enforces an access policy, which clients of this server would bypass."
                        + " Copy the policy file, and set accessPolicyFile in " + server.config);
            }
        }
    }

    /**
     * Throws if the ensemble derives session passwords from a {@code sessionSecretFile} and this server has none. Without the secret, this
     * server would reject the passwords that were derived from the secret, and accept passwords that anyone can compute.
     */
    private void requireSessionSecretIfUsed() throws IOException {
        if (file.setting(Keys.SESSION_SECRET.name(), server.variable("PADDOCK_SERVER_FLAGS")) != null) {
            return;
        }
        for (ConnectString.Server member : ConnectString.parse(servers).servers()) {
            if (SecretComparison.requiresSecret(
                    SecretStatus.parse(server.settings.probe().askIfAllowed(member, "peer")))) {
                throw new IOException(
                        member + " uses a session secret, without which this server cannot check session passwords."
                                + " Copy the secret file, and set sessionSecretFile in " + server.config);
            }
        }
    }

    /**
     * Updates or removes an existing entry for this ID. An entry with another address is removed first, because the new server would
     * otherwise adopt that address from the other members and listen on it.
     */
    private void move(Peer former, Peer wanted, MemberSession session) throws IOException, InterruptedException {
        if (MemberLines.hasSameAddress(former, wanted)) {
            Peer corrected = MemberLines.corrected(former, wanted);
            if (corrected != null) {
                session.change(List.of(corrected), List.of());
            }
        } else if (MemberLines.isAlive(former)) {
            throw new IOException("server " + former.sid() + " is at " + MemberLines.address(former)
                    + " and is still running. Stop it there first, or choose another ID with --id");
        } else {
            session.change(List.of(), List.of(former.sid()));
            removed = former;
            server.print("Server " + former.sid() + " was at " + MemberLines.address(former));
        }
    }

    private void awaitData() throws IOException, InterruptedException {
        LocalConfig config = LocalConfig.read(server.config);
        String address = config.clientAddress().toString();
        // This session sends no requests, so skip host name verification and SASL. Neither the certificate nor Kerberos
        // then needs to cover the local address.
        ClientSettings settings = server.settings
                .forPort(config.values().isSecure())
                .with("zookeeper.ssl.hostnameVerification", false)
                .with("zookeeper.sasl.client", false);
        try (MemberSession session = MemberSession.open(address, settings, server.terminal)) {
            for (long waitedS = 0; !session.client().blocking().awaitConnected(PROGRESS_INTERVAL); ) {
                waitedS += PROGRESS_INTERVAL.toSeconds();
                server.print("Synchronizing with the leader, " + waitedS + " s so far");
            }
            // Another server may still own the port. A session ID begins with the lowest byte of its server's ID.
            long respondingId = session.client().session().orElseThrow().id() >>> 56;
            if (respondingId != (self.sid() & 0xff)) {
                throw new IOException("server " + respondingId + " answers at " + address + ", and not server "
                        + self.sid() + ". Stop it, or choose another clientPort, and try again");
            }
        }
    }

    private void addMember(MemberSession session) throws IOException, InterruptedException {
        credentials.authenticate(session);
        Ensemble members = session.members();
        JoinRollback suspended = rollback;
        rollback = null;
        try {
            session.change(List.of(entryFor(self.sid(), !observer, members)), placeholders(members));
        } catch (MemberSession.NotChanged e) {
            rollback = suspended;
            throw e;
        }
        server.print("Server " + self.sid() + " is a member:");
        server.print(session.configuration());
    }

    private void cleanUp() {
        if (foundRunning) {
            server.terminal.note(
                    "A server was already running on the client port, so the join has stopped nothing and has kept the new files."
                            + " Fix the error and run the join again.");
        } else if (rollback != null) {
            Abort abort = new Abort();
            try {
                if (!started || server.stopDespiteSignals() == Exit.OK) {
                    rollBack(abort);
                } else {
                    server.terminal.note(
                            "The server is not a member, but it did not stop and keeps the new files. Stop it, and run the join again.");
                }
            } catch (ClientException | IOException | InterruptedException e) {
                report(e, abort);
            } finally {
                abort.end();
            }
        } else if (started) {
            server.terminal.note(
                    "The server was not stopped and keeps its files, because the ensemble may count it as a member."
                            + " Check with \"zkCli.sh config\", then run the join again.");
        }
    }

    private void rollBack(Abort abort) throws IOException, InterruptedException {
        try {
            rollback.restore();
        } catch (IOException e) {
            throw new ChangeFailure(
                    "restore the server's files",
                    e,
                    "The server is stopped and is not a member, but may have the new configuration. Correct the cause, and run the join again.");
        }
        server.print("Restored the server's files to their state before the join");
        if (removed != null) {
            server.print(
                    "Server " + removed.sid() + " at " + MemberLines.address(removed)
                            + " stays removed from the ensemble, which now has one member fewer. Run the join again to replace it");
        }
        if (file.authenticatesToMembers()) {
            abort.after(
                    MemberSession.CONNECT_TIMEOUT.toSeconds(),
                    "cannot reach the ensemble. If its configuration has an observer with this server's address, remove that with"
                            + " reconfig -remove in zkCli.sh");
            try (MemberSession session = open()) {
                credentials.authenticate(session);
                List<Long> placeholders = placeholders(session.members());
                if (!placeholders.isEmpty()) {
                    session.change(List.of(), placeholders);
                }
            }
        }
    }

    /** Returns this server's entry for the member list, with the given ID and role. */
    private Peer entryFor(long id, boolean voter, Ensemble members) {
        Peer peer = new Peer(id, self.addresses(), voter, self.client(), self.secureClient());
        return MemberLines.published(peer, members.peers());
    }

    private List<Long> placeholders(Ensemble members) {
        return members.peers().stream()
                .filter(peer -> file.authenticatesToMembers() && !peer.voter() && peer.sid() != self.sid())
                .filter(peer -> MemberLines.hasSameAddress(peer, self))
                .map(Peer::sid)
                .toList();
    }

    private static long freePlaceholder(Ensemble members, long ownId) {
        long id = FIRST_PLACEHOLDER;
        while (id == ownId || members.peer(id) != null) {
            id--;
        }
        return id;
    }

    /** Returns the first free ID above those of all members except placeholders. */
    private static long nextId(Ensemble members) {
        long free = freePlaceholder(members, ServerStatus.UNKNOWN);
        long id = members.peers().stream()
                .filter(peer -> peer.voter() || peer.sid() < free || peer.sid() > FIRST_PLACEHOLDER)
                .mapToLong(Peer::sid)
                .max()
                .orElseThrow();
        while (members.peer(id) != null) {
            id++;
        }
        return id;
    }
}
