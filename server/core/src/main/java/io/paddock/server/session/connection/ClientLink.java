package io.paddock.server.session.connection;

import io.paddock.common.AuthId;
import io.paddock.server.flow.Transport;
import java.util.List;

/**
 * The network connection of one client, as the session layer sees it. It is called by the shard ({@code SessionShard}) that manages the
 * connections of its event loop, and only on that loop's thread.
 */
public interface ClientLink extends Transport {

    /** The heap usage of a connection without TLS: its socket, its queues, its response buffer, and a few watches. */
    int PLAIN_HEAP_BYTES = 4 << 10;

    /** Estimates the heap usage of the connection, excluding additional watches and identities. */
    default int heapBytes() {
        return PLAIN_HEAP_BYTES;
    }

    /** Returns the number of open connections from this client's address, including this connection. */
    default int connectionsOfAddress() {
        return 1;
    }

    /** Returns true if the client has connected from a loopback address. */
    default boolean isLoopback() {
        return false;
    }

    /** Returns true if the client is a page of the web console. */
    default boolean isConsole() {
        return false;
    }

    /** Makes {@link #close} behave as {@link #closeOutput}, because the client must receive the last response. */
    default void lingerOnClose() {}

    /** Queues a copy of these bytes. */
    void send(byte[] bytes, int from, int length);

    void flush();

    /** Performs a SASL step. Returns null if the step completes asynchronously; the transport then passes the result to the shard later. */
    SaslStepResult login(byte[] token, List<AuthId> identities);

    /**
     * Passes an auth packet to a custom authentication provider. The transport gives the result to the shard later, never during this call.
     * Returns false if no provider has this scheme.
     */
    default boolean tryAskProvider(String scheme, byte[] credentials, List<AuthId> identities) {
        return false;
    }

    /** Closes the connection after all flushed output has been sent. */
    void close();

    /**
     * Like {@link #close}, but discards input until the client closes its end. A socket that is closed while its client still sends is
     * reset, and the client may then lose responses that it has not read.
     *
     * @param onClosed runs on the event loop when the transport is closed
     */
    default void closeOutput(Runnable onClosed) {
        close();
        onClosed.run();
    }
}
