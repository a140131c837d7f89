package io.paddock.server.peerport.election;

/**
 * The backoff between two connect-back requests. Such a request, called a knock in the code, is a short connection that asks the peer
 * to connect to this server.
 *
 * <p>A peer ignores a request while its own connection is new, but a proxy may take longer than that to forward a connection. Each
 * request would then replace the connection that an earlier request caused, before any vote arrives. So the delay doubles with each
 * connection that delivered nothing. It stays short while no connection arrives, for example while the peer cannot connect yet.
 *
 * <p>Owned by the event loop.
 */
final class ConnectBackDelay {

    /**
     * The minimum time that a peer gets to connect back. A connection younger than this may have been opened while a request was in
     * flight.
     */
    static final int KNOCK_MS = 500;

    private static final int DOUBLINGS_MAX = 3;

    /** True if the last connection attempt delivered a connect-back request, and no message has arrived since. */
    private boolean knocked;

    private int doublings;

    /** Returns the delay, measured from the start of the last connection attempt. */
    int ms() {
        return knocked ? KNOCK_MS << doublings : 0;
    }

    void onKnocked() {
        knocked = true;
    }

    void onConnected() {
        doublings = Math.min(DOUBLINGS_MAX, doublings + 1);
    }

    /** Called when a message from the peer has arrived, or when the peer is unreachable. */
    void reset() {
        knocked = false;
        doublings = 0;
    }
}
