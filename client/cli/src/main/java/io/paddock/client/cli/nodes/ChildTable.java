package io.paddock.client.cli.nodes;

import io.paddock.client.Children;
import io.paddock.client.NodeData;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Message;
import io.paddock.client.cli.output.Output;
import io.paddock.client.cli.output.Progress;
import io.paddock.client.cli.output.Style;
import io.paddock.client.cli.output.View;
import io.paddock.client.cli.subtree.ChildStats;
import io.paddock.client.cli.subtree.Siblings;
import io.paddock.client.compound.RequestWindow;
import io.paddock.common.Stat;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * {@code ls -l}: the children of a znode in a table, with data, children, version, time of the last change, name. Rows are shown as
 * they come, some read ahead; only as JSON, which is one value, they are kept. Children that are gone by then have no row.
 */
final class ChildTable {

    private static final int AHEAD = 256;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
    private static final String FORMAT = "%9s %9s %8s  %-19s  %s\n";

    private ChildTable() {}

    private record Row(String name, Stat stat) implements View {

        @Override
        public String text(Style style) {
            String shown = name;
            if (stat.ephemeralOwner() != 0) {
                shown = style.ephemeral(name + " (ephemeral)");
            } else if (stat.numChildren() > 0) {
                shown = style.parent(name);
            }
            String time = TIME.format(Instant.ofEpochMilli(stat.mtime()).atZone(ZoneId.systemDefault()));
            return String.format(FORMAT, stat.dataLength(), stat.numChildren(), stat.version(), time, shown);
        }

        @Override
        public Object json() {
            return Fields.of("name", name).andStat(stat);
        }
    }

    static void show(Invocation in, String path, Children children) throws InterruptedException {
        Output output = in.pagedOutput();
        List<Row> kept = new ArrayList<>();
        if (!output.isJson()) {
            String head = String.format(FORMAT, "bytes", "children", "version", "changed", "name");
            output.text(output.style().dim(head));
        }
        Map<String, NodeData> known =
                ChildStats.read(in.client(), path, children.names().size(), false);
        RequestWindow window = new RequestWindow(in.client());
        Siblings<Optional<Stat>> rows = Siblings.of(path, children.names(), child -> {
            NodeData node = known.get(child.substring(child.lastIndexOf('/') + 1));
            return node == null ? window.stat(child) : CompletableFuture.completedFuture(Optional.of(node.stat()));
        });
        Progress progress = in.unlessPiped(in.progress(
                () -> CompletableFuture.completedFuture((long) children.names().size())));
        while (rows.hasNext() && !output.isBroken()) {
            progress.advance(1);
            rows.readAhead(AHEAD);
            String name = rows.peek().name();
            Optional<Stat> stat = in.blocking().await(rows.take());
            if (stat.isPresent() && output.isJson()) {
                kept.add(new Row(name, stat.get()));
            } else {
                stat.ifPresent(there -> output.show(new Row(name, there)));
            }
        }
        if (output.isJson()) {
            output.show(new Message(
                    "",
                    Fields.of("path", path)
                            .and("children", kept.stream().map(Row::json).toList())));
        }
    }
}
