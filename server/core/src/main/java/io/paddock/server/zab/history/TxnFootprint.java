package io.paddock.server.zab.history;

import io.paddock.common.OpCode;
import io.paddock.server.space.HeapRegions;
import io.paddock.server.txn.TxnHeader;
import java.nio.ByteBuffer;

/** Estimates the heap size of a queued transaction from its payload. */
public final class TxnFootprint {

    /** The approximate heap that a learner uses for a transaction in addition to its payload. */
    public static final int KEPT_BYTES = 320;

    /** The approximate heap per payload byte of multi parts, paths and ACLs, each of which is decoded into several objects. */
    private static final int DECODED_BYTES = 5;

    /**
     * The encoded size of the open ACL (world:anyone), plus the fields that may follow it. These bytes need no extra heap when decoded,
     * because all transactions share one object for the open ACL.
     */
    private static final int OPEN_ACL_TAIL_BYTES = 51;

    /** The size of the objects that wrap a payload in a queue. */
    private static final int QUEUED_BYTES = 160;

    private TxnFootprint() {}

    /** Returns the heap size of a transaction that is only waiting to be written. */
    public static long encoded(int payloadBytes) {
        return QUEUED_BYTES + HeapRegions.bytesOfArray(payloadBytes);
    }

    /** Returns the heap size of a transaction that must still be both written and applied. */
    public static long outstanding(byte[] payload) {
        return encoded(payload.length) + KEPT_BYTES + decoded(ByteBuffer.wrap(payload)) - payload.length;
    }

    /** Returns the heap size of a decoded transaction, excluding {@link #KEPT_BYTES}. */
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
            aclFrom = endOfBuffer(payload, TxnHeader.BYTES);
        } else if (isCreate(type)) {
            aclFrom = endOfBuffer(payload, endOfBuffer(payload, TxnHeader.BYTES));
        }
        return bytes + (DECODED_BYTES - 1) * Math.max(0, bytes - aclFrom - OPEN_ACL_TAIL_BYTES);
    }

    /** Returns the total size of the znode data in a multi. The decoded parts refer to that data in the payload, and do not copy it. */
    private static long dataOfParts(ByteBuffer payload) {
        long dataBytes = 0;
        long part = TxnHeader.BYTES + Integer.BYTES;
        int count = part > payload.limit() ? 0 : payload.getInt(TxnHeader.BYTES);
        for (int i = 0; i < count && part + Integer.BYTES <= payload.limit(); i++) {
            int type = payload.getInt((int) part);
            long end = Math.min(payload.limit(), endOfBuffer(payload, part + Integer.BYTES));
            if (type == OpCode.SET_DATA.code() || isCreate(type)) {
                long data = endOfBuffer(payload, part + 2 * Integer.BYTES);
                dataBytes += Math.max(0, Math.min(end, endOfBuffer(payload, data)) - data - Integer.BYTES);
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

    /** Returns the end offset of the path, data or part whose length field starts at {@code offset}. */
    private static long endOfBuffer(ByteBuffer payload, long offset) {
        return offset + Integer.BYTES > payload.limit()
                ? offset
                : offset + Integer.BYTES + Math.max(0, payload.getInt((int) offset));
    }
}
