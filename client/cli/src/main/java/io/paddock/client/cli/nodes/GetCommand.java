package io.paddock.client.cli.nodes;

import io.paddock.client.NodeData;
import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.connection.WatchKind;
import io.paddock.client.cli.output.StatView;
import java.util.List;

/** {@code get}. */
public final class GetCommand implements Command {

    private static final CommandSpec SPEC = CommandSpec.of(
                    "get", "[-s] [-w] [-b] [-x] path", "Shows the data of a znode.")
            .flag("s", "Print znode stats additionally")
            .flag("w", "Watch for changes on the znode")
            .flag("b", "Output data in base64 format")
            .flag("x", "Output data in hexdump format")
            .longOption(ValueFile.OPTION, "file", "Write the exact bytes to this file; - is standard output")
            .longOption("overwrite", null, "With --file, replace an existing file")
            .examples("get /app", "get -s -w /app", "get --output json /app", "get /app --file app.yaml")
            .needs(1)
            .optional(1);

    @Override
    public CommandSpec spec() {
        return SPEC;
    }

    @Override
    public void run(Invocation in) throws CommandFailure, InterruptedException {
        String path = in.path();
        if (in.has(ValueFile.OPTION) && (in.has("b") || in.has("x"))) {
            throw new CommandFailure("--file writes the exact bytes, so it cannot be combined with -b or -x.");
        }
        boolean watched = OldWatchWord.isWatched(in, "'get path [watch]'", "'get [-s] [-w] path'");
        NodeData node = watched
                ? in.blocking().getData(path, in.connection().watches().watcher(WatchKind.DATA))
                : in.blocking().getData(path);
        if (!in.has(ValueFile.OPTION)) {
            in.pagedOutput().show(new DataView(path, node, form(in), in.has("s")));
            return;
        }
        ValueFile.write(in, node.data() == null ? new byte[0] : node.data());
        if (in.has("s")) {
            in.output().show(new StatView(path, node.stat()));
        }
    }

    /** Whether these arguments are a {@code get --file}. The file may be standard output, which must then carry nothing else. */
    public static boolean writesFile(List<String> arguments) {
        String option = "--" + ValueFile.OPTION;
        return !arguments.isEmpty()
                && arguments.get(0).equals(SPEC.name())
                && arguments.stream().anyMatch(argument -> argument.startsWith(option));
    }

    private static DataForm form(Invocation in) {
        if (in.has("x")) {
            return DataForm.HEX;
        }
        if (in.has("b")) {
            return DataForm.BASE64;
        }
        return in.isInteractive() ? DataForm.TERMINAL : DataForm.TEXT;
    }
}
