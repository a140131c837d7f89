package io.paddock.server.peerport.quorum;

import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;

/** Counts the packets of one connection for operators, as ZooKeeper does. Owned by the event loop. */
final class LinkTraffic {

    private static final long NONE = -1;

    long received;
    long sent;
    long requests;
    long lastZxid = NONE;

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
}
