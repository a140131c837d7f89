package io.paddock.benchmarks.load;

import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.wire.WireInput;
import java.io.IOException;

/** A client that repeats a recipe. Its next request depends on the last response or event. */
public interface RecipeClient {

    /** What a dialogue says when it has gone through its recipe. */
    byte[] DONE = new byte[0];

    /** The first request of the recipe. */
    byte[] begin();

    /**
     * Takes a reply or an event.
     *
     * @return the next request, {@link #DONE}, or null to wait for an event
     * @throws IOException for an error that the recipe does not expect
     */
    byte[] next(ReplyHeader header, WireInput body) throws IOException;

    static void requireSuccess(ReplyHeader header) throws IOException {
        if (header.err() != 0) {
            throw new IOException("a reply has the error " + header.err());
        }
    }
}
