package io.paddock.client.cli.ensemble;

import io.paddock.client.Client;
import io.paddock.client.NodeData;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.StatView;
import io.paddock.client.cli.output.Style;
import io.paddock.client.cli.output.View;
import java.util.List;

/**
 * The configuration of the ensemble, a line per server and one with its version.
 *
 * @param heading a line before the text; empty for none
 * @param clientView only the version and where clients connect
 */
record ConfigView(NodeData config, String heading, boolean clientView, boolean withStat) implements View {

    @Override
    public String text(Style style) {
        String text =
                heading + (clientView ? version() + " " + String.join(",", clientAddresses()) : config.text()) + "\n";
        return withStat ? text + new StatView(null, config.stat()).text(style) : text;
    }

    @Override
    public Object json() {
        // A stat has its own field "version".
        return Fields.of("path", Client.CONFIG_PATH)
                .and(withStat ? "configVersion" : "version", version())
                .and("servers", servers())
                .andStat(withStat ? config.stat() : null);
    }

    private List<String> servers() {
        return config.text().lines().filter(line -> line.startsWith("server.")).toList();
    }

    private String version() {
        return config.text()
                .lines()
                .filter(line -> line.startsWith("version="))
                .map(line -> line.substring("version=".length()))
                .findFirst()
                .orElse("");
    }

    /** Behind the first semicolon. Behind a second one is the port for TLS, which counts for a server that has no other. */
    private List<String> clientAddresses() {
        return servers().stream()
                .map(line -> line.split(";"))
                .filter(parts -> parts.length > 1)
                .map(parts -> parts[1].isEmpty() ? parts[2] : parts[1])
                .toList();
    }
}
