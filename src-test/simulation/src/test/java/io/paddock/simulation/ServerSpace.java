package io.paddock.simulation;

import io.paddock.common.ErrorCode;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.SpaceOptions;
import io.paddock.server.zab.Synchronizing;
import io.paddock.server.zab.wire.LearnerInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;

/** The space limits and the disk level of one machine. Change the limits only while its process is down. */
final class ServerSpace {

    private final SimPeer peer;
    private SpaceOptions options = SpaceOptions.UNLIMITED;
    private DiskLevel disk = DiskLevel.NORMAL;
    private DiskLevel measured = DiskLevel.NORMAL;
    private boolean olderRelease;
    private Runnable beforeStart = () -> {};
    private long refusals;

    ServerSpace(SimPeer peer) {
        this.peer = peer;
    }

    void limit(SpaceOptions limits) {
        options = limits;
        olderRelease = false;
    }

    void limitTree(long bytes) {
        limit(new SpaceOptions(
                bytes, options.uncommittedBytes(), Integer.MAX_VALUE, Integer.MAX_VALUE, ErrorCode.QUOTA_EXCEEDED));
    }

    /** The server has no limits, ignores its disk level, and neither sends nor reads capacities, like ZooKeeper. */
    void runOlderRelease() {
        options = SpaceOptions.UNLIMITED;
        olderRelease = true;
    }

    boolean isOlderRelease() {
        return olderRelease;
    }

    /** The action may change the limits. */
    void beforeEachStart(Runnable action) {
        beforeStart = action;
    }

    void onStart() {
        beforeStart.run();
    }

    SpaceOptions options() {
        return options;
    }

    void setDisk(DiskLevel level) {
        disk = level;
        peer.trace(() -> "has the disk level " + level);
        peer.deliver(() -> peer.replica().onDiskLevel(capacity().disk()));
    }

    /** The disk policy has published a level. */
    void onMeasured(DiskLevel level) {
        if (level != measured) {
            peer.trace(() -> "measures the disk level " + level);
        }
        measured = level;
    }

    DiskLevel measured() {
        return measured;
    }

    Capacity capacity() {
        return olderRelease
                ? Capacity.UNLIMITED
                : new Capacity(options.treeBytes(), measured.isWorseThan(disk) ? measured : disk);
    }

    /** Returns a packet as this server's release would send or read it. */
    QuorumPacket filter(QuorumPacket packet) {
        if (olderRelease && packet.type() == PacketType.LOG_PART_END && peer.replicaRole() instanceof Synchronizing) {
            throw new Broken("Q8", peer + " runs an older release, and is sent a part of the log");
        } else if (olderRelease && (packet.type() == PacketType.CAPACITY || packet.type() == PacketType.SESSION_AGES)) {
            throw new Broken("Q8", peer + " runs an older release, and its connection carries " + packet.type());
        } else if (!olderRelease
                || (packet.type() != PacketType.FOLLOWER_INFO && packet.type() != PacketType.OBSERVER_INFO)) {
            return packet;
        }
        LearnerInfo info = LearnerInfo.read(packet.data());
        LearnerInfo older = new LearnerInfo(
                info.sid(),
                info.protocolVersion(),
                info.configVersion(),
                info.ours(),
                info.applied(),
                info.understandsTransfer(),
                null);
        return QuorumPacket.of(packet.type(), packet.zxid(), older.toBytes());
    }

    void onRefusedWithoutTxn() {
        refusals++;
    }

    /** The writes that this machine's shards have refused without a transaction. */
    long refusals() {
        return refusals;
    }
}
