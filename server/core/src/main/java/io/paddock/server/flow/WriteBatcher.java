package io.paddock.server.flow;

/**
 * Decides whether writes go to the replica at once or wait for the writes of other clients (decision 0017).
 *
 * <p>After a commit, synchronous clients send their next writes at slightly different times. In an ensemble a batch costs 3 fsyncs and
 * about 30 thread hand-offs, whatever its size, so the first write waits for the others. It waits only for clients that have just received
 * a response and that reacted quickly to the previous one. A single client therefore never waits.
 *
 * <p>Owned by the event loop. Times are monotonic nanoseconds.
 */
public final class WriteBatcher {

    /** The batcher's state for one connection. */
    public static final class Client {
        /** True if all requests have responses, the last request was a write, and no request has arrived since. */
        private boolean idle;

        private long idleSinceNanos;
        private boolean reactsQuickly;
        private long expectedInRound;
    }

    /** A batch of this size does not wait. */
    public static final int WRITES_MAX = 64;

    /** A client that sends a request within this time after a response is expected to do so again. */
    static final long QUICK_NANOS = 1_000_000;

    /** The wait ends when no request has arrived for this long. */
    static final long GAP_NANOS = 100_000;

    static final long WAIT_NANOS_MAX = 1_000_000;

    /**
     * Identifies the current set of expected clients. A client is expected if it has just received a response and will probably send
     * another write soon. The number is incremented when the batcher gives up waiting, which clears the set.
     */
    private long round = 1;

    private int expectedClients;
    private long lastResponseNanos;
    private long lastRequestNanos;
    private boolean waiting;
    private long waitingSinceNanos;

    /** Called when the client's last outstanding request, a write, has received its response. */
    public void onIdle(Client client, long nowNanos) {
        lastResponseNanos = nowNanos;
        client.idle = true;
        client.idleSinceNanos = nowNanos;
        if (client.reactsQuickly && client.expectedInRound != round) {
            client.expectedInRound = round;
            expectedClients++;
        }
    }

    public void onRequest(Client client, long nowNanos) {
        lastRequestNanos = nowNanos;
        if (client.idle) {
            client.idle = false;
            client.reactsQuickly = nowNanos - client.idleSinceNanos <= QUICK_NANOS;
            stopExpecting(client);
        }
    }

    public void stopExpecting(Client client) {
        if (client.expectedInRound == round) {
            client.expectedInRound = 0;
            expectedClients--;
        }
    }

    /** Returns false if the caller must submit its writes now. */
    public boolean shouldWait(int writes, long nowNanos) {
        if (!waiting) {
            waitingSinceNanos = nowNanos;
        }
        waiting = expectedClients > 0
                && writes < WRITES_MAX
                && nowNanos - lastResponseNanos < QUICK_NANOS
                && nowNanos - lastRequestNanos < GAP_NANOS
                && nowNanos - waitingSinceNanos < WAIT_NANOS_MAX;
        if (!waiting && writes < WRITES_MAX) {
            expectedClients = 0;
            round++;
        }
        return waiting;
    }

    /** Called when the caller has submitted its writes, with or without calling {@link #shouldWait} first. */
    public void onSubmitted() {
        waiting = false;
    }

    public boolean isWaiting() {
        return waiting;
    }

    /** Returns when to call {@link #shouldWait} again, or 0 if no write is waiting. */
    public long deadlineNanos() {
        return waiting ? (lastRequestNanos + GAP_NANOS) | 1 : 0;
    }
}
