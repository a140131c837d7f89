package io.paddock.transcript;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.election.Notification;
import io.paddock.server.space.Capacity;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import io.paddock.server.zab.wire.ActivationPacket;
import io.paddock.server.zab.wire.ForwardedRequest;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.Leadership;
import io.paddock.server.zab.wire.LearnerInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.Revalidation;
import io.paddock.server.zab.wire.Touch;
import java.util.List;
import java.util.Locale;

/** Converts between packets and their text in a transcript. */
final class PacketText {

    private final Clients clients;

    PacketText(Clients clients) {
        this.clients = clients;
    }

    static String write(Notification notification) {
        var vote = notification.vote();
        String leader = vote.leader() < 0
                ? "leader=nobody"
                : "leader=" + vote.leader() + " epoch=" + vote.peerEpoch() + " zxid=" + zxid(vote.zxid());
        return notification.state() + " " + leader + " round=" + notification.round();
    }

    String write(QuorumPacket packet) {
        String name = packet.type() + (packet.zxid() == -1 ? "" : " " + zxid(packet.zxid()));
        return switch (packet.type()) {
            case PROPOSAL, INFORM -> name + " " + write(LoggedTxn.decode(packet.data()));
            case ACK_EPOCH -> name + " epoch=" + new WireInput(packet.data()).int32();
            case REQUEST -> name + " " + write(ForwardedRequest.read(packet.data()));
            case REVALIDATE -> name + " " + clients.nameOf(new WireInput(packet.data()).int64());
            case TRANSFER -> name + " to " + ActivationPacket.leader(packet);
            case PING -> name + (packet.data() == null ? "" : write(Touch.readAll(packet.data())));
            default -> name;
        };
    }

    String write(LoggedTxn logged) {
        Txn txn = logged.txn();
        String what = txn.type().name().toLowerCase(Locale.ROOT);
        if (txn instanceof Txn.CreateSession) {
            what = "open";
        } else if (txn instanceof Txn.CloseSession) {
            what = "close";
        } else if (txn instanceof Txn.Create create) {
            what = "create " + (create.ephemeral() ? "ephemeral " : "") + create.path();
        } else if (txn instanceof Txn.Failure failure) {
            what = "error " + ErrorCode.of(failure.err());
        }
        return what + by(logged.header().sessionId());
    }

    private String write(ForwardedRequest request) {
        OpCode type = OpCode.of(request.opCode());
        String what = type == OpCode.CREATE_SESSION ? "open" : type.name().toLowerCase(Locale.ROOT);
        String path = type == OpCode.CREATE ? " " + new WireInput(request.body()).string() : "";
        return what + path + by(request.sessionId());
    }

    private String write(List<Touch> touches) {
        StringBuilder heard = new StringBuilder();
        touches.forEach(touch ->
                heard.append(heard.length() == 0 ? " heard " : ", ").append(clients.nameOf(touch.sessionId())));
        return heard.toString();
    }

    private String by(long sessionId) {
        return sessionId == 0 ? "" : " by " + clients.nameOf(sessionId);
    }

    static String zxid(long zxid) {
        return zxid == -1 ? "-1" : Zxid.toHex(zxid);
    }

    /** @param change {@code open}, or {@code create} and a path */
    QuorumPacket transaction(PacketType type, long zxid, String change, Clients.Client client) {
        boolean opens = change.equals("open");
        Txn txn = opens
                ? new Txn.CreateSession(30_000)
                : new Txn.Create(
                        OpCode.CREATE,
                        Path.of(change.substring("create ".length())),
                        new byte[0],
                        Acl.OPEN,
                        false,
                        -1,
                        0);
        TxnHeader header = new TxnHeader(client.sessionId(), opens ? 0 : client.cxid(), zxid, 0, txn.type());
        return QuorumPacket.of(type, zxid, new LoggedTxn(header, txn, null).encode());
    }

    static QuorumPacket followerInfo(long sid, long zxid) {
        return QuorumPacket.of(
                PacketType.FOLLOWER_INFO, zxid, new LearnerInfo(sid, LearnerInfo.PROTOCOL_VERSION, 0).toBytes());
    }

    /** Of a leader of another make: of that one less is expected. */
    static QuorumPacket leaderInfo(long zxid) {
        return QuorumPacket.of(PacketType.LEADER_INFO, zxid, int32(LearnerInfo.PROTOCOL_VERSION));
    }

    /** Of a Paddock follower. */
    static QuorumPacket paddockFollowerInfo(long sid, long zxid) {
        LearnerInfo info = new LearnerInfo(sid, LearnerInfo.PROTOCOL_VERSION, 0, 0, Capacity.UNLIMITED, false, 0, true);
        return QuorumPacket.of(PacketType.FOLLOWER_INFO, zxid, info.toBytes());
    }

    /** Of a leader that writes session markers, as all leaders before it did. */
    static QuorumPacket paddockLeaderInfo(long zxid) {
        LeaderInfo info = new LeaderInfo(true, new Leadership(Zxid.epoch(zxid), 0)).withSessionAges(true);
        return QuorumPacket.of(PacketType.LEADER_INFO, zxid, info.toBytes());
    }

    static QuorumPacket ackEpoch(long zxid, int currentEpoch) {
        return QuorumPacket.of(PacketType.ACK_EPOCH, zxid, int32(currentEpoch));
    }

    static QuorumPacket revalidated(Clients.Client client, boolean valid) {
        return QuorumPacket.of(PacketType.REVALIDATE, -1, new Revalidation.Answer(client.sessionId(), valid).toBytes());
    }

    private static byte[] int32(int value) {
        return new WireOutput(4).int32(value).toByteArray();
    }
}
