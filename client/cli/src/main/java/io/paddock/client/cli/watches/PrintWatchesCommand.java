package io.paddock.client.cli.watches;

import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.connection.EventPrinter;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Message;

/** {@code printwatches}. */
public final class PrintWatchesCommand implements Command {

    private static final CommandSpec SPEC = CommandSpec.of(
                    "printwatches", "on|off", "Shows or sets whether watch events are printed.")
            .examples("printwatches", "printwatches off")
            .withoutSession()
            .optional(1);

    @Override
    public CommandSpec spec() {
        return SPEC;
    }

    @Override
    public void run(Invocation in) {
        EventPrinter events = in.connection().events();
        if (in.count() == 0) {
            in.output()
                    .show(new Message(
                            "printwatches is " + (events.isEnabled() ? "on" : "off") + "\n",
                            Fields.of("printwatches", events.isEnabled())));
        } else {
            events.setEnabled(in.word(0).equals("on"));
        }
    }
}
