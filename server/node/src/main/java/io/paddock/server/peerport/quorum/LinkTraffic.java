package io.paddock.server.peerport.quorum;

import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;

/** Counts the packets of one link for operators, as ZooKeeper does. Owned by the event loop. */
final class LinkTraffic {

    private static final long NONE = -1;

    private long received;
    private long sent;
    private long requests;
    private long lastZxid = NONE;

    void onReceived(QuorumPacket packet) {
        received++;
        if (packet.type() == PacketType.REQUEST) {
            requests++;
        }
    }

    void onSent(QuorumPacket packet) {
        sent++;
        if (packet.zxid() > 0) {
            lastZxid = packet.zxid();
        }
    }

    LearnerLink.Counts counts() {
        return new LearnerLink.Counts(received, sent, requests, lastZxid);
    }
}
