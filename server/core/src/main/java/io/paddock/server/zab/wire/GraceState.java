package io.paddock.server.zab.wire;

/** What a leader says about grace periods in a GRACE packet (quorum protocol 13.1). The state holds until the connection's next such packet. */
public enum GraceState {
    /** Every granted period is over, so a voter may follow an older leader at once. */
    RELEASED(0),
    /** A voter must wait before it follows an older leader. Each connection begins in this state. */
    BOUND(1),
    /** All voters are bound, so the leader's confirmations start grace periods. */
    GRANTED(2);

    private final int code;

    GraceState(int code) {
        this.code = code;
    }

    public QuorumPacket toPacket() {
        return QuorumPacket.of(PacketType.GRACE, code);
    }

    /** Throws {@link ProtocolViolation}. */
    public static GraceState read(QuorumPacket packet) {
        for (GraceState state : values()) {
            if (state.code == packet.zxid()) {
                return state;
            }
        }
        throw new ProtocolViolation(packet + " has an unknown state");
    }
}
