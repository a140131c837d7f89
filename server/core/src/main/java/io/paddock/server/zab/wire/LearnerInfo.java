package io.paddock.server.zab.wire;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.space.Capacity;

/**
 * Who a learner is: sid int64, protocolVersion int32, configVersion int64 (of its current configuration). Ours add int32 {@value
 * #OURS}, which leaders of other makes pass over: such a learner follows into the next epoch by the link that it has ({@code NextEpoch}).
 * Behind that may stand applied int64, then int32 flags, its capacity, logPartBytes int64, and the capacity's window.
 *
 * @param applied the end of what its tree shows; it is sent TRUNC for what it has too much behind that. Who tells it also commits by {@code
 *     LeaderAcks}. {@link #UNTOLD} of other makes, and of releases of ours that do neither
 * @param understandsTransfer the flag {@value #TRANSFER}: the learner acts on the packet of a {@code LeaderTransfer}
 * @param capacity null if the learner sends none
 * @param unverifiedTree the flag {@value #UNVERIFIED}: no digest has compared the learner's tree with the others
 * @param logPartBytes the heap that one of the {@code LogParts} may take on the learner; 0 if it takes no parts
 * @param understandsExpiring the flag {@value #EXPIRING}: the learner reads the list of expiring sessions in a PING
 * @param understandsDiverged the flag {@value #DIVERGED}: the learner takes {@link PacketType#DIVERGED} before a SNAP
 * @param keepsAges the flag {@value #AGES}: the learner takes {@link PacketType#SESSION_AGES}
 */
public record LearnerInfo(
        long sid,
        int protocolVersion,
        long configVersion,
        boolean ours,
        long applied,
        boolean understandsTransfer,
        Capacity capacity,
        boolean unverifiedTree,
        long logPartBytes,
        boolean understandsExpiring,
        boolean understandsDiverged,
        boolean keepsAges) {

    /** The only version in use since release 3.4. */
    public static final int PROTOCOL_VERSION = 0x10000;

    public static final long UNTOLD = Long.MAX_VALUE;

    private static final int OURS = 0x5041_4431;
    private static final int TRANSFER = 1;
    private static final int UNVERIFIED = 2;
    private static final int EXPIRING = 4;
    private static final int DIVERGED = 8;
    private static final int AGES = 16;
    private static final int BYTES = 52 + Capacity.BYTES;

    public LearnerInfo(
            long sid,
            int protocolVersion,
            long configVersion,
            boolean ours,
            long applied,
            boolean understandsTransfer,
            Capacity capacity) {
        this(
                sid,
                protocolVersion,
                configVersion,
                ours,
                applied,
                understandsTransfer,
                capacity,
                false,
                0,
                false,
                false,
                false);
    }

    /** A learner of another make. */
    public LearnerInfo(long sid, int protocolVersion, long configVersion) {
        this(sid, protocolVersion, configVersion, false, UNTOLD, false, null);
    }

    /** Throws {@link io.paddock.common.wire.MalformedRecord}, also for the short forms of releases before 3.4. */
    public static LearnerInfo read(byte[] data) {
        WireInput in = new WireInput(data == null ? new byte[0] : data);
        long sid = in.int64();
        int protocolVersion = in.int32();
        long configVersion = in.int64();
        boolean ours = in.remaining() >= Integer.BYTES && in.int32() == OURS;
        long applied = ours && in.remaining() >= Long.BYTES ? in.int64() : UNTOLD;
        int flags = applied != UNTOLD && in.remaining() >= Integer.BYTES ? in.int32() : 0;
        Capacity capacity = applied != UNTOLD && in.remaining() >= Capacity.BYTES ? Capacity.read(in) : null;
        long logPartBytes = capacity != null && in.remaining() >= Long.BYTES ? Math.max(0, in.int64()) : 0;
        return new LearnerInfo(
                sid,
                protocolVersion,
                configVersion,
                ours,
                applied,
                (flags & TRANSFER) != 0,
                capacity == null ? null : capacity.readWindow(in),
                (flags & UNVERIFIED) != 0,
                logPartBytes,
                (flags & EXPIRING) != 0,
                (flags & DIVERGED) != 0,
                (flags & AGES) != 0);
    }

    public byte[] toBytes() {
        WireOutput out = new WireOutput(BYTES);
        out.int64(sid).int32(protocolVersion).int64(configVersion);
        if (ours) {
            out.int32(OURS);
        }
        if (ours && applied != UNTOLD) {
            out.int64(applied);
            int flags = (understandsTransfer ? TRANSFER : 0)
                    | (unverifiedTree ? UNVERIFIED : 0)
                    | (understandsExpiring ? EXPIRING : 0)
                    | (understandsDiverged ? DIVERGED : 0)
                    | (keepsAges ? AGES : 0);
            if (flags != 0 || capacity != null) {
                out.int32(flags);
            }
            if (capacity != null) {
                capacity.write(out);
            }
            if (capacity != null && (logPartBytes > 0 || capacity.hasWindow())) {
                out.int64(logPartBytes);
                capacity.writeWindow(out);
            }
        }
        return out.toByteArray();
    }
}
