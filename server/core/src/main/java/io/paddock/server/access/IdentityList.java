package io.paddock.server.access;

import io.paddock.common.AuthId;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * A duplicate-free list of identities, for a connection that has many of them. A client sends all its credentials again whenever it
 * connects, and each waiting request keeps the list as it was when the request arrived. So a list with one more identity shares the array
 * of its predecessor, and is created in constant time.
 *
 * <p>Immutable: no array element below a list's size is ever written again.
 */
public final class IdentityList extends AbstractList<AuthId> implements RandomAccess {

    /** Lists shorter than this are copied instead of sharing an array. */
    private static final int SHARED_SIZE_MIN = 16;

    private final AuthId[] identities;
    private final int size;
    private final long bytes;

    /**
     * Maps each identity to its index in the longest list that shares this map. The map's monitor guards the map and all appends to the
     * array.
     */
    private final Map<AuthId, Integer> indexes;

    private IdentityList(AuthId[] identities, int size, long bytes, Map<AuthId, Integer> indexes) {
        this.identities = identities;
        this.size = size;
        this.bytes = bytes;
        this.indexes = indexes;
    }

    /** Returns the list with the identity appended, or the same list if it already contains the identity. */
    static List<AuthId> with(List<AuthId> list, AuthId added) {
        if (list.contains(added)) {
            return list;
        }
        IdentityList longer = list instanceof IdentityList shared ? shared.tryExtend(added) : null;
        if (longer != null) {
            return longer;
        }
        AuthId[] all = list.toArray(new AuthId[list.size() + 1]);
        all[list.size()] = added;
        if (all.length < SHARED_SIZE_MIN) {
            return List.of(all);
        }
        Map<AuthId, Integer> indexes = new HashMap<>();
        for (int i = 0; i < all.length; i++) {
            indexes.put(all[i], i);
        }
        return new IdentityList(all, all.length, bytes(list) + bytes(added), indexes);
    }

    /** Returns a list with the identity appended, or null if this list has already been extended. */
    private IdentityList tryExtend(AuthId added) {
        synchronized (indexes) {
            if (indexes.size() != size) {
                return null;
            }
            AuthId[] all = size < identities.length ? identities : Arrays.copyOf(identities, 2 * size);
            all[size] = added;
            indexes.put(added, size);
            return new IdentityList(all, size + 1, bytes + bytes(added), indexes);
        }
    }

    /** Returns the encoded size of the identities in a packet between servers. */
    public static long bytes(List<AuthId> list) {
        if (list instanceof IdentityList shared) {
            return shared.bytes;
        }
        long sum = 0;
        for (AuthId identity : list) {
            sum += bytes(identity);
        }
        return sum;
    }

    private static long bytes(AuthId identity) {
        return 2L * Integer.BYTES + identity.scheme().length() + identity.id().getBytes(StandardCharsets.UTF_8).length;
    }

    @Override
    public boolean contains(Object identity) {
        synchronized (indexes) {
            return indexes.getOrDefault(identity, size) < size;
        }
    }

    @Override
    public AuthId get(int index) {
        return identities[Objects.checkIndex(index, size)];
    }

    @Override
    public int size() {
        return size;
    }
}
