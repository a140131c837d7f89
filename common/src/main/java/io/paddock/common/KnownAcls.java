package io.paddock.common;

import io.paddock.common.wire.WireInput;
import java.util.List;

/**
 * Caches recently decoded ACLs by their encoded bytes. Applications use the same few ACLs for most znodes, and decoding allocates 5 objects
 * per entry.
 *
 * <p>Thread-safe: each slot holds an immutable value, so a thread that reads a stale slot merely decodes the ACL again.
 */
final class KnownAcls {

    private static final int SLOTS = 64;

    /** The size limit of a cached ACL, about 150 entries. It keeps the whole cache below 4 MB. */
    private static final int BYTES_MAX = 8 << 10;

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Known(byte[] encoded, List<Acl> list) {}

    private static final Known[] KNOWN = new Known[SLOTS];

    private KnownAcls() {}

    /** Reads an ACL like {@link Acl#readList}, but returns the cached list if there is one. */
    static List<Acl> read(WireInput in) {
        int length = lengthOf(in.copy());
        if (length > BYTES_MAX) {
            return decode(in);
        }
        int slot = in.hashOfNext(length) & (SLOTS - 1);
        Known known = KNOWN[slot];
        if (known == null || !in.skipIf(known.encoded)) {
            known = new Known(in.copyOfNext(length), decode(in));
            KNOWN[slot] = known;
        }
        return known.list;
    }

    /** Returns the encoded length of the ACL, or stops once it exceeds {@link #BYTES_MAX}. Throws the same exceptions as {@link #decode}. */
    private static int lengthOf(WireInput list) {
        int from = list.position();
        for (int left = list.int32(); left > 0 && list.position() - from <= BYTES_MAX; left--) {
            list.int32();
            list.skipString();
            list.skipString();
        }
        return list.position() - from;
    }

    private static List<Acl> decode(WireInput in) {
        List<Acl> list = in.vector(Acl::read);
        return list == null ? null : List.copyOf(list);
    }
}
