package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Target;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/** Znodes with many children, as registries of services and queues are. */
final class LongLists {
    private static final String REGISTRY = "/registry";
    private static final int REGISTERED = 5_000;
    private static final int CHILDREN_PER_MULTI = 1_000;

    private LongLists() {}

    /** A few clients list the same znode, with its stat. A server gets the children in its first round, which is not counted. */
    static Traffic.Load reads() {
        Set<Target> filled = new HashSet<>();
        byte[] list = Frames.getChildrenWithStat(REGISTRY);
        Traffic.Load reads = Loads.closedLoop(() -> connection -> list, LongData.CONNECTIONS, 1);
        return (targets, nanos) -> {
            if (filled.add(targets.get(0))) {
                try (FrameSocket client = FrameSocket.withSession(targets.get(0).port())) {
                    fill(client, REGISTRY, REGISTERED);
                    client.ask(Frames.closeSession());
                }
            }
            return reads.run(targets, nanos);
        };
    }

    /** @param children a multiple of a thousand */
    static void fill(FrameSocket client, String parent, int children) throws IOException {
        client.ask(Frames.create(parent, new byte[0]));
        for (int first = 0; first < children; first += CHILDREN_PER_MULTI) {
            client.ask(Frames.createAll(
                    IntStream.range(first, first + CHILDREN_PER_MULTI)
                            .mapToObj(i -> parent + "/qn-" + (1_000_000_000 + i)),
                    new byte[0]));
        }
    }
}
