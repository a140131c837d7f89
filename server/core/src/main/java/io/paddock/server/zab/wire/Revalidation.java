package io.paddock.server.zab.wire;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;

/** REVALIDATE: the question is sessionId int64, timeoutMs int32; the answer sessionId int64, valid boolean. */
public final class Revalidation {

    /** In the zxid of a question: the learner waits for the session marker by itself, so the answer may precede that commit. */
    public static final long ACCEPTS_EARLY_ANSWER = -2;

    /** Like {@link #ACCEPTS_EARLY_ANSWER}, and the answer may also overtake those for other sessions. Only for a leader that takes probes. */
    public static final long ACCEPTS_ANY_ORDER = -3;

    private Revalidation() {}

    /** Does this session still live? */
    public record Question(long sessionId, int timeoutMs) {

        /** Throws {@link io.paddock.common.wire.MalformedRecord}. */
        public static Question read(byte[] data) {
            WireInput in = new WireInput(data == null ? new byte[0] : data);
            return new Question(in.int64(), in.int32());
        }

        public byte[] toBytes() {
            WireOutput out = new WireOutput(12);
            out.int64(sessionId).int32(timeoutMs);
            return out.toByteArray();
        }
    }

    /** Whether it lives; if so, the learner that asked owns it now. */
    public record Answer(long sessionId, boolean valid) {

        /** Throws {@link io.paddock.common.wire.MalformedRecord}. */
        public static Answer read(byte[] data) {
            WireInput in = new WireInput(data == null ? new byte[0] : data);
            return new Answer(in.int64(), in.bool());
        }

        public byte[] toBytes() {
            WireOutput out = new WireOutput(9);
            out.int64(sessionId).bool(valid);
            return out.toByteArray();
        }
    }
}
