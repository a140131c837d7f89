package io.paddock.server.clientport;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/**
 * Warns of connections without the TLS that they should have: each reason now and then, so that a client that comes again and
 * again for one does not hide who comes for another. Any thread.
 */
final class HandshakeWarnings {

    /** Reasons are few, but some quote what a stranger has sent. */
    private static final int REASONS_MAX = 32;

    private static final String ANY_OTHER = "";

    private final Logger log;
    private final Map<String, OccasionalWarning> byReason = new ConcurrentHashMap<>();

    HandshakeWarnings(Logger log) {
        this.log = log;
    }

    void warn(String client, String reason) {
        String known = byReason.containsKey(reason) || byReason.size() < REASONS_MAX ? reason : ANY_OTHER;
        byReason.computeIfAbsent(known, one -> new OccasionalWarning(log))
                .warn("TLS handshake with " + client + " failed: " + reason);
    }
}
