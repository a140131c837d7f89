package io.paddock.client.cli.nodes;

import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.output.Style;
import io.paddock.client.cli.output.View;
import java.util.List;

/** {@code getEphemerals}. */
public final class GetEphemeralsCommand implements Command {

    private static final CommandSpec SPEC = CommandSpec.of(
                    "getEphemerals", "path", "Lists the ephemeral znodes of this session with this path prefix.")
            .examples("getEphemerals", "getEphemerals /app")
            .optional(1);

    private record Paths(List<String> paths) implements View {

        @Override
        public String text(Style style) {
            return paths + "\n";
        }

        @Override
        public Object json() {
            return paths;
        }
    }

    @Override
    public CommandSpec spec() {
        return SPEC;
    }

    @Override
    public void run(Invocation in) throws CommandFailure, InterruptedException {
        String prefix = in.count() > 0 ? in.path() : "/";
        in.output()
                .show(new Paths(
                        in.blocking().getEphemerals(prefix).stream().sorted().toList()));
    }
}
