package io.paddock.server.command.member;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.verdict.Outcome;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.ensemble.Peer.ClientAddress;
import io.paddock.server.remote.ClientSettings;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.remote.Status;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;

/**
 * {@code paddock member leave}: removes the local server from its ensemble and stops it. The reconfig request is sent to the client port of
 * the local server.
 */
@Command(name = "leave", header = "Remove this server from its ensemble, and stop it")
final class Leave extends MemberStep {

    @Override
    Exit run(LocalServer server) throws IOException, InterruptedException {
        ServerFile file = server.file();
        if (!LocalConfig.read(server.config).values().isMember() || file.id() == null) {
            throw new IOException(
                    server.config
                            + " lists no members, or myid is missing or unreadable. Check --config, and run the command as the server's user");
        }
        long id = file.id();
        Peer self = file.withClients(
                Objects.requireNonNullElse(file.ownLine(), new Peer(id, List.of(), false, null)), null);
        boolean isUnified =
                Boolean.parseBoolean(file.setting("client.portUnification", server.variable("PADDOCK_SERVER_FLAGS")));
        boolean tls =
                self.client() == null || (server.settings.wantsTls() && (self.secureClient() != null || isUnified));
        // The server's certificate may not include localhost.
        ClientSettings settings = server.settings.forPort(tls).with("zookeeper.ssl.hostnameVerification", false);
        ClientAddress port = tls && self.secureClient() != null ? self.secureClient() : self.client();
        Server address =
                new Server(new Peer.Address(port.host(), 0, 0).isWildcard() ? "localhost" : port.host(), port.port());
        if (settings.withholdsPassword(address.host())) {
            throw new IOException(
                    "the client settings say TLS, but this server has no TLS port. To send the password in plaintext, set zookeeper.client.secure=false");
        }
        try (MemberSession session = MemberSession.open(address.toString(), settings, server.terminal)) {
            String failure = session.connectionFailure();
            if (failure != null) {
                Status status = settings.probe().statusOf(address);
                if (status.outcome() == Outcome.CLOSED) {
                    throw new IOException(
                            status.problem() + " " + status.outcome().remedy());
                }
                boolean isRejected =
                        session.client().isEnded() || status.outcome().isAboutTls();
                throw new IOException(
                        isRejected
                                ? "cannot connect to " + address + ": " + failure + ". Set the "
                                        + (session.client().isEnded()
                                                ? "super user's JAAS file"
                                                : "zookeeper.ssl.* properties")
                                        + " in CLIENT_JVMFLAGS"
                                : "the server at " + address
                                        + " is not serving requests. Remove it through another server, in zkCli.sh"
                                        + " with reconfig -remove " + id + " (" + failure + ")"
                                        + (status.isServing()
                                                ? ". If it is drained, you can run undrain first instead"
                                                : ""));
            }
            new MemberCredentials(settings.auth()).authenticate(session);
            session.change(List.of(), List.of(id));
        }
        server.print("Server " + id + " is no member any more");
        if (server.process().isPresent() || !server.responds()) {
            return server.run("stop");
        }
        server.print("The server is still running, and zkServer.sh did not start it: stop it as it was started");
        return Exit.OK;
    }
}
