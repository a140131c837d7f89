package io.paddock.server.session;

import static io.paddock.server.session.Client.getData;
import static io.paddock.server.session.Client.setData;
import static io.paddock.server.session.Client.watchData;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Races between the replica and an event loop that is in the middle of a burst. */
class TreeLockRacesTest {

    private final ShardBench bench = new ShardBench();
    private final Client client = bench.connected();

    /** The client would come back with the zxid of that read, and nobody would know that it has missed an event. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void wheneverTheTermEndsNoReadOvertakesItsEvent(int questionsInTheTerm) {
        Client writer = bench.connected();
        writer.ok(Client.create("/a"));
        client.ok(watchData("/a"));
        writer.send(setData("/a", "new"));
        writer.endBurst();
        bench.deliver();

        AtomicInteger left = new AtomicInteger(questionsInTheTerm);
        bench.gate.onEntering = bench::sync;
        bench.gate.onAsked = () -> bench.gate.open = left.getAndDecrement() > 0;
        client.send(getData("/a"));
        client.endBurst();

        List<String> told = client.takenFrames().stream()
                .map(frame -> frame.event() == null ? "data" : "event")
                .toList();
        assertThat(told).isIn(List.of(), List.of("event"), List.of("event", "data"));
    }

    @Test
    void aLoopThatIsSlowerThanTheReplicaCatchesUpUnderTheTreeLock() {
        client.send(11, Client.create("/a"));
        client.endBurst();
        bench.deliver();
        bench.sync();

        AtomicInteger links = new AtomicInteger();
        bench.onPassed = () -> {
            if (!bench.gate.isEntered() && links.incrementAndGet() < 1_000) {
                bench.sync();
            }
        };
        int before = bench.gate.passages;
        bench.publish();

        assertThat(links).hasValueLessThan(10);
        assertThat(bench.gate.passages).isEqualTo(before + 1);
        assertThat(client.taken()).containsExactly("11:OK");
    }
}
