package io.paddock.client.cli.shell;

import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.line.LineHistory;
import io.paddock.client.cli.line.PasswordDetector;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Message;

/** {@code history}. */
final class HistoryCommand implements Command {

    private static final CommandSpec SPEC = CommandSpec.of("history", "", "Shows the last 11 commands.")
            .examples("history")
            .withoutSession();

    private final Shell shell;
    private final PasswordDetector detector;

    HistoryCommand(Shell shell) {
        this.shell = shell;
        this.detector = new PasswordDetector(name -> shell.commands().find(name) != null);
    }

    @Override
    public CommandSpec spec() {
        return SPEC;
    }

    @Override
    public void run(Invocation in) {
        for (LineHistory.Entry entry : shell.history().shown()) {
            String line = shell.isInteractive() ? withoutPassword(entry.line()) : entry.line();
            in.output()
                    .show(new Message(
                            entry.number() + " - " + line + "\n",
                            Fields.of("number", entry.number()).and("line", line)));
        }
    }

    /** Keeps the name of a command, so that the user can find the number for {@code redo}. */
    private String withoutPassword(String line) {
        if (!detector.mayHoldPassword(line)) {
            return line;
        }
        String name = line.strip().split("\\s", 2)[0];
        return (detector.isCommand().test(name) ? name + " " : "") + "(hidden: may hold a password)";
    }
}
