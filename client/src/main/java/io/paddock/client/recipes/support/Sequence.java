package io.paddock.client.recipes.support;

import io.paddock.client.DidNotHappenException;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;

/**
 * Parses the number that the server appends to the name of a sequential znode. The number comes from a signed 32-bit counter of the parent.
 */
public final class Sequence {

    public static final int DIGITS = 10;

    /** The length of the unique prefix {@code _c_<uuid>-}, by which a client finds its znode after a lost response to a create. */
    public static final int MARK_LENGTH = "_c_".length() + 36 + "-".length();

    private Sequence() {}

    /** Returns the number in the last 10 characters of a name, or -1 if they are not all digits. */
    public static long number(String name) {
        if (name.length() < DIGITS) {
            return -1;
        }
        long number = 0;
        for (int i = name.length() - DIGITS; i < name.length(); i++) {
            char digit = name.charAt(i);
            if (digit < '0' || digit > '9') {
                return -1;
            }
            number = 10 * number + (digit - '0');
        }
        return number;
    }

    /**
     * Returns whether the name's number shows that the counter has overflowed. After an overflow, the numbers are negative or repeat the
     * maximum. They are then neither ordered nor unique.
     *
     * @param prefixLength the length of the name without the number
     */
    public static boolean hasOverflowed(String name, int prefixLength) {
        return name.startsWith("-", prefixLength) || number(name) == Integer.MAX_VALUE;
    }

    public static DidNotHappenException overflow(String parent, String remedy) {
        return new DidNotHappenException(
                ErrorCode.BAD_ARGUMENTS,
                OpCode.CREATE2,
                parent,
                "the znode's sequence counter has overflowed; " + remedy);
    }

    public static DidNotHappenException overflow(String parent) {
        return overflow(parent, "delete the znode when it has no children");
    }
}
