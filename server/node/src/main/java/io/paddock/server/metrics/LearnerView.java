package io.paddock.server.metrics;

import java.net.InetSocketAddress;

/**
 * The connection of a follower or an observer to this server.
 *
 * @param establishedMs the wall-clock time at which the connection opened
 * @param queuedBytes the bytes in the queue or in the socket's buffer
 * @param requests the number of requests that the learner forwarded for its clients
 * @param lastZxid the last zxid sent to the learner; -1 if there was none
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
