package io.paddock.client.transport;

import java.util.concurrent.ScheduledExecutorService;

/** The thread of a {@link ClientLoop}, and the factory for its connections. Thread-safe. */
interface IoThread {

    String NAME = "paddock-client-io";

    ScheduledExecutorService executor();

    boolean isCurrent();

    boolean isEnding();

    /** Not connected yet. */
    Pipe pipe(FrameChannel frames, String host, ChannelSetup setup);

    /** Behind the tasks that are due; does not wait for them. */
    void end();
}
