package io.paddock.server.command.history;

import io.paddock.common.Path;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The place from which {@code paddock history} and {@code paddock restore-subtree} read snapshots and logs: a running server, a data
 * directory or a folder of backups.
 */
interface Source {

    /** Returns one page of changes. The parameters and the returned fields are the same as for the AdminServer's {@code history} command. */
    Map<String, Object> page(Map<String, String> parameters) throws IOException;

    /** Writes a subtree as it was before a zxid, in the format of the shell's {@code export}. */
    void export(Path path, long beforeZxid, OutputStream out) throws IOException;

    /** Converts the parameters to the multi-valued form of an HTTP query. */
    static Map<String, List<String>> asRequest(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> List.of(entry.getValue())));
    }
}
