package io.paddock.server.peerport.quorum;

import java.net.InetSocketAddress;

/**
 * The state of a learner's connection to this server.
 *
 * @param ageMs since the connection was accepted
 * @param queuedBytes in the queue or in the socket's buffer
 */
public record LearnerLink(
        long sid,
        boolean observer,
        InetSocketAddress remote,
        int localPort,
        long ageMs,
        int queuedPackets,
        long queuedBytes,
        Counts counts) {

    /**
     * Since the connection was accepted, or since the last reset.
     *
     * @param lastZxid of the last packet sent that had one; -1 if there was none
     */
    public record Counts(long received, long sent, long requests, long lastZxid) {}
}
