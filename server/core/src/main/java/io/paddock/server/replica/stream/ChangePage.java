package io.paddock.server.replica.stream;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.wire.BigEndian;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.AclSizes;
import io.paddock.server.txn.Change;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;

/**
 * One page of {@link RecentChanges}, encoded as bytes. Each change consists of its zxid (int64), its type (int32), its
 * path, and the indexes of the znode's ACL and the parent's ACL (int32 each).
 *
 * <p>Guarded by the tree lock.
 */
final class ChangePage {

    /** A page that has so much takes no further change. */
    private static final int FULL_BYTES = 32 << 10;

    /** The same of its lists. */
    private static final int FULL_LIST_BYTES = 256 << 10;

    private static final WatchEventType[] TYPES = WatchEventType.values();

    private final WireOutput packed = new WireOutput();

    /** Where each change begins, which is below {@link #FULL_BYTES}. */
    private final char[] starts = new char[ChangeIndex.CHANGES_MAX];

    private final List<List<Acl>> acls = new ArrayList<>();

    /** In {@link #acls}: the tree has one object for each list. Never iterated. */
    private final IdentityHashMap<List<Acl>, Integer> places = new IdentityHashMap<>();

    /** Of its lists, as they are sent: the tree may let go of any. */
    private long listBytes;

    private int count;
    private long lastZxid;

    /** Made by the first reader that needs it, so that writes pay nothing. Several may do that at once: it is immutable, and any of them will do. It takes an int for each level of each path, beside {@link #bytes}. */
    private ChangeIndex index;

    boolean isFull() {
        return count == ChangeIndex.CHANGES_MAX || packed.size() >= FULL_BYTES || listBytes >= FULL_LIST_BYTES;
    }

    long bytes() {
        return packed.size() + listBytes;
    }

    long lastZxid() {
        return lastZxid;
    }

    @SuppressWarnings("EnumOrdinal") // The bytes never leave this object.
    void add(Change change) {
        starts[count] = (char) packed.size();
        index = null;
        packed.int64(change.zxid()).int32(change.type().ordinal()).path(change.path());
        packed.int32(placeOf(change.acl())).int32(change.parent() == null ? -1 : placeOf(change.parentAcl()));
        count++;
        lastZxid = change.zxid();
    }

    @SuppressWarnings("ReferenceEquality") // Lists can be long, and an entry too many does no harm.
    private int placeOf(List<Acl> acl) {
        if (!acls.isEmpty() && acls.get(acls.size() - 1) == acl) {
            return acls.size() - 1;
        }
        Integer known = places.putIfAbsent(acl, acls.size());
        if (known != null) {
            return known;
        }
        acls.add(acl);
        listBytes += AclSizes.encoded(acl);
        return acls.size() - 1;
    }

    /** Shows the changes behind that zxid that the {@link ChangeIndex} has under these keys. Answers how many it has decoded. */
    int forEach(int[] keys, long zxid, Consumer<Change> action) {
        BitSet numbers = index().find(keys);
        for (int number = numbers.nextSetBit(0); number >= 0; number = numbers.nextSetBit(number + 1)) {
            Change change = read(number);
            if (change.zxid() > zxid) {
                action.accept(change);
            }
        }
        return numbers.cardinality();
    }

    /** Of the changes that {@link #forEach} would show. */
    int bytesUnder(int[] keys, long zxid) {
        BitSet numbers = index().find(keys);
        int bytes = 0;
        for (int number = numbers.nextSetBit(0); number >= 0; number = numbers.nextSetBit(number + 1)) {
            if (BigEndian.int64(packed.array(), starts[number]) > zxid) {
                bytes += (number + 1 < count ? starts[number + 1] : packed.size()) - starts[number];
            }
        }
        return bytes;
    }

    private ChangeIndex index() {
        ChangeIndex known = index; // Read once: nothing orders it among the readers.
        if (known == null) {
            ChangeIndex.Builder builder = new ChangeIndex.Builder();
            for (int number = 0; number < count; number++) {
                Change change = read(number);
                builder.add(change.path(), change.parent() != null);
            }
            known = builder.build();
            index = known;
        }
        return known;
    }

    private Change read(int number) {
        WireInput in = new WireInput(packed.array(), starts[number], packed.size());
        long zxid = in.int64();
        WatchEventType type = TYPES[in.int32()];
        Path path = in.path();
        List<Acl> acl = acls.get(in.int32());
        int parentAcl = in.int32();
        return parentAcl < 0
                ? new Change(type, path, acl, null, null, zxid)
                : new Change(type, path, acl, path.parent(), acls.get(parentAcl), zxid);
    }

    void clear() {
        if (packed.size() > 2 * FULL_BYTES) {
            packed.release();
        }
        packed.clear();
        acls.clear();
        places.clear();
        listBytes = 0;
        count = 0;
        index = null;
    }
}
