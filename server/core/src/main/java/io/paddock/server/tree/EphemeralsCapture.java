package io.paddock.server.tree;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A frozen view of the ephemeral znodes of a {@link Tree}. Building millions of paths takes seconds, which would block the replica thread
 * for too long, so another thread builds them from this view. Immutable. The caller must close the capture, like a {@link TreeCapture}.
 */
public final class EphemeralsCapture implements AutoCloseable {

    private final Generations.Image image;
    private final Znodes znodes;
    private final Map<Long, int[]> bySession;

    EphemeralsCapture(Generations.Image image, Znodes znodes, Map<Long, int[]> bySession) {
        this.image = image;
        this.znodes = znodes;
        this.bySession = bySession;
    }

    /** Returns the paths of each session's ephemerals, in order of creation. */
    public Map<Long, List<String>> paths() {
        Map<Long, List<String>> paths = new LinkedHashMap<>();
        bySession.forEach((session, owned) -> paths.put(
                session,
                Arrays.stream(owned).mapToObj(n -> znodes.path(n).toString()).toList()));
        return paths;
    }

    @Override
    public void close() {
        image.close();
    }
}
