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

    /** A page is full once its encoded changes reach this size. */
    private static final int FULL_BYTES = 32 << 10;

    /** A page is also full once its ACL lists reach this size. */
    private static final int FULL_LIST_BYTES = 256 << 10;

    private static final WatchEventType[] TYPES = WatchEventType.values();

    private final WireOutput encoded = new WireOutput();

    /** The offset of each change. It is below {@link #FULL_BYTES}, so it fits into a char. */
    private final char[] starts = new char[ChangeIndex.CHANGES_MAX];

    private final List<List<Acl>> acls = new ArrayList<>();

    /**
     * The index of each list in {@link #acls}. Comparing by identity is enough, because the tree shares one object among equal lists. Never
     * iterated.
     */
    private final IdentityHashMap<List<Acl>, Integer> aclIndexes = new IdentityHashMap<>();

    /** The encoded size of the ACL lists. They count toward the page's size, because the tree may no longer reference them. */
    private long listBytes;

    private int count;
    private long lastZxid;

    /**
     * The index is built by the first reader that needs it, so that it does not slow down writes. Several readers may build it
     * concurrently, which is safe because it is immutable and all copies are equal. It takes one int for each level of each path, in
     * addition to {@link #bytes}.
     */
    private ChangeIndex index;

    boolean isFull() {
        return count == ChangeIndex.CHANGES_MAX || encoded.size() >= FULL_BYTES || listBytes >= FULL_LIST_BYTES;
    }

    long bytes() {
        return encoded.size() + listBytes;
    }

    long lastZxid() {
        return lastZxid;
    }

    @SuppressWarnings("EnumOrdinal") // The encoding is never persisted or sent.
    void add(Change change) {
        starts[count] = (char) encoded.size();
        index = null;
        encoded.int64(change.zxid()).int32(change.type().ordinal()).path(change.path());
        encoded.int32(indexOfAcl(change.acl())).int32(change.parent() == null ? -1 : indexOfAcl(change.parentAcl()));
        count++;
        lastZxid = change.zxid();
    }

    @SuppressWarnings("ReferenceEquality") // Comparing long lists is slow, and a duplicate entry does no harm.
    private int indexOfAcl(List<Acl> acl) {
        if (!acls.isEmpty() && acls.get(acls.size() - 1) == acl) {
            return acls.size() - 1;
        }
        Integer known = aclIndexes.putIfAbsent(acl, acls.size());
        if (known != null) {
            return known;
        }
        acls.add(acl);
        listBytes += AclSizes.encoded(acl);
        return acls.size() - 1;
    }

    /**
     * Calls the action for each change after {@code zxid} that the {@link ChangeIndex} has under these keys. Returns the number of changes
     * decoded.
     */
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

    /** Returns the encoded size of the changes that {@link #forEach} would pass to its action. */
    int bytesUnder(int[] keys, long zxid) {
        BitSet numbers = index().find(keys);
        int bytes = 0;
        for (int number = numbers.nextSetBit(0); number >= 0; number = numbers.nextSetBit(number + 1)) {
            if (BigEndian.int64(encoded.array(), starts[number]) > zxid) {
                bytes += (number + 1 < count ? starts[number + 1] : encoded.size()) - starts[number];
            }
        }
        return bytes;
    }

    private ChangeIndex index() {
        ChangeIndex known = index; // Read the field only once, because readers race on it.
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
        WireInput in = new WireInput(encoded.array(), starts[number], encoded.size());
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
        if (encoded.size() > 2 * FULL_BYTES) {
            encoded.release();
        }
        encoded.clear();
        acls.clear();
        aclIndexes.clear();
        listBytes = 0;
        count = 0;
        index = null;
    }
}
