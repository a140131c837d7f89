package io.paddock.client.cli.access;

import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Style;
import io.paddock.client.cli.output.View;
import io.paddock.common.AuthId;
import java.util.List;

/** {@code whoami}. */
public final class WhoAmICommand implements Command {

    private static final CommandSpec SPEC = CommandSpec.of("whoami", "", "Shows the identities of this session.")
            .examples("whoami", "whoami --json")
            .anyWords();

    private record Identities(List<AuthId> ids) implements View {

        @Override
        public String text(Style style) {
            StringBuilder text = new StringBuilder("Auth scheme: User\n");
            ids.forEach(
                    id -> text.append(id.scheme()).append(": ").append(id.id()).append('\n'));
            return text.toString();
        }

        @Override
        public Object json() {
            return ids.stream()
                    .map(id -> Fields.of("scheme", id.scheme()).and("user", id.id()))
                    .toList();
        }
    }

    @Override
    public CommandSpec spec() {
        return SPEC;
    }

    @Override
    public void run(Invocation in) throws InterruptedException {
        in.output().show(new Identities(in.blocking().whoAmI()));
    }
}
