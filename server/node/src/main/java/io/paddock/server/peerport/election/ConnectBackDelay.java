package io.paddock.server.peerport.election;

/**
 * The backoff between two connect-back requests on the election port. Of two servers, only the server with the higher id opens the
 * connection that carries the votes. The other server sends a connect-back request (a "knock"): it opens a short connection, which asks the
 * peer to connect to it.
 *
 * <p>A peer ignores a request for a short time after it has opened its own connection. But a proxy may need longer than that to forward the
 * connection. Each request would then make the peer replace its connection before any vote has arrived. So the delay doubles with each
 * connection that delivered no message. The delay stays short while no connection arrives at all, for example while the peer cannot connect
 * yet.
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
    private boolean requestSent;

    private int doublings;

    /** Returns the delay, measured from the start of the last connection attempt. */
    int ms() {
        return requestSent ? KNOCK_MS << doublings : 0;
    }

    void onKnocked() {
        requestSent = true;
    }

    void onConnected() {
        doublings = Math.min(DOUBLINGS_MAX, doublings + 1);
    }

    /** Called when a message from the peer has arrived, or when the peer is unreachable. */
    void reset() {
        requestSent = false;
        doublings = 0;
    }
}
