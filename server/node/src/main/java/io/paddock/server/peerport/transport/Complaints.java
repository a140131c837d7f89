package io.paddock.server.peerport.transport;

import io.paddock.server.metrics.Repetition;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of connections that end for what they have sent or not sent: a line for each remote address and cause in an interval,
 * with the number of those that had none. Owned by the event loop.
 */
public final class Complaints {

    private static final Logger LOG = LoggerFactory.getLogger(Complaints.class);
    /** Beyond, the address that complained about first is forgotten. */
    private static final int ADDRESSES_MAX = 256;
    /** Of one address in an interval; all others count as one more: whoever sends anything else each time fills no log. */
    private static final int CAUSES_MAX = 8;

    private static final String ANY_OTHER = "";

    private final String port;
    private final LongSupplier nanoTime;
    private final Map<InetAddress, Map<String, Repetition>> byAddress = new LinkedHashMap<>();

    /** @param port which port, for the line */
    public Complaints(String port) {
        this(port, System::nanoTime);
    }

    public Complaints(String port, LongSupplier nanoTime) {
        this.port = port;
        this.nanoTime = nanoTime;
    }

    public void closing(InetSocketAddress remote, String why) {
        warn(remote, why, "Closing the connection of " + remote + " to the " + port + " port: " + why);
    }

    /** @param cause what two lines have in common that say the same: not the port of the other end */
    public void warn(InetSocketAddress remote, String cause, String line) {
        long now = nanoTime.getAsLong();
        String ending = repetition(remote.getAddress(), cause, now).ending(now);
        if (ending == null) {
            LOG.debug(line);
        } else {
            LOG.warn(line + ending);
        }
    }

    private Repetition repetition(InetAddress address, String cause, long now) {
        Map<String, Repetition> causes = byAddress.computeIfAbsent(address, one -> new LinkedHashMap<>());
        if (byAddress.size() > ADDRESSES_MAX) {
            byAddress.remove(byAddress.keySet().iterator().next());
        }
        if (!causes.containsKey(cause) && causes.size() >= CAUSES_MAX) {
            causes.values().removeIf(repetition -> !repetition.isRecent(now));
        }
        String known = causes.containsKey(cause) || causes.size() < CAUSES_MAX ? cause : ANY_OTHER;
        return causes.computeIfAbsent(
                known,
                one -> new Repetition(10, " (and %s earlier connections from this address for the same reason)"));
    }
}
