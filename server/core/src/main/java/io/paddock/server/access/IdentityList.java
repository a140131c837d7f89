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
 * The identities of a connection that has many, without duplicates. A client sends all its credentials again whenever
 * it connects, and each waiting request keeps the list as it was when the request arrived. So a list with one more
 * identity shares the array of its predecessor, and is created in constant time.
 *
 * <p>Immutable: no array element below a list's size is ever written again.
 */
public final class IdentityList extends AbstractList<AuthId> implements RandomAccess {

    /** Fewer are copied. */
    private static final int SHARED_FROM = 16;

    private final AuthId[] identities;
    private final int size;
    private final long bytes;

    /** Where each stands in the longest list that was made from the same beginning. Guarded by itself, with the array beyond that. */
    private final Map<AuthId, Integer> places;

    private IdentityList(AuthId[] identities, int size, long bytes, Map<AuthId, Integer> places) {
        this.identities = identities;
        this.size = size;
        this.bytes = bytes;
        this.places = places;
    }

    /** The same list if it has that identity. */
    static List<AuthId> with(List<AuthId> who, AuthId added) {
        if (who.contains(added)) {
            return who;
        }
        IdentityList longer = who instanceof IdentityList shared ? shared.tryExtend(added) : null;
        if (longer != null) {
            return longer;
        }
        AuthId[] all = who.toArray(new AuthId[who.size() + 1]);
        all[who.size()] = added;
        if (all.length < SHARED_FROM) {
            return List.of(all);
        }
        Map<AuthId, Integer> places = new HashMap<>();
        for (int i = 0; i < all.length; i++) {
            places.put(all[i], i);
        }
        return new IdentityList(all, all.length, bytes(who) + bytes(added), places);
    }

    /** Null if another list was made of this one already. */
    private IdentityList tryExtend(AuthId added) {
        synchronized (places) {
            if (places.size() != size) {
                return null;
            }
            AuthId[] all = size < identities.length ? identities : Arrays.copyOf(identities, 2 * size);
            all[size] = added;
            places.put(added, size);
            return new IdentityList(all, size + 1, bytes + bytes(added), places);
        }
    }

    /** What they take in a packet between servers. */
    public static long bytes(List<AuthId> who) {
        if (who instanceof IdentityList shared) {
            return shared.bytes;
        }
        long sum = 0;
        for (AuthId identity : who) {
            sum += bytes(identity);
        }
        return sum;
    }

    private static long bytes(AuthId identity) {
        return 2L * Integer.BYTES + identity.scheme().length() + identity.id().getBytes(StandardCharsets.UTF_8).length;
    }

    @Override
    public boolean contains(Object identity) {
        synchronized (places) {
            return places.getOrDefault(identity, size) < size;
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
