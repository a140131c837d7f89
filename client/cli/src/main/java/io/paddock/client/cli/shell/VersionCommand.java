package io.paddock.client.cli.shell;

import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.command.UsageFailure;
import io.paddock.client.cli.connection.ShellBuild;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Message;

/** {@code version}: in the shape of ZooKeeper's, because scripts take it apart. */
final class VersionCommand implements Command {

    private static final CommandSpec SPEC =
            CommandSpec.of("version", "", "Shows the version of the shell.").examples("version");

    @Override
    public CommandSpec spec() {
        return SPEC;
    }

    @Override
    public void run(Invocation in) throws UsageFailure {
        if (in.count() > 0) {
            throw new UsageFailure(in.spec()); // ZooKeeper's shell takes no other word here.
        }
        ShellBuild build = ShellBuild.read();
        String release = build.release();
        String revision = build.revision();
        String built = build.built();
        in.output()
                .show(new Message(
                        "ZooKeeper CLI version: " + release + "-" + revision + ", built on " + built + "\n",
                        Fields.of("version", release).and("revision", revision).and("built", built)));
    }
}
