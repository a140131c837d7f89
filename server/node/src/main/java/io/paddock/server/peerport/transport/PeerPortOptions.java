package io.paddock.server.peerport.transport;

import io.paddock.server.auth.PeerSaslService;
import io.paddock.server.ensemble.Ensemble;

/**
 * @param sid of this server; it is in the ensemble
 * @param ensemble who is dialled, and where this server listens
 * @param tickMs {@code tickTime}
 * @param initLimit ticks, as configured
 * @param syncLimit ticks, as configured
 * @param leaderTimeoutMs {@code paddock.leaderSilenceMs}
 * @param cnxTimeoutMs what connecting may take ({@code cnxTimeout}; the default if that is not positive); TLS and a login behind it have the default at least
 * @param quorumListenOnAllIps listen on the wildcard address ({@code quorumListenOnAllIPs})
 * @param tcpKeepAlive keep-alive on all connections between servers ({@code tcpKeepAlive})
 * @param packetBytesMax the longest data of a packet that is taken ({@code jute.maxbuffer} and {@code
 *     jute.maxbuffer.extrasize} together)
 * @param identifyMsMax what a connection may take to say who it is ({@code quorumCnxnTimeoutMs}; tickTime x syncLimit if
 *     that is not positive)
 * @param electionPortBindRetry how often binding the election port is tried again, a second apart; 0 = for ever
 * @param outboundBytesMax what may wait for a learner that does not take it; beyond, the link ends
 * @param catchUpBytesMax instead, from the first packet of a learner's synchronization until it has taken so much that the
 *     usual bound holds: everything that is proposed while a snapshot travels waits behind it. Not below the usual bound
 * @param observerSyncBytesMax direct memory for snapshots in flight to observers, and as much again for DIFFs from the log
 * @param logins of servers among each other; null if there are none
 */
public record PeerPortOptions(
        long sid,
        Ensemble ensemble,
        int tickMs,
        int initLimit,
        int syncLimit,
        long leaderTimeoutMs,
        int cnxTimeoutMs,
        boolean quorumListenOnAllIps,
        boolean tcpKeepAlive,
        long packetBytesMax,
        int identifyMsMax,
        int electionPortBindRetry,
        long outboundBytesMax,
        long catchUpBytesMax,
        long observerSyncBytesMax,
        PeerSaslService logins) {

    public static final int CNX_TIMEOUT_MS = 5_000;

    public PeerPortOptions {
        if (cnxTimeoutMs <= 0) {
            cnxTimeoutMs = CNX_TIMEOUT_MS;
        }
        if (ensemble.peer(sid) == null) {
            throw new IllegalArgumentException("server " + sid + " is not in its own ensemble");
        }
        catchUpBytesMax = Math.max(catchUpBytesMax, outboundBytesMax);
        if (identifyMsMax <= 0) {
            identifyMsMax = Math.multiplyExact(tickMs, syncLimit);
        }
    }
}
