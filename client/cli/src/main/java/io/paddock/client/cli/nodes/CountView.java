package io.paddock.client.cli.nodes;

import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Style;
import io.paddock.client.cli.output.View;

/** How many znodes are below a path. */
record CountView(String path, int count) implements View {

    @Override
    public String text(Style style) {
        return count + "\n";
    }

    @Override
    public Object json() {
        return Fields.of("path", path).and("count", count);
    }
}
