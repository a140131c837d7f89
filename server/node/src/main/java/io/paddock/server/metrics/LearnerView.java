package io.paddock.server.metrics;

import java.net.InetSocketAddress;

/**
 * The connection of a follower or an observer to this server.
 *
 * @param establishedMs wall clock
 * @param queuedBytes in the queue or in the socket's buffer
 * @param requests that the learner forwarded for its clients
 * @param lastZxid the last one sent to the learner; -1 if there was none
 */
public record LearnerView(
        long sid,
        boolean observer,
        InetSocketAddress remote,
        int localPort,
        long establishedMs,
        int queuedPackets,
        long queuedBytes,
        long packetsReceived,
        long packetsSent,
        long requests,
        long lastZxid) {}
