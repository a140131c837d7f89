package io.paddock.server.peerport.transport;

import io.paddock.server.metrics.LogLimiter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the connections that a port closes because they sent invalid input, failed to authenticate, or did not identify themselves in time.
 * Each remote address has its own {@link LogLimiter}, so that a port scanner cannot hide a misconfigured server. Owned by the event loop.
 */
public final class RejectedConnectionLog {

    private static final Logger LOG = LoggerFactory.getLogger(RejectedConnectionLog.class);
    private static final int ADDRESSES_MAX = 256;
    private static final int CAUSES_PER_ADDRESS_MAX = 8;
    private static final String SUFFIX = " (and %s earlier connections from this address for the same reason)";

    private final String port;
    private final LongSupplier nanoTime;

    /** The limiter of each remote address, oldest first. */
    private final Map<InetAddress, LogLimiter> byAddress = new LinkedHashMap<>();

    /** @param port the port's name for the log */
    public RejectedConnectionLog(String port) {
        this(port, System::nanoTime);
    }

    public RejectedConnectionLog(String port, LongSupplier nanoTime) {
        this.port = port;
        this.nanoTime = nanoTime;
    }

    public void closing(InetSocketAddress remote, String reason) {
        warn(remote, reason, "Closing the connection of " + remote + " to the " + port + " port: " + reason);
    }

    /** Logs the line. Lines with the same cause count as repetitions, so the cause must not contain the remote port. */
    public void warn(InetSocketAddress remote, String cause, String line) {
        byAddress
                .computeIfAbsent(remote.getAddress(), address -> new LogLimiter(10, SUFFIX, CAUSES_PER_ADDRESS_MAX))
                .warn(LOG, cause, () -> line, nanoTime.getAsLong());
        if (byAddress.size() > ADDRESSES_MAX) {
            byAddress.remove(byAddress.keySet().iterator().next());
        }
    }
}
