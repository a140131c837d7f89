package io.paddock.server.zab.ages;

import static io.paddock.server.zab.ages.ActivityTimes.UNKNOWN;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.ArrayList;
import java.util.List;

/**
 * A message with session ages, which are the times since each session's last activity. It is sent as one or more SESSION_AGES packets. A
 * packet's zxid field carries the leader's session clock. Its data is the kind (int32), followed by any number of pairs of sessionId
 * (int64) and ageMs (int32). All packets but the last have the kind {@value #CONTINUED}.
 */
public record AgeMessage(Kind kind, long clockMs, ActivityTimes times) {

    /** What the receiver does with the entries. */
    public enum Kind {
        /** The follower updates these ages, and keeps the others. */
        CHANGES(1),
        /** The follower responds with all its ages. */
        REQUEST(2),
        /** The message has all ages that the sender knows. */
        ALL(3),
        /** From a learner that has just joined, on its own clock. The leader records this activity of the learner's clients. */
        EARLIER_ACTIVITY(4);

        private final int code;

        Kind(int code) {
            this.code = code;
        }
    }

    /** Keeps a packet within 64 KB. */
    static final int PACKET_ENTRIES_MAX = 5_000;

    private static final int ENTRY_BYTES = Long.BYTES + Integer.BYTES;
    private static final int CONTINUED = 0;
    private static final int UNKNOWN_AGE = Integer.MIN_VALUE;

    public List<QuorumPacket> toPackets() {
        Writer writer = new Writer(this);
        times.forEach(writer);
        writer.endPacket();
        return writer.packets;
    }

    private static final class Writer implements ActivityTimes.Visitor {
        private final AgeMessage message;
        private final List<QuorumPacket> packets = new ArrayList<>();
        private WireOutput out;
        private int written;

        Writer(AgeMessage message) {
            this.message = message;
            beginPacket();
        }

        @Override
        public void accept(long sessionId, long activeMs) {
            if (written > 0 && written % PACKET_ENTRIES_MAX == 0) {
                endPacket();
                beginPacket();
            }
            long ageMs = activeMs == UNKNOWN ? UNKNOWN_AGE : message.clockMs - activeMs;
            out.int64(sessionId).int32((int) Math.max(UNKNOWN_AGE, Math.min(Integer.MAX_VALUE, ageMs)));
            written++;
        }

        private void beginPacket() {
            int left = message.times.size() - written;
            out = new WireOutput(Integer.BYTES + ENTRY_BYTES * Math.min(left, PACKET_ENTRIES_MAX));
            out.int32(left > PACKET_ENTRIES_MAX ? CONTINUED : message.kind.code);
        }

        private void endPacket() {
            packets.add(QuorumPacket.of(PacketType.SESSION_AGES, message.clockMs, out.toByteArray()));
        }
    }

    /** Joins the packets of one connection into messages. Owned by the replica thread. */
    public static final class Reader {
        private ActivityTimes times = new ActivityTimes();

        /** Returns null if more packets follow. Throws {@link io.paddock.common.wire.MalformedRecord} or {@link ProtocolViolation}. */
        public AgeMessage read(QuorumPacket packet) {
            WireInput in = new WireInput(packet.data() == null ? new byte[0] : packet.data());
            int code = in.int32();
            while (in.remaining() > 0) {
                long sessionId = in.int64();
                int ageMs = in.int32();
                times.put(sessionId, ageMs == UNKNOWN_AGE ? UNKNOWN : packet.zxid() - ageMs);
            }
            if (code == CONTINUED) {
                return null;
            }
            for (Kind kind : Kind.values()) {
                if (kind.code == code) {
                    AgeMessage message = new AgeMessage(kind, packet.zxid(), times);
                    times = new ActivityTimes();
                    return message;
                }
            }
            throw new ProtocolViolation(packet + " has the unknown kind " + code);
        }
    }
}
