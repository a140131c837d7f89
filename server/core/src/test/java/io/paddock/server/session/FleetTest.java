package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.SetWatches;
import io.paddock.server.flow.WorkBudget;
import io.paddock.server.session.notify.DeferredWatchRemoval;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many clients, each with many watches, connect and disconnect at the same time. */
@Tag("long")
class FleetTest {
    private static final int PATHS = 3_000;
    private static final int CLIENTS = 2 * WorkBudget.BURST_HOLDS * WorkBudget.HOLD_STEPS / PATHS + 20;
    private static final List<Path> MISSING =
            IntStream.range(0, PATHS).mapToObj(i -> Path.of("/missing" + i)).toList();
    private static final SetWatches ALL =
            new SetWatches(OpCode.SET_WATCHES, 0, List.of(), MISSING, List.of(), List.of(), List.of());

    private final ShardBench bench = new ShardBench();
    private final Client other = bench.connected();
    private final List<Client> fleet =
            Stream.generate(bench::connected).limit(CLIENTS).toList();

    @Test
    void aSmallReadOvertakesClientsThatRestoreTheirWatches() {
        fleet.forEach(each -> each.send(ALL));
        bench.shard.endOfBurst();

        other.send(Client.getData("/"));
        bench.shard.endOfBurst();

        assertThat(other.takenFrames()).hasSize(1);
        assertThat(fleet.get(CLIENTS - 1).takenFrames()).isEmpty();
        finish();
        assertThat(bench.shard.watchCount()).isEqualTo(CLIENTS * PATHS);
    }

    @Test
    void aSmallReadOvertakesClientsThatHaveMissedManyEvents() {
        MISSING.forEach(path -> other.ok(Client.create(path.toString())));
        fleet.forEach(each -> each.send(missedBelow(Path.ROOT)));
        bench.shard.endOfBurst();

        other.send(Client.getData("/"));
        bench.shard.endOfBurst();

        assertThat(other.takenFrames()).hasSize(1);
        assertThat(fleet.get(CLIENTS - 1).takenFrames()).isEmpty();
        finish();
        assertThat(fleet.get(CLIENTS - 1).takenFrames()).hasSize(PATHS + 1);
    }

    @Test
    void onlyAClientThatHasMissedManyEventsWaitsForOutputMemory() {
        MISSING.forEach(path -> other.ok(Client.create(path.toString())));
        bench.outbound.exhaust();
        fleet.get(0).send(missedBelow(Path.ROOT));
        fleet.get(1).send(missedBelow(MISSING.get(7)));
        bench.shard.endOfBurst();
        assertThat(fleet.get(0).takenFrames()).isEmpty();
        assertThat(fleet.get(1).takenFrames()).as("the event and the reply").hasSize(2);

        bench.outbound.free();
        finish();
        assertThat(fleet.get(0).takenFrames()).hasSize(PATHS + 1);
    }

    @Test
    void watchesOfDisconnectedClientsAreRemovedInPortionsAndNeverFire() {
        fleet.forEach(each -> each.ok(ALL));
        other.ok(ALL);

        fleet.forEach(Client::disconnect);
        bench.shard.onDeadline();
        assertThat(bench.shard.watchCount()).isGreaterThan(CLIENTS * PATHS - 2 * DeferredWatchRemoval.PORTION_PATHS);
        other.send(Client.create("/missing7"));
        bench.settle();
        finish();

        assertThat(other.takenFrames()).as("the event and the reply").hasSize(2);
        assertThat(fleet).allMatch(each -> each.takenFrames().isEmpty());
        assertThat(bench.shard.watchCount()).isEqualTo(PATHS - 1);
    }

    @Test
    void connectionChurnDoesNotFillTheWatchTable() {
        int atOnce = 3 * DeferredWatchRemoval.PORTION_PATHS / PATHS;
        for (int first = 0; first + atOnce <= CLIENTS; first += atOnce) {
            List<Client> some = fleet.subList(first, first + atOnce);
            some.forEach(each -> each.ok(ALL));
            some.forEach(Client::disconnect);
            bench.shard.onDeadline();
            assertThat(bench.shard.watchCount()).isLessThan(atOnce * PATHS);
        }
    }

    @Test
    void reportsShowNoWatchesOfDisconnectedClients() {
        fleet.forEach(each -> each.ok(ALL));
        fleet.forEach(Client::disconnect);
        assertThat(bench.shard.watches().watchCount()).isZero();
        assertThat(bench.shard.deadlineNanos()).isZero();
    }

    private void finish() {
        while (bench.shard.deadlineNanos() != 0) {
            bench.shard.onDeadline();
        }
    }

    private static SetWatches missedBelow(Path top) {
        List<Path> none = List.of();
        return new SetWatches(OpCode.SET_WATCHES2, 0, none, none, none, none, List.of(top), 0);
    }
}
