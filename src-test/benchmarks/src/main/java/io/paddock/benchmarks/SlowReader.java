package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;

/** A client that sends many requests and does not read the responses, as if its process had paused. */
final class SlowReader {
    /** More than a server has outstanding before it stops reading. */
    private static final int REQUESTS = 3_000;

    /** All replies together are more than sockets hold. */
    private static final int DATA_BYTES = 10_000;

    private SlowReader() {}

    /** That load of the others, meanwhile. */
    static Traffic.Load beside(Traffic.Load busy) {
        byte[] read = Frames.getData(Paths.TOP);
        return (targets, nanos) -> {
            try (FrameSocket slow = FrameSocket.withSession(targets.get(0).port())) {
                slow.ask(Frames.setData(Paths.TOP, new byte[DATA_BYTES]));
                slow.sendRepeatedly(read, REQUESTS);
                return busy.run(targets, nanos);
            }
        };
    }
}
