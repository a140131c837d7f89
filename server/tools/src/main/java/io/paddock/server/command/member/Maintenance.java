package io.paddock.server.command.member;

import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.remote.AdminClient;
import io.paddock.server.remote.ClientSettings;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.remote.Members;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The AdminServer commands that transfer leadership, or move a server's clients to other servers. */
enum Maintenance {
    TRANSFER("transfer_leadership", "server_id"),
    DRAIN("drain", null),
    UNDRAIN("undrain", null),
    SHED("shed_connections", "percentage");

    private final String command;
    private final String parameter;

    Maintenance(String command, String parameter) {
        this.command = command;
        this.parameter = parameter;
    }

    /** Sends the command and prints the result. {@code number} may be null. */
    void run(AdminClient admin, Object number, boolean json, Terminal terminal) throws IOException {
        Map<String, Object> response =
                admin.post(command, number == null ? Map.of() : Map.of(parameter, number.toString()));
        if (response.get("warning") != null) {
            terminal.warn(response.get("warning").toString());
        }
        if (json) {
            terminal.json(response);
            return;
        }
        terminal.println(
                switch (this) {
                    case TRANSFER -> "Server " + response.get("leader_id") + " is the leader";
                    case DRAIN ->
                        "The server is drained. Client connections closed: " + response.get("connections_closed");
                    case UNDRAIN -> "The server accepts client sessions";
                    case SHED -> "Client connections closed: " + response.get("connections_shed");
                });
    }

    /** Locates the local AdminServer from the configuration and the JVM flags. This needs no client port. */
    static AdminClient localAdmin(LocalConfig config, ClientSettings settings, Terminal terminal)
            throws IOException, InterruptedException {
        String flags = terminal.environment().getOrDefault("PADDOCK_SERVER_FLAGS", "");
        Function<Key, String> setting = key -> !config.values().value(key).isEmpty()
                ? config.values().value(key)
                : Pattern.compile("-Dzookeeper\\." + Pattern.quote(key.name()) + "=(\\S*)")
                        .matcher(flags)
                        .results()
                        .map(flag -> flag.group(1))
                        .reduce(key.fallback(), (earlier, later) -> later);
        if (setting.apply(Keys.ADMIN_ENABLED).equals("false")) {
            return Members.localAdmin(config, null, settings);
        }
        String host = setting.apply(Keys.ADMIN_ADDRESS);
        if (host.matches("0\\.0\\.0\\.0|\\[?::]?")) {
            host = "127.0.0.1";
        } else if (host.contains(":") && !host.startsWith("[")) {
            host = "[" + host + "]";
        }
        String path = setting.apply(Keys.ADMIN_URL);
        String url = (Boolean.parseBoolean(setting.apply(Keys.ADMIN_FORCE_HTTPS)) ? "https://" : "http://") + host + ":"
                + setting.apply(Keys.ADMIN_PORT)
                + (path.startsWith("/") ? path.replaceFirst("/+$", "") : Keys.ADMIN_URL.fallback());
        try {
            return Members.localAdmin(config, URI.create(url), settings);
        } catch (IllegalArgumentException e) {
            throw new IOException("the admin.* keys of " + config.file() + " give the invalid URL " + url, e);
        }
    }
}
