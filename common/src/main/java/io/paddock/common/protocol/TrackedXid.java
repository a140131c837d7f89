package io.paddock.common.protocol;

/**
 * Encodes the xid of a tracked write (client protocol, section 3.12). Every server remembers the result of a tracked write, so that the
 * client can ask for the result after a lost connection. The xid is stored in the transaction, so any server can recognize a tracked write.
 * The layout, from the highest bit: 110, then 5 bits for the window's exponent, then 24 bits for the session's count of tracked writes.
 *
 * <p>The <em>window</em> is a power of 2 that tells the servers how many results to keep. A window of n means that the client has received
 * the responses to all its tracked writes except the latest n. The current write is one of those n.
 */
public final class TrackedXid {

    private static final int PREFIX_SHIFT = 29;
    private static final int PREFIX = 0b110;
    private static final int SEQUENCE_BITS = 24;
    private static final int SEQUENCE_MASK = (1 << SEQUENCE_BITS) - 1;
    private static final int EXPONENT_MASK = 0b11111;

    private TrackedXid() {}

    /**
     * Returns the xid of a write.
     *
     * @param sequence counts the session's tracked writes; only its low 24 bits are used
     * @param earlierPending the number of earlier tracked writes that have no response yet
     */
    public static int of(int sequence, int earlierPending) {
        int exponent = Integer.SIZE - Integer.numberOfLeadingZeros(earlierPending);
        return (PREFIX << PREFIX_SHIFT) | (exponent << SEQUENCE_BITS) | (sequence & SEQUENCE_MASK);
    }

    public static boolean isTracked(int xid) {
        return xid >>> PREFIX_SHIFT == PREFIX;
    }

    /** Returns how many of the session's latest results the client may still ask for. */
    public static long window(int xid) {
        return 1L << ((xid >>> SEQUENCE_BITS) & EXPONENT_MASK);
    }
}
