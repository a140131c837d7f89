package io.paddock.client.transport;

import java.util.concurrent.ScheduledExecutorService;

/** The I/O thread of a {@link ClientLoop}, and the factory for its connections. Thread-safe. */
interface IoThread {

    String NAME = "paddock-client-io";

    ScheduledExecutorService executor();

    boolean isCurrent();

    /** Returns whether the thread is shutting down or has terminated. */
    boolean isEnding();

    /** Creates the byte stream for a new connection. It is not connected yet. */
    Pipe pipe(FrameChannel frames, String host, ChannelSetup setup);

    /** Stops the thread after the tasks that are already due. Does not wait for those tasks. */
    void end();
}
