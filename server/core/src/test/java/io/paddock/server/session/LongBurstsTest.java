package io.paddock.server.session;

import static io.paddock.server.session.Client.getData;
import static io.paddock.server.session.Client.setData;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.CreateMode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.server.flow.WorkBudget;
import io.paddock.server.replica.Submission;
import io.paddock.server.session.notify.DeferredWatchRemoval;
import io.paddock.server.session.notify.WatchDelivery;
import io.paddock.server.session.pipeline.StreamCursor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Work that exceeds one burst: the shard postpones the rest, returns to its event loop, and asks to be called again.
 */
@Tag("long")
class LongBurstsTest {

    /** Few events of this path fill a flush. */
    private static final String LONG = "/busy/" + "x".repeat(20_000);

    private static final int WATCHERS = 4;
    private static final int CHANGES_PER_FLUSH = WatchDelivery.FLUSH_BYTES / WATCHERS / LONG.length() + 1;

    private final RecordedLimits heard = new RecordedLimits();
    private final ShardBench bench = new ShardBench(new ShardSettings().listener(heard));
    private final Client writer = bench.client(bench.addShard()).connect();
    private final Client reader = bench.connected();
    private final List<Client> watchers = new ArrayList<>();

    @BeforeEach
    void watchOneFolder() {
        writer.ok(Client.create("/busy"));
        writer.ok(Client.create(LONG));
        for (int i = 0; i < WATCHERS; i++) {
            watchers.add(watching("/busy"));
        }
    }

    @Test
    void theEventsOfOneTransactionAreSentInSeveralFlushes() {
        int changes = 90;
        carryOut(new Multi(Collections.nCopies(changes, setData(LONG, "new"))));

        bench.shard.endOfBurst();
        assertThat(watchers).allSatisfy(each -> assertThat(each.takenFrames()).hasSize(CHANGES_PER_FLUSH));
        assertThat(bench.shard.deadlineNanos()).isNotZero();

        bench.shard.endOfBurst();
        assertThat(watchers).allSatisfy(each -> assertThat(each.takenFrames()).hasSize(changes - CHANGES_PER_FLUSH));
        assertThat(bench.shard.deadlineNanos()).isZero();
    }

    @Test
    void aReadWaitsForTheEventsOfAllChangesThatItSees() {
        int changes = 4 * CHANGES_PER_FLUSH;
        change(changes);
        Client watcher = watchers.get(0);
        int xid = watcher.send(getData("/busy"));
        reader.send(getData("/busy"));

        bench.shard.endOfBurst();
        assertThat(reader.takenFrames()).isEmpty();
        finish();

        List<Client.Frame> frames = watcher.takenFrames();
        assertThat(frames).hasSize(changes + 1);
        assertThat(frames.get(changes).header().xid()).isEqualTo(xid);
        assertThat(frames.stream().map(frame -> frame.header().zxid())).isSorted();
        assertThat(reader.takenFrames()).hasSize(1);
    }

    @Test
    void responsesFollowTheirEventsAcrossFlushes() {
        Client watcher = watchers.get(0);
        int changes = 3 * CHANGES_PER_FLUSH;
        submit(watcher, changes);
        apply();

        finish();

        List<Client.Frame> frames = watcher.takenFrames();
        assertThat(frames).hasSize(2 * changes);
        for (int i = 0; i < frames.size(); i += 2) {
            assertThat(frames.get(i).event()).isNotNull();
            assertThat(frames.get(i + 1).event()).isNull();
            assertThat(frames.get(i + 1).header().zxid())
                    .isEqualTo(frames.get(i).header().zxid());
        }
    }

    @Test
    void aClosingSessionGetsItsPendingEventsFirst() {
        Client watcher = watchers.get(0);
        submit(writer, 2 * CHANGES_PER_FLUSH);
        watcher.send(new CloseSession());
        watcher.endBurst();
        apply();

        bench.shard.endOfBurst();
        assertThat(watcher.closed).isFalse();
        finish();

        assertThat(watcher.closed).isTrue();
        assertThat(watcher.takenFrames()).hasSize(2 * CHANGES_PER_FLUSH + 1);
    }

    @Test
    void pingsAndWritesContinueDuringAnEventBacklog() {
        Client other = bench.connected();
        change(3 * CHANGES_PER_FLUSH);
        reader.send(getData("/busy"));
        Client watcher = watchers.get(0);
        watcher.send(RequestHeader.PING_XID, new Ping());
        other.send(Client.create("/other"));

        bench.shard.endOfBurst();

        List<Client.Frame> frames = watcher.takenFrames();
        assertThat(frames).hasSize(CHANGES_PER_FLUSH + 1);
        ReplyHeader pong = frames.get(CHANGES_PER_FLUSH).header();
        assertThat(pong.xid()).isEqualTo(RequestHeader.PING_XID);
        assertThat(pong.zxid())
                .isEqualTo(frames.get(CHANGES_PER_FLUSH - 1).header().zxid());
        assertThat(bench.submitted).hasSize(1);
        assertThat(reader.takenFrames()).isEmpty();
    }

    @Test
    void aClientThatDisconnectsDuringAnEventBacklogStillClosesItsSession() {
        change(2 * CHANGES_PER_FLUSH);
        reader.send(getData("/busy"));
        reader.send(new CloseSession());
        reader.endBurst();

        bench.shard.onEndOfInput(reader.connection);
        reader.disconnect();
        finish();
        bench.settle();

        assertThat(bench.tree.sessions()).doesNotContainKey(reader.session);
        assertThat(bench.shard.flow().outstanding()).isZero();
    }

    @Test
    void theEndOfATermWaitsForTheEventBacklog() {
        submit(writer, 3 * CHANGES_PER_FLUSH);
        reader.send(Client.create("/last"));
        reader.endBurst();
        apply();

        bench.shard.finishStream();

        assertThat(reader.takenFrames()).hasSize(1);
    }

    @Test
    void aSlowEndOfATermDisconnectsTheBusiestWatchers() {
        submit(writer, 10 * CHANGES_PER_FLUSH);
        reader.send(Client.create("/last"));
        reader.endBurst();
        apply();
        bench.gate.onEntering = () -> bench.nowMs += SessionShard.FINISH_MS + 1;

        bench.shard.finishStream();

        assertThat(reader.takenFrames()).hasSize(1);
        assertThat(watchers).allMatch(each -> each.closed && each.takenFrames().size() == 2 * CHANGES_PER_FLUSH);
    }

    @Test
    void theBusiestWatchersAreDisconnectedWhenTheBacklogExceedsItsLimit() {
        writer.ok(Client.create("/quiet"));
        Client modest = watching("/quiet");
        change(CHANGES_PER_FLUSH + 1);
        bench.shard.endOfBurst();
        carryOut(setData("/quiet", "new"));
        // Each weighs its path twice: as a change, and as a request.
        change((int) (StreamCursor.AHEAD_BYTES_MAX / LONG.length() / 2) + 1);
        reader.send(getData("/busy"));

        finish();

        assertThat(heard.count(WATCHERS + " watchers cut off")).isOne();
        assertThat(watchers).allMatch(each -> each.closed);
        assertThat(modest.closed).isFalse();
        assertThat(modest.takenFrames()).hasSize(1);
        assertThat(reader.takenFrames()).hasSize(1);
    }

    @Test
    void noClientIsDisconnectedForTheEventsOfClosedConnections() {
        for (Client watcher : watchers) {
            for (int i = 0; i < DeferredWatchRemoval.FEW_PATHS; i++) {
                watcher.ok(new AddWatch(Path.of("/other" + i), AddWatchMode.PERSISTENT));
            }
        }
        writer.ok(Client.create("/quiet"));
        Client modest = watching("/quiet");
        watchers.forEach(Client::disconnect);
        change(CHANGES_PER_FLUSH + 1);
        bench.shard.endOfBurst();
        carryOut(setData("/quiet", "new"));
        change((int) (StreamCursor.AHEAD_BYTES_MAX / LONG.length() / 2) + 1);

        finish();

        assertThat(modest.closed).isFalse();
        assertThat(modest.takenFrames()).hasSize(1);
    }

    @Test
    void theBusiestWatchersAreDisconnectedWhenReadsHaveWaitedTooLong() {
        change(5 * CHANGES_PER_FLUSH);
        bench.shard.endOfBurst();
        bench.nowMs += StreamCursor.BEHIND_MS_MAX;
        bench.shard.endOfBurst();
        assertThat(watchers).noneMatch(each -> each.closed);

        bench.nowMs++;
        bench.shard.endOfBurst();

        assertThat(watchers).allMatch(each -> each.closed);
    }

    @Test
    void repeatedShortEventFloodsDisconnectNoWatcher() {
        for (int flood = 0; flood < 10; flood++) {
            change(CHANGES_PER_FLUSH + 1);
            bench.shard.endOfBurst();
            change(2 * CHANGES_PER_FLUSH);
            finish();
            watchers.forEach(Client::takenFrames);
            bench.nowMs += StreamCursor.BEHIND_MS_MAX;
        }

        assertThat(watchers).noneMatch(each -> each.closed);
    }

    @Test
    void expensiveReadsWithSmallResponsesYieldToOtherClients() {
        Client owner = bench.connected();
        owner.ok(new Multi(IntStream.range(0, WorkBudget.HOLD_STEPS)
                .<ClientRequest>mapToObj(i -> Client.create("/" + i, CreateMode.EPHEMERAL.flags()))
                .toList()));
        for (int i = 0; i < 3 * WorkBudget.BURST_HOLDS; i++) {
            owner.send(new GetEphemerals(Path.of("/none")));
        }

        int before = bench.gate.passages;
        bench.shard.endOfBurst();
        assertThat(bench.gate.passages - before).isEqualTo(WorkBudget.BURST_HOLDS);
        assertThat(owner.takenFrames()).hasSize(WorkBudget.BURST_HOLDS);

        reader.send(getData("/busy"));
        bench.shard.endOfBurst();
        assertThat(reader.takenFrames()).hasSize(1);

        finish();
        assertThat(owner.takenFrames()).hasSize(2 * WorkBudget.BURST_HOLDS);
    }

    @Test
    void aClientUnderBackpressureKeepsItsSessionAlive() {
        for (int i = 0; i <= 1000; i++) {
            reader.send(Client.create("/" + i));
        }
        reader.endBurst();
        assertThat(reader.read).isFalse();
        bench.shard.reportHeartbeats();
        bench.submitted.clear();

        bench.shard.reportHeartbeats();

        assertThat(bench.submitted)
                .singleElement()
                .isInstanceOfSatisfying(
                        Submission.Touched.class,
                        touched -> assertThat(touched.sessionIds()).containsExactly(reader.session));
    }

    private Client watching(String path) {
        Client client = bench.connected();
        client.ok(new AddWatch(Path.of(path), AddWatchMode.PERSISTENT_RECURSIVE));
        return client;
    }

    /** One link with so many transactions, of which the shard is not told yet. */
    private void change(int times) {
        submit(writer, times);
        apply();
    }

    private static void submit(Client client, int times) {
        for (int i = 0; i < times; i++) {
            client.send(setData(LONG, "new"));
        }
        client.endBurst();
    }

    private void carryOut(ClientRequest request) {
        writer.send(request);
        writer.endBurst();
        apply();
    }

    private void apply() {
        bench.deliver();
        bench.sync();
    }

    /** As the loop does. */
    private void finish() {
        do {
            bench.shard.onDeadline();
        } while (bench.shard.deadlineNanos() != 0);
    }
}
