package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Target;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Background clients that are unrelated to the measured load and should not slow it down. The measured load uses the
 * first target.
 */
final class BackgroundClients {
    private static final String QUEUE = "/queue";

    /** Their list just fits into a reply that clients take by default. */
    private static final int QUEUE_CHILDREN = 40_000;

    private static final int WATCHERS_PER_SERVER = 64;

    private BackgroundClients() {}

    /** That load, while a client of the last target lists a long queue again and again. */
    static Traffic.Load besideLister(Traffic.Load load) {
        Set<Target> filled = new HashSet<>();
        return (targets, nanos) -> {
            Target listed = targets.get(targets.size() - 1);
            try (FrameSocket lister = FrameSocket.withSession(listed.port())) {
                if (filled.add(listed)) {
                    ChildListLoads.fill(lister, QUEUE, QUEUE_CHILDREN);
                }
                AtomicBoolean over = new AtomicBoolean();
                CompletableFuture<Void> lists = Trial.meanwhile(() -> {
                    while (!over.get()) {
                        lister.ask(Frames.getChildren(QUEUE));
                    }
                    lister.ask(Frames.closeSession());
                });
                try {
                    return load.run(targets.subList(0, 1), nanos);
                } finally {
                    over.set(true);
                    lists.join();
                }
            }
        };
    }

    /** That load, while clients of all targets watch a znode that does not change. */
    static Traffic.Load besideWatchers(Traffic.Load load) {
        return (targets, nanos) -> {
            List<FrameSocket> watchers = new ArrayList<>();
            try {
                for (int i = 0; i < WATCHERS_PER_SERVER * targets.size(); i++) {
                    watchers.add(FrameSocket.withSession(
                            targets.get(i / WATCHERS_PER_SERVER).port()));
                    watchers.get(i).ask(Frames.exists(Paths.TOP, true));
                }
                return load.run(targets.subList(0, 1), nanos);
            } finally {
                for (FrameSocket watcher : watchers) {
                    try (watcher) {
                        watcher.ask(Frames.closeSession());
                    }
                }
            }
        };
    }
}
