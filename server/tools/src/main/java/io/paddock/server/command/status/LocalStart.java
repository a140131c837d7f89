package io.paddock.server.command.status;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.verdict.ServerRow;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.remote.LocalConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects that the local server is still starting. Its client port is closed during that time, so the server reports its progress in a
 * file.
 */
final class LocalStart {

    /** Written by the server's {@code LoadProgress}. */
    private static final String FILE_NAME = "paddock.loading";

    private static final Pattern LINE = Pattern.compile("(\\d{1,18}) (.+)\n");
    private static final int LINE_BYTES_MAX = 1024;

    private LocalStart() {}

    /** Returns the rows, with the local server marked as starting if it is loading its data. */
    static List<ServerRow> addTo(List<ServerRow> rows, Terminal terminal) {
        try {
            LocalConfig config = LocalConfig.read(terminal.environment());
            Server address = config.clientAddress();
            String progress = progress(config.dataDir().resolve(FILE_NAME));
            return rows.stream()
                    .map(row -> progress != null
                                    && !row.isRunning()
                                    && address.toString().equals(row.member().clientAddress())
                            ? row.starting(progress)
                            : row)
                    .toList();
        } catch (IOException | InvalidPathException noLocalStart) {
            return rows;
        }
    }

    /**
     * Returns null unless the process that wrote the file is still running. A killed server leaves the file behind, and a later process may
     * reuse its ID.
     */
    private static String progress(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            Matcher line = LINE.matcher(new String(in.readNBytes(LINE_BYTES_MAX), StandardCharsets.UTF_8));
            Optional<ProcessHandle> process =
                    line.matches() ? ProcessHandle.of(Long.parseLong(line.group(1))) : Optional.empty();
            if (process.isEmpty()) {
                return null;
            }
            Instant started = process.get().info().startInstant().orElse(Instant.MIN);
            return started.isAfter(Files.getLastModifiedTime(file).toInstant()) ? null : line.group(2);
        }
    }
}
