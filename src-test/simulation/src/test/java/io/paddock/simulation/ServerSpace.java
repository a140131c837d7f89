package io.paddock.simulation;

import io.paddock.common.ErrorCode;
import io.paddock.common.Zxid;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.SpaceOptions;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.LearnerInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;

/** The space limits and the disk level of one machine. Change the limits only while its process is down. */
final class ServerSpace {

    private final SimPeer peer;
    private SpaceOptions options = SpaceOptions.UNLIMITED;
    private DiskLevel disk = DiskLevel.NORMAL;
    private DiskLevel measured = DiskLevel.NORMAL;
    private boolean imitatesZooKeeper;
    private boolean hasImitatedZooKeeper;
    private Runnable beforeStart = () -> {};
    private long refusals;

    ServerSpace(SimPeer peer) {
        this.peer = peer;
    }

    void limit(SpaceOptions limits) {
        options = limits;
        imitatesZooKeeper = false;
    }

    void limitTree(long bytes) {
        limit(new SpaceOptions(
                bytes, options.uncommittedBytes(), Integer.MAX_VALUE, Integer.MAX_VALUE, ErrorCode.QUOTA_EXCEEDED));
    }

    /** The server has no limits and ignores its disk level. It and its peers take each other for ZooKeeper, so they use only its protocol. */
    void imitateZooKeeper() {
        options = SpaceOptions.UNLIMITED;
        imitatesZooKeeper = true;
        hasImitatedZooKeeper = true;
    }

    boolean hasImitatedZooKeeper() {
        return hasImitatedZooKeeper;
    }

    boolean imitatesZooKeeper() {
        return imitatesZooKeeper;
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
        return imitatesZooKeeper
                ? Capacity.UNLIMITED
                : new Capacity(options.treeBytes(), measured.isWorseThan(disk) ? measured : disk);
    }

    /** Returns a packet as this server would send or read it. */
    QuorumPacket filter(QuorumPacket packet) {
        if (!imitatesZooKeeper) {
            return packet;
        }
        return switch (packet.type()) {
            case FOLLOWER_INFO, OBSERVER_INFO -> {
                LearnerInfo info = LearnerInfo.read(packet.data());
                byte[] plain = new LearnerInfo(info.sid(), info.protocolVersion(), info.configVersion()).toBytes();
                yield QuorumPacket.of(packet.type(), packet.zxid(), plain);
            }
            case LEADER_INFO -> QuorumPacket.of(packet.type(), packet.zxid(), new LeaderInfo(false, null).toBytes());
            case CAPACITY, PROBE, SESSION_AGES, GRACE, LOG_PART_END, DIVERGED, TRANSFER, LEADER_ACK ->
                throw new Broken("Q8", peer + " imitates ZooKeeper, and its connection carries " + packet.type());
            default -> packet;
        };
    }

    /**
     * Returns a packet as this server would send it to a voter while its tree ends at that zxid. ZooKeeper truncates a learner that is ahead of its
     * tree. The packets that follow still fit the DIFF, because a correct learner disconnects.
     */
    QuorumPacket filterSent(QuorumPacket packet, long treeEnd) {
        boolean isLearnerAhead =
                packet.type() == PacketType.DIFF && packet.zxid() > treeEnd && Zxid.counter(packet.zxid()) != 0;
        return imitatesZooKeeper && isLearnerAhead ? QuorumPacket.of(PacketType.TRUNC, treeEnd) : filter(packet);
    }

    void onRefusedWithoutTxn() {
        refusals++;
    }

    /** The writes that this machine's shards have refused without a transaction. */
    long refusals() {
        return refusals;
    }
}
