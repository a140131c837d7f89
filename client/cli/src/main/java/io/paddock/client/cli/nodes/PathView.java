package io.paddock.client.cli.nodes;

import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Style;
import io.paddock.client.cli.output.View;

/** A path on a line of its own. */
record PathView(String path) implements View {

    @Override
    public String text(Style style) {
        return path + "\n";
    }

    @Override
    public Object json() {
        return Fields.of("path", path);
    }
}
