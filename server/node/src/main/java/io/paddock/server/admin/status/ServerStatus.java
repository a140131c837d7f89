package io.paddock.server.admin.status;

import io.paddock.server.admin.Mode;

/**
 * The status that a server reports about itself. All fields but the last come from {@code srvr}, which both Paddock and ZooKeeper always
 * allow. A number is {@link #UNKNOWN} if the server has not reported it.
 *
 * @param isRunning true if the server has responded, even if it is not serving
 * @param reason why a Paddock server is not serving; otherwise empty
 * @param isPaddock true if the server runs Paddock. Send Paddock's commands {@code peer} and {@code used} only if this is true, because
 *     ZooKeeper reads an unknown command as a packet length.
 * @param version such as {@code 3.9.5}, or null; Paddock reports the ZooKeeper version that it matches
 * @param zxid the last applied zxid
 */
public record ServerStatus(
        boolean isRunning,
        Mode mode,
        String reason,
        boolean isPaddock,
        String version,
        long zxid,
        long nodeCount,
        long connections,
        long packetsReceived,
        PeerReport peer) {

    /** Marks a number that was not reported. It is not a valid server ID either. */
    public static final long UNKNOWN = -1;

    /** The status of a server that has not responded. */
    public static final ServerStatus NONE = new ServerStatus(
            false, Mode.NOT_SERVING, "", false, null, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, PeerReport.NONE);

    public boolean isServing() {
        return mode != Mode.NOT_SERVING;
    }

    /** Whether the server leads an ensemble, or is in sync with a leader. */
    public boolean hasLeader() {
        return mode.hasQuorum();
    }

    public ServerStatus withPeer(PeerReport other) {
        return new ServerStatus(
                isRunning, mode, reason, isPaddock, version, zxid, nodeCount, connections, packetsReceived, other);
    }
}
