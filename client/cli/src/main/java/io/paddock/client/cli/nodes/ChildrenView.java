package io.paddock.client.cli.nodes;

import io.paddock.client.Children;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.StatView;
import io.paddock.client.cli.output.Style;
import io.paddock.client.cli.output.View;
import java.util.ArrayList;
import java.util.List;

/** The names of the children on one line, or with {@code column} one below the other. */
record ChildrenView(String path, Children children, boolean column, boolean withStat) implements View {

    @Override
    public String text(Style style) {
        String text = column ? String.join("\n", sorted()) + (sorted().isEmpty() ? "" : "\n") : sorted() + "\n";
        return withStat ? text + new StatView(path, children.stat()).text(style) : text;
    }

    @Override
    public Object json() {
        return Fields.of("path", path).and("children", sorted()).andStat(withStat ? children.stat() : null);
    }

    private List<String> sorted() {
        List<String> names = new ArrayList<>(children.names());
        names.sort(null);
        return names;
    }
}
