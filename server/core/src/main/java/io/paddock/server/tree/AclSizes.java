package io.paddock.server.tree;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.server.space.HeapRegions;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Computes the size of an ACL in bytes, encoded and on the heap. */
public final class AclSizes {

    /** Its permissions, and the lengths of two strings. */
    private static final int ENCODED_ENTRY_BYTES = 3 * Integer.BYTES;

    /** The entry itself, and the reference to it. */
    private static final int HEAP_ENTRY_BYTES = 28;

    /** An identity, the string of its id, and the head of that one's array. Schemes are shared. */
    private static final int HEAP_IDENTITY_BYTES = 64;

    private static final int HEAP_LIST_BYTES = 40;

    private AclSizes() {}

    /** What {@link Acl#writeList} writes if all is ASCII. The list may be null. */
    public static long encoded(List<Acl> list) {
        long bytes = Integer.BYTES;
        for (int i = 0; list != null && i < list.size(); i++) {
            AuthId identity = list.get(i).id();
            bytes += (long) ENCODED_ENTRY_BYTES + length(identity.scheme()) + length(identity.id());
        }
        return bytes;
    }

    /** What it writes besides, for other characters. This looks at each of them. */
    @SuppressWarnings("ReferenceEquality") // An equal one is looked at, with the same result.
    public static long beyondAscii(List<Acl> list) {
        long bytes = 0;
        for (int i = 0; i < list.size(); i++) {
            AuthId identity = list.get(i).id();
            if (identity != AuthId.ANYONE) {
                bytes += beyondAscii(identity.scheme()) + beyondAscii(identity.id());
            }
        }
        return bytes;
    }

    private static long beyondAscii(String text) {
        return text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length - text.length();
    }

    private static int length(String text) {
        return text == null ? 0 : text.length();
    }

    /** Of one that was decoded, about. */
    @SuppressWarnings("ReferenceEquality") // That very object takes no room.
    static long heap(List<Acl> list) {
        long bytes = HEAP_LIST_BYTES + (long) HEAP_ENTRY_BYTES * list.size();
        for (int i = 0; i < list.size(); i++) {
            AuthId identity = list.get(i).id();
            if (identity != AuthId.ANYONE) {
                bytes += (long) HEAP_IDENTITY_BYTES + heap(identity.id());
            }
        }
        return bytes;
    }

    /** A string takes 2 bytes for each character unless all its characters are Latin-1. */
    private static long heap(String text) {
        int length = length(text);
        int latin1 = 0;
        while (latin1 < length && text.charAt(latin1) <= 0xff) {
            latin1++;
        }
        return HeapRegions.bytesOfArray(latin1 == length ? length : 2L * length);
    }
}
