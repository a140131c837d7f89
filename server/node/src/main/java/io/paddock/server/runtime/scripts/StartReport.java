package io.paddock.server.runtime.scripts;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the file that notifies {@code zkServer.sh start} that the server has started. The first line of the report is the client port. The
 * second line is the URL of the web console, and is empty if the server has none.
 */
public final class StartReport {

    private static final Logger LOG = LoggerFactory.getLogger(StartReport.class);

    /** The AdminServer binds its port in the background. A slow DNS lookup there must not hold up the script. */
    private static final long CONSOLE_WAIT_MS = 5_000;

    private StartReport() {}

    /**
     * Writes the report into an existing file. The script removes the file when it stops waiting.
     *
     * @param clientAddress null if the server has no plaintext client port
     */
    public static void write(Path file, InetSocketAddress clientAddress, CompletableFuture<String> consoleUrl) {
        String port = clientAddress == null ? "no client port" : Integer.toString(clientAddress.getPort());
        String console = consoleUrl
                .exceptionally(cannotListen -> "")
                .completeOnTimeout("", CONSOLE_WAIT_MS, TimeUnit.MILLISECONDS)
                .join();
        try {
            Files.writeString(file, port + "\n" + console + "\n", StandardOpenOption.WRITE);
        } catch (IOException e) {
            LOG.debug("Cannot write the start report; the script may have exited: {}", e.toString());
        }
    }
}
