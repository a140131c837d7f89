package io.paddock.server.peerport.election;

/**
 * The backoff between two knocks. A knock is a short connection that asks the peer to connect back.
 *
 * <p>A proxy may take longer to forward a new connection than the peer treats a connection as new. Each knock would
 * then replace the connection that an earlier knock requested, before any vote arrives. So the delay doubles with each
 * connection that delivered nothing. It stays short while no connection arrives, for example while the peer cannot
 * connect yet.
 *
 * <p>Owned by the event loop.
 */
final class ConnectBackDelay {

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
