package io.paddock.server.peerport.election;

/**
 * How long a knock is left to be answered before the next. A proxy may take longer to pass a new connection on than the peer holds one for young: then each
 * knock replaces the connection that an earlier one has asked for, before a vote is through. So the time doubles with each connection on which nothing was
 * heard. While none comes, as when the peer cannot dial yet, it stays short.
 *
 * <p>Owned by the event loop.
 */
final class KnockPace {

    /** What a knock takes to be answered, at least; and how young a connection is that may have crossed one. */
    static final int KNOCK_MS = 500;

    private static final int DOUBLINGS_MAX = 3;

    /** The last dial was a knock that has arrived, and nothing was heard since. */
    private boolean knocked;

    private int doublings;

    /** From the beginning of the last dial. */
    int ms() {
        return knocked ? KNOCK_MS << doublings : 0;
    }

    void onKnocked() {
        knocked = true;
    }

    void onConnected() {
        doublings = Math.min(DOUBLINGS_MAX, doublings + 1);
    }

    /** The peer was heard, or cannot be dialled. */
    void reset() {
        knocked = false;
        doublings = 0;
    }
}
