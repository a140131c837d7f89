package io.paddock.server.command.member;

import io.paddock.client.ClientException;
import io.paddock.server.command.servers.ClientOptions;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Subcommand;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.command.terminal.UsageError;
import java.io.IOException;
import picocli.CommandLine.Mixin;

/** A subcommand of {@code paddock member}. */
abstract class MemberStep implements Subcommand {

    @Mixin
    ClientOptions client;

    abstract Exit run(LocalServer server) throws IOException, InterruptedException;

    @Override
    public Exit run(Terminal terminal) throws IOException, InterruptedException {
        try {
            return run(new LocalServer(terminal, client.read(terminal)));
        } catch (ClientException e) {
            throw new IOException(e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new UsageError(e.getMessage());
        }
    }
}
