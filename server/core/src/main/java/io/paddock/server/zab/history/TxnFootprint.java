package io.paddock.server.zab.history;

import io.paddock.common.OpCode;
import io.paddock.server.space.HeapRegions;
import io.paddock.server.txn.TxnHeader;
import java.nio.ByteBuffer;

/** Estimates the heap size of a queued transaction from its payload. */
public final class TxnFootprint {

    /** What a learner keeps of a transaction besides its payload, about. */
    public static final int KEPT_BYTES = 320;

    /** Parts, paths and ACLs are decoded to objects, several for each: what a byte of them takes, about. */
    private static final int DECODED_BYTES = 5;

    /** The open ACL, which is shared, and what may follow it in a transaction. */
    private static final int OPEN_END_BYTES = 51;

    /** The objects around a payload in a queue. */
    private static final int QUEUED_BYTES = 160;

    private TxnFootprint() {}

    /** Of one that is only kept to be written. */
    public static long encoded(int payloadBytes) {
        return QUEUED_BYTES + HeapRegions.bytesOfArray(payloadBytes);
    }

    /** Of one that is still to be written and to be applied. */
    public static long outstanding(byte[] payload) {
        return encoded(payload.length) + KEPT_BYTES + decoded(ByteBuffer.wrap(payload)) - payload.length;
    }

    /** Without {@link #KEPT_BYTES}. */
    public static long decoded(ByteBuffer payload) {
        int type = payload.getInt(TxnHeader.BYTES - Integer.BYTES);
        long bytes = payload.limit();
        if (type == OpCode.MULTI.code()) {
            return bytes + (DECODED_BYTES - 1) * (bytes - dataOfParts(payload));
        } else if (type == OpCode.CLOSE_SESSION.code()) {
            return DECODED_BYTES * bytes;
        }
        long aclFrom = bytes;
        if (type == OpCode.SET_ACL.code()) {
            aclFrom = behindBuffer(payload, TxnHeader.BYTES);
        } else if (isCreate(type)) {
            aclFrom = behindBuffer(payload, behindBuffer(payload, TxnHeader.BYTES));
        }
        return bytes + (DECODED_BYTES - 1) * Math.max(0, bytes - aclFrom - OPEN_END_BYTES);
    }

    /** Of a multi. Its parts refer to their data in the payload. */
    private static long dataOfParts(ByteBuffer payload) {
        long dataBytes = 0;
        long part = TxnHeader.BYTES + Integer.BYTES;
        int count = part > payload.limit() ? 0 : payload.getInt(TxnHeader.BYTES);
        for (int i = 0; i < count && part + Integer.BYTES <= payload.limit(); i++) {
            int type = payload.getInt((int) part);
            long end = Math.min(payload.limit(), behindBuffer(payload, part + Integer.BYTES));
            if (type == OpCode.SET_DATA.code() || isCreate(type)) {
                long data = behindBuffer(payload, part + 2 * Integer.BYTES);
                dataBytes += Math.max(0, Math.min(end, behindBuffer(payload, data)) - data - Integer.BYTES);
            }
            part = end;
        }
        return dataBytes;
    }

    private static boolean isCreate(int type) {
        return type == OpCode.CREATE.code()
                || type == OpCode.CREATE2.code()
                || type == OpCode.CREATE_CONTAINER.code()
                || type == OpCode.CREATE_TTL.code();
    }

    /** Where the path, data or part ends whose length stands there. */
    private static long behindBuffer(ByteBuffer payload, long at) {
        return at + Integer.BYTES > payload.limit() ? at : at + Integer.BYTES + Math.max(0, payload.getInt((int) at));
    }
}
