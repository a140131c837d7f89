package io.paddock.server.clientport;

import io.paddock.common.AuthId;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits the requests per second of each address and each identity, over all event loops. Each request reserves the next free time slot of
 * its address and its identities, so connections with the same address or identity share the rate fairly. Thread-safe.
 */
public final class RequestRates {

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A client that was idle may save up unused time slots for at most this long, and then use them in one burst. */
    private static final long BURST_NANOS = SECOND_NANOS;

    /** Bounds the work for a connection with thousands of identities. */
    private static final int IDENTITIES_MAX = 8;

    private volatile long addressSlotNanos;
    private volatile long identitySlotNanos;
    private final LongSupplier nanos;

    /** For each identity, the time at which its last reserved slot ends. An address is an identity of the scheme {@code ip}. */
    private final ConcurrentHashMap<AuthId, Long> reservedUntil = new ConcurrentHashMap<>();

    private final AtomicLong nextCleanupNanos;

    /** A rate of 0 or less means no limit. The clock must be monotonic. */
    public RequestRates(long perAddress, long perIdentity, LongSupplier nanos) {
        use(perAddress, perIdentity);
        this.nanos = nanos;
        this.nextCleanupNanos = new AtomicLong(nanos.getAsLong());
    }

    /** Sets the rates for the next request of every connection. A request that already waits keeps its time slot. */
    public void use(long perAddress, long perIdentity) {
        addressSlotNanos = perAddress > 0 ? SECOND_NANOS / perAddress : 0;
        identitySlotNanos = perIdentity > 0 ? SECOND_NANOS / perIdentity : 0;
    }

    boolean isLimited() {
        return addressSlotNanos > 0 || identitySlotNanos > 0;
    }

    /** Counts one request. Returns how long it must wait, at most {@code waitNanosMax}. */
    long reserve(List<AuthId> identities, long waitNanosMax) {
        long now = nanos.getAsLong();
        forgetIdle(now);
        long waitNanos = 0;
        for (int i = 0; i < Math.min(identities.size(), IDENTITIES_MAX); i++) {
            AuthId identity = identities.get(i);
            long slotNanos = identity.scheme().equals("ip") ? addressSlotNanos : identitySlotNanos;
            if (slotNanos > 0) {
                waitNanos = Math.max(waitNanos, reserve(identity, slotNanos, now, waitNanosMax));
            }
        }
        return Math.min(waitNanos, waitNanosMax);
    }

    /**
     * Returns the time until the request's slot ends. A request that would exceed the maximum wait reserves no slot, because the
     * backlog would otherwise grow without limit.
     */
    private long reserve(AuthId identity, long slotNanos, long now, long waitNanosMax) {
        long until = reservedUntil.compute(identity, (_, before) -> {
            long aheadNanos = before == null ? -BURST_NANOS : Math.max(before - now, -BURST_NANOS);
            return now + aheadNanos + (aheadNanos > waitNanosMax ? 0 : slotNanos);
        });
        return until - now;
    }

    private void forgetIdle(long now) {
        long due = nextCleanupNanos.get();
        if (now - due >= 0 && nextCleanupNanos.compareAndSet(due, now + BURST_NANOS)) {
            reservedUntil.values().removeIf(until -> now - until >= BURST_NANOS);
        }
    }

    /** Returns the number of addresses and identities that have sent requests recently. */
    int size() {
        return reservedUntil.size();
    }
}
