package io.paddock.server.command.member;

import io.paddock.server.command.terminal.Exit;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.ensemble.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paddock member}: groups the commands that change the member list. */
@Command(
        name = "member",
        header = "Add or remove this server, or switch the voters",
        footer = "To move clients or the leadership, see paddock drain, undrain, transfer and shed.",
        subcommands = {MemberCommand.Begin.class, Join.class, Leave.class, Switch.class})
public final class MemberCommand {

    @Command(
            name = "begin",
            header = "Make this standalone server the first member of an ensemble",
            exitCodeOnInvalidInput = 1)
    static final class Begin extends MemberStep {
        @Mixin
        PlaceOptions place;

        @Override
        Exit run(LocalServer server) throws IOException {
            ServerFile file = server.file();
            if (file.isMember()) {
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
}
