package io.paddock.server.zab.peer;

import java.util.ArrayDeque;

/**
 * Limits the bytes that a server has in flight to another server, so that a packet waits behind them for about
 * {@link ZabOptions#queueMs} at most (decision 0052).
 *
 * <p>The sender puts <em>probes</em> between its writes, and the receiver responds to each one without waiting for its disk. A response
 * proves that all earlier bytes have left every buffer and relay on the way. A probe on a connection that is empty in both directions measures the <em>base</em>
 * round trip, and whatever a later probe takes longer is queueing. The window is what the connection delivers in the base round trip plus
 * the allowed queueing time.
 *
 * <p>Writes that arrive at the connection's own pace cause no queue, however slow it is. So the window grows only with the measured bandwidth.
 *
 * <p>A pause of either server also delays probes, but only once. So the window shrinks only if the probes stay late.
 *
 * <p>Owned by the replica thread.
 */
public final class LinkWindow {

    /** The first and the smallest window. A write of any size may be sent while the window is not full. */
    public static final long BYTES_MIN = 32 << 10;

    /** Per round trip, while there is hardly a queue. Probes are half a window apart, so a factor above 2 also makes them rare. */
    private static final int GROWTH = 3;

    /** The header of a write's packet, and its COMMIT. */
    private static final int OVERHEAD_BYTES = 40;

    /** A probe or a response behind more bytes than this may have waited for them, so it says little about the base round trip. */
    private static final long QUIET_BYTES_MAX = BYTES_MIN / 4;

    private static final long UNKNOWN = -1;

    /** The counts and times are those at the moment when the probe was sent. */
    private record Probe(
            long number,
            long sentMs,
            long sentBytes,
            long inFlightBytes,
            long receivedBytes,
            long sendingSinceMs,
            long deliveringSinceMs) {

        /**
         * How long the bytes in flight took. The probe's own round trip says too little, because most of them may have arrived before it left.
         * Responses that were held up arrive close together, but the bytes cannot have arrived faster than they were sent.
         */
        long deliveryMs(long nowMs) {
            return Math.max(nowMs - deliveringSinceMs, sentMs - sendingSinceMs);
        }
    }

    private final long queueMs;
    private final long validMs;
    private final long overdueMs;
    private final ArrayDeque<Probe> probes = new ArrayDeque<>();

    private long sentBytes;
    private long probedBytes;
    private long deliveredBytes;
    private long receivedBytes;

    /** When the last probe that confirmed bytes was sent, or the next write if nothing was in flight. */
    private long sendingSinceMs;
    /** When that probe returned, or when that write was sent. */
    private long deliveringSinceMs;

    private long windowBytes = BYTES_MIN;
    private long measuredMs;
    private long baseMs = UNKNOWN;
    private long lastResponseMs;
    private long lastRoundTripMs;
    /** All probes since this time have been late; {@link Long#MAX_VALUE} if the last one was on time. */
    private long lateSinceMs = Long.MAX_VALUE;
    /** How long the last probe behind a substantial amount of writes was queued. */
    private long busyQueuedMs;

    /**
     * True if even the smallest window takes too long. Either the connection is very slow or its round trip has grown, and only a probe on
     * the empty connection can tell which.
     */
    private boolean draining;

    public LinkWindow(ZabOptions options) {
        this.queueMs = options.queueMs();
        this.overdueMs = options.confirmationTimeoutMs();
        this.validMs = options.syncLimitMs();
    }

    public boolean isFull() {
        return draining ? inFlightBytes() > 0 : inFlightBytes() >= windowBytes;
    }

    /**
     * Whether this connection is clearly better than that one: it has bandwidth to spare, it has more than twice the bandwidth, or the other
     * has stalled or is far behind.
     */
    public boolean outpaces(LinkWindow other, long nowMs) {
        long otherQueuedMs = other.probes.isEmpty() ? 0 : nowMs - other.probes.peek().sentMs - other.baseMs;
        return busyQueuedMs <= queueMs / GROWTH
                || windowBytes > 2 * other.windowBytes
                || otherQueuedMs > overdueMs + 2 * busyQueuedMs;
    }

    private long inFlightBytes() {
        return sentBytes - deliveredBytes;
    }

    /** Whether a probe must precede the next write, which has that size, to measure the base round trip. */
    public boolean needsProbeBefore(long bytes) {
        boolean isFirst = baseMs == UNKNOWN && probes.isEmpty();
        return isFirst ? inFlightBytes() + bytes > QUIET_BYTES_MAX : draining && inFlightBytes() == 0;
    }

    public void onSent(long bytes, long nowMs) {
        if (inFlightBytes() == 0) {
            sendingSinceMs = nowMs;
            deliveringSinceMs = nowMs;
        }
        sentBytes += bytes + OVERHEAD_BYTES;
    }

    /** A write has arrived in the other direction. */
    public void onReceived(long bytes) {
        receivedBytes += bytes;
    }

    /** Ask after each write and each response. A full window then always has a probe in flight. */
    public boolean needsProbe() {
        long unprobedBytes = sentBytes - probedBytes;
        return unprobedBytes >= windowBytes / 2 || (draining && unprobedBytes > 0 && probes.isEmpty());
    }

    /** Whether a periodic probe could change anything. Without one, a long trickle of writes would count as one burst. */
    public boolean needsPeriodicProbe() {
        return sentBytes > probedBytes || windowBytes > BYTES_MIN;
    }

    /** The number must be higher than that of every earlier probe. */
    public void onProbeSent(long number, long nowMs) {
        probes.add(
                new Probe(number, nowMs, sentBytes, inFlightBytes(), receivedBytes, sendingSinceMs, deliveringSinceMs));
        probedBytes = sentBytes;
        draining &= inFlightBytes() > 0;
    }

    /** The receiver has responded to all probes up to that number. */
    public void onResponse(long number, long nowMs) {
        while (!probes.isEmpty() && probes.peek().number <= number) {
            Probe probe = probes.remove();
            if (probe.sentBytes > deliveredBytes) {
                deliveredBytes = probe.sentBytes;
                sendingSinceMs = probe.sentMs;
                deliveringSinceMs = nowMs;
            }
            adapt(probe, nowMs);
        }
    }

    private void adapt(Probe probe, long nowMs) {
        long bytes = probe.inFlightBytes;
        long ownMs = nowMs - probe.sentMs;
        // A probe that was sent late during a long write returns soon, but the previous probe shows how long those
        // bytes took.
        long roundTripMs = bytes > 0 && probe.sentMs <= lastResponseMs ? Math.max(ownMs, lastRoundTripMs) : ownMs;
        lastResponseMs = nowMs;
        lastRoundTripMs = ownMs;

        boolean wasLate = roundTripMs > baseMs + queueMs;
        lateSinceMs = wasLate ? Math.min(lateSinceMs, probe.sentMs) : Long.MAX_VALUE;
        boolean staysLate = nowMs - lateSinceMs > overdueMs / 2;
        boolean wasAlone = bytes == 0 && receivedBytes - probe.receivedBytes <= QUIET_BYTES_MAX;
        if (wasAlone || baseMs == UNKNOWN || ownMs < baseMs) {
            baseMs = ownMs;
        }
        long queuedMs = roundTripMs - baseMs;
        busyQueuedMs = bytes >= BYTES_MIN / 2 ? queuedMs : busyQueuedMs;
        long tookMs = Math.max(1, Math.max(roundTripMs, probe.deliveryMs(nowMs)));
        long allowedMs = (queuedMs <= queueMs / GROWTH ? GROWTH * baseMs : baseMs) + queueMs;
        long fitsBytes = Math.min(GROWTH * bytes, bytes * allowedMs / tookMs);
        // A window that the writers have not needed for long says nothing about the connection any more.
        if (staysLate || fitsBytes >= windowBytes || (!wasLate && nowMs - measuredMs > validMs)) {
            windowBytes = Math.max(BYTES_MIN, fitsBytes);
            measuredMs = nowMs;
        }
        draining = queuedMs > queueMs && (draining || (staysLate && bytes >= BYTES_MIN && fitsBytes < BYTES_MIN));
    }
}
