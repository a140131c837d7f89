package io.paddock.client.cli.nodes;

import io.paddock.client.NodeData;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.StatView;
import io.paddock.client.cli.output.Style;
import io.paddock.client.cli.output.View;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** The data of a znode, with its stat if wanted. In JSON it is text where it can be, base64 else, and both are named. */
record DataView(String path, NodeData node, DataForm form, boolean withStat) implements View {

    private static final byte[] NULL = "null".getBytes(StandardCharsets.UTF_8);

    @Override
    public String text(Style style) {
        String data = form.of(node.data() == null ? NULL : node.data()) + "\n";
        return withStat ? data + new StatView(path, node.stat()).text(style) : data;
    }

    @Override
    public Object json() {
        byte[] data = node.data();
        String text = data == null || form == DataForm.BASE64 ? null : DataForm.harmlessText(data);
        Fields fields = Fields.of("path", path);
        if (data == null) {
            fields.and("data", null);
        } else if (text != null) {
            fields.and("data", text).and("encoding", "utf-8");
        } else {
            fields.and("data", Base64.getEncoder().encodeToString(data)).and("encoding", "base64");
        }
        return fields.andStat(node.stat());
    }
}
