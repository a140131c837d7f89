package io.paddock.server.command.history;

import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.server.json.JsonText;
import io.paddock.server.remote.AdminClient;
import io.paddock.server.remote.Messages;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the transaction history from a running server, which searches its own snapshots and logs. */
record ServerSource(AdminClient admin) implements Source {

    @Override
    public Map<String, Object> page(Map<String, String> parameters) throws IOException {
        Map<String, Object> page = new LinkedHashMap<>();
        try {
            admin.stream("history", parameters, fields -> {
                page.putAll(withoutError(fields));
                return false;
            });
        } catch (AdminClient.NoRoute e) {
            throw withDirAdvice(e);
        }
        if (!(page.get("changes") instanceof List)) {
            throw new IOException(admin.url() + " is not an AdminServer: its response has no changes.");
        }
        return page;
    }

    @Override
    public void export(Path path, long beforeZxid, OutputStream out) throws IOException {
        try {
            admin.stream("history_export", Map.of("path", path.toString(), "before", Zxid.toHex(beforeZxid)), line -> {
                out.write((JsonText.compact(withoutError(line)) + "\n").getBytes(StandardCharsets.UTF_8));
                return true;
            });
        } catch (AdminClient.NoRoute e) {
            throw withDirAdvice(e);
        }
    }

    /** Adds the advice to use {@code --dir}, which needs neither a running server nor credentials. */
    static IOException withDirAdvice(IOException cause) {
        return new IOException(
                Messages.join(List.of(
                        String.valueOf(cause.getMessage()),
                        "Or read the server's files on its host, with --dir DATADIR.")),
                cause);
    }

    /** Throws if the response has an error field. With HTTP status 200, that happens only if the server lacks the command. */
    private Map<String, Object> withoutError(Map<String, Object> fields) throws IOException {
        if (fields.get("error") != null) {
            throw new IOException(admin.url() + " responded: " + fields.get("error")
                    + ". The server may run ZooKeeper. Read its files with --dir.");
        }
        return fields;
    }
}
