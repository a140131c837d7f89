package io.paddock.server.tree;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.server.space.HeapRegions;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Computes the size of an ACL in bytes, encoded and on the heap. */
public final class AclSizes {

    /** The fixed part of an encoded entry: the permissions, and the lengths of the scheme and the ID. */
    private static final int ENCODED_ENTRY_BYTES = 3 * Integer.BYTES;

    /** The heap usage of one ACL entry and of the reference to it. */
    private static final int HEAP_ENTRY_BYTES = 28;

    /** The heap usage of an identity object, the string of its ID, and the header of that string's array. Scheme strings are shared. */
    private static final int HEAP_IDENTITY_BYTES = 64;

    private static final int HEAP_LIST_BYTES = 40;

    private AclSizes() {}

    /** Returns the number of bytes that {@link Acl#writeList} writes if all characters are ASCII. The list may be null. */
    public static long encoded(List<Acl> list) {
        long bytes = Integer.BYTES;
        for (int i = 0; list != null && i < list.size(); i++) {
            AuthId identity = list.get(i).id();
            bytes += (long) ENCODED_ENTRY_BYTES + length(identity.scheme()) + length(identity.id());
        }
        return bytes;
    }

    /** Returns the additional bytes that non-ASCII characters need, beyond {@link #encoded}. Scans every character. */
    @SuppressWarnings("ReferenceEquality") // Only a shortcut: an equal identity gives the same result.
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

    /** Returns the approximate heap usage of a decoded ACL. */
    @SuppressWarnings("ReferenceEquality") // Only the shared instance needs no extra heap.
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

    /** Returns the heap usage of a string's characters: 1 byte each if all are Latin-1, and otherwise 2 bytes each. */
    private static long heap(String text) {
        int length = length(text);
        int latin1 = 0;
        while (latin1 < length && text.charAt(latin1) <= 0xff) {
            latin1++;
        }
        return HeapRegions.bytesOfArray(latin1 == length ? length : 2L * length);
    }
}
