package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.WatchEvent;
import io.paddock.common.protocol.AddWatchMode;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A watcher repeatedly loses its connection while znodes change. {@code -Dseconds=3600} runs for an hour. */
class CutConnectionsTest {

    private static final long NANOS = TimeUnit.SECONDS.toNanos(Long.getLong("seconds", 2));

    private final long seed = Long.getLong("seed", new SplittableRandom().nextLong());
    private final BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();

    @Test
    void aPersistentWatchGetsEachChangeOnceAndInOrder() throws Exception {
        SplittableRandom luck = new SplittableRandom(seed);
        try (TestEnsemble ensemble = TestEnsemble.of(3);
                Clients clients = new Clients()) {
            Client writer = clients.connect(ensemble.server(1).connectString()).client();
            Clients.One watcher = clients.connect(ensemble.server(2).connectString() + ","
                    + ensemble.server(3).connectString());
            watcher.now().addWatch("/", AddWatchMode.PERSISTENT_RECURSIVE, events::add);

            long cuts = 0;
            long znodes = 0;
            for (long start = System.nanoTime(); cuts == 0 || System.nanoTime() - start < NANOS; cuts++) {
                int count = luck.nextInt(1, 5);
                List<CompletableFuture<?>> writes = new ArrayList<>();
                for (int i = 0; i < count; i++) {
                    writes.addAll(live(writer, "/n" + (znodes + i)));
                }
                writes.get(luck.nextInt(writes.size())).join();
                ensemble.server(2).breakConnections();
                ensemble.server(3).breakConnections();
                live(writer, "/n" + (znodes + count)).forEach(CompletableFuture::join);
                for (int i = 0; i <= count; i++) {
                    expectLifeOf("/n" + znodes++);
                }
            }
            assertThat(events).isEmpty();
            System.out.println(cuts + " cuts, " + 3 * znodes + " changes, seed " + seed);
        }
    }

    private static List<CompletableFuture<?>> live(Client writer, String path) {
        return List.of(
                writer.create(NewNode.persistent(path)),
                writer.setData(path, new byte[1], Client.ANY_VERSION),
                writer.delete(path, Client.ANY_VERSION));
    }

    private void expectLifeOf(String path) throws InterruptedException {
        for (WatchEvent.Kind kind :
                List.of(WatchEvent.Kind.CREATED, WatchEvent.Kind.DATA_CHANGED, WatchEvent.Kind.DELETED)) {
            assertThat(events.poll(1, TimeUnit.MINUTES))
                    .as("-Dseed=%d", seed)
                    .isNotNull()
                    .extracting(WatchEvent::kind, WatchEvent::path)
                    .containsExactly(kind, path);
        }
    }
}
