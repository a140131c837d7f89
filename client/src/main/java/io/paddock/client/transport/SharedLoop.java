package io.paddock.client.transport;

/**
 * The loop of all clients that bring none: started by the first, ended by the last. Thread-safe.
 */
public final class SharedLoop {

    private static ClientLoop loop;
    private static int users;

    private SharedLoop() {}

    /** The loop, for one more user, who gives it back by {@link #release}. */
    public static synchronized ClientLoop acquire() {
        if (users == 0) {
            loop = ClientLoop.open();
        }
        users++;
        return loop;
    }

    /** Opens a light loop that {@link #release} closes. */
    public static ClientLoop openSingleUse() {
        return new ClientLoop(true, true);
    }

    /** A client has stopped using this loop. A loop that the application has opened stays open. */
    public static synchronized void release(ClientLoop used) {
        if (used.singleUse) {
            used.close();
        } else if (used == loop && --users == 0) {
            loop.close();
            loop = null;
        }
    }
}
