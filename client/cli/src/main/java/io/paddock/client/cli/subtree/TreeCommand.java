package io.paddock.client.cli.subtree;

import io.paddock.client.Children;
import io.paddock.client.RefusedException;
import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.command.UnreadableZnodes;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Output;
import io.paddock.client.cli.output.Progress;
import io.paddock.client.cli.output.Style;
import io.paddock.client.cli.output.View;
import io.paddock.common.Stat;
import java.util.concurrent.CompletableFuture;

/** {@code tree}: a subtree as a drawing, each znode with its size. */
public final class TreeCommand implements Command {

    private static final CommandSpec SPEC = CommandSpec.of("tree", "[-L depth] path", "Draws a subtree, with sizes.")
            .value("L", "Maximum depth below the path")
            .examples("tree /app", "tree -L 2 /")
            .ours()
            .needs(1);

    private record Branch(Step step, Stat stat) implements View {

        @Override
        public String text(Style style) {
            String name = step.name();
            String size = Size.of(stat.dataLength());
            if (stat.ephemeralOwner() != 0) {
                return lines() + style.ephemeral(name) + "  " + style.dim(size + ", ephemeral") + "\n";
            }
            return stat.numChildren() == 0
                    ? lines() + name + "  " + style.dim(size) + "\n"
                    : lines() + style.parent(name) + "  " + style.dim(size + ", " + children()) + "\n";
        }

        private String children() {
            return stat.numChildren() == 1 ? "1 child" : stat.numChildren() + " children";
        }

        private String lines() {
            if (step.parent() == null) {
                return "";
            }
            String[] lines = new String[step.depth()];
            lines[step.depth() - 1] = step.isLast() ? "└── " : "├── ";
            for (Step above = step.parent(); above.parent() != null; above = above.parent()) {
                lines[above.depth() - 1] = above.isLast() ? "    " : "│   ";
            }
            return String.join("", lines);
        }

        @Override
        public Object json() {
            return Fields.of("path", step.path()).and("depth", step.depth()).andStat(stat);
        }
    }

    @Override
    public CommandSpec spec() {
        return SPEC;
    }

    @Override
    public void run(Invocation in) throws CommandFailure, InterruptedException {
        int depthMax = in.number("L", Integer.MAX_VALUE);
        Output output = in.pagedOutput();
        UnreadableZnodes unreadable = new UnreadableZnodes(output);
        Progress progress =
                in.has("L") ? in.progress(() -> CompletableFuture.completedFuture(0L)) : in.progress(in.path());
        Walk.ofChildren(in.client(), depthMax).showing(in.unlessPiped(progress)).run(in.path(), new Walk.Visitor<>() {
            @Override
            public boolean visit(Step step, Children children) {
                output.show(new Branch(step, children.stat()));
                return true;
            }

            @Override
            public void refused(Step step, RefusedException failure) {
                unreadable.report(step.path());
            }

            @Override
            public boolean isDone() {
                return output.isBroken();
            }
        });
        unreadable.failIfAny();
    }
}
