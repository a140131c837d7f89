package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Target;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Workloads on znodes with many children, such as service registries and queues. */
final class ChildListLoads {
    private static final String REGISTRY = "/registry";
    private static final String PARTS = "/parts";
    private static final int TABLES = 300;
    private static final int REGISTERED = 5_000;
    private static final int CHILDREN_PER_MULTI = 1_000;

    private ChildListLoads() {}

    /** A few clients list the same znode, with its stat. */
    static Traffic.Load reads() {
        byte[] list = Frames.getChildrenWithStat(REGISTRY);
        return on(
                List.of(REGISTRY),
                REGISTERED,
                Loads.closedLoop(() -> connection -> list, LargeValueLoads.CONNECTIONS, 1));
    }

    /** A few clients list many znodes, one after the other. */
    static Traffic.Load rounds() {
        List<String> tables =
                IntStream.range(0, TABLES).mapToObj(i -> "/table-" + i).toList();
        List<byte[]> lists = tables.stream().map(Frames::getChildrenWithStat).toList();
        return on(
                tables,
                CHILDREN_PER_MULTI,
                Loads.closedLoop(() -> Requests.inTurn(lists), LargeValueLoads.CONNECTIONS, 1));
    }

    /** One handle that threads share: some of them write, as many list the same znode. */
    static Traffic.Load betweenWrites() {
        List<byte[]> frames = List.of(
                Frames.setData(Paths.TOP, new byte[TrafficServers.DATA_BYTES]), Frames.getChildrenWithStat(PARTS));
        return on(List.of(PARTS), REGISTERED, Loads.closedLoop(() -> Requests.inTurn(frames), 1, 100));
    }

    /** A server gets those znodes in its first round, which is not counted. */
    private static Traffic.Load on(List<String> parents, int children, Traffic.Load load) {
        Set<Target> filled = new HashSet<>();
        return (targets, nanos) -> {
            if (filled.add(targets.get(0))) {
                try (FrameSocket client = FrameSocket.withSession(targets.get(0).port())) {
                    for (String parent : parents) {
                        fill(client, parent, children);
                    }
                    client.ask(Frames.closeSession());
                }
            }
            return load.run(targets, nanos);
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
