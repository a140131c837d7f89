package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.ServerReply;
import io.paddock.server.flow.Hold;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.Outbox;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Responses of hundreds of kilobytes: the arrays that they allocate, and how long they hold the tree lock. */
class LongRepliesTest {

    private final RecordedLimits heard = new RecordedLimits();
    private final ShardBench bench = new ShardBench(new ShardSettings().listener(heard));

    @Test
    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    void alternatingClientsShareOneArray() {
        Client first = reader("/a", 900_000);
        Client second = reader("/b", 900_000);
        MultiRead read = new MultiRead(List.of(Client.getData("/a")));

        first.ok(read);
        second.ok(read);

        first.ok(read);
        byte[] array = first.lastSentFrom;
        second.ok(read);

        assertThat(second.lastSentFrom == array).isTrue();
        assertThat(array.length).isLessThan(1_000_000);
    }

    @Test
    void dataIsSentFromItsZnodeBetweenOtherReplies() {
        Client client = reader("/a", 900_000);
        client.send(Client.getData("/"));
        client.send(Client.watchData("/a"));
        client.send(Client.getData("/"));
        bench.settle();

        List<Client.Frame> frames = client.takenFrames();
        assertThat(frames).hasSize(3);
        ServerReply.DataReply reply = (ServerReply.DataReply) frames.get(1).body();
        assertThat(reply.data()).isEqualTo(data("/a", 900_000).getBytes(StandardCharsets.UTF_8));
        assertThat(reply.stat().dataLength()).isEqualTo(900_000);
        assertThat(bench.shard.watches().watchCount()).isOne();
        assertThat(client.lastSentFrom.length).isLessThan(Outbox.OWN_BYTES_MAX);
    }

    @Test
    void anArrayBeyondTheLimitIsNotKept() {
        Outbox outbox = new Outbox(MemoryBudget.LOOP_BUFFER_BYTES_MAX, any -> true);
        Connection connection = bench.connected().connection;
        outbox.of(connection)
                .buffer()
                .raw(new byte[MemoryBudget.LOOP_BUFFER_BYTES_MAX + 1])
                .clear();
        outbox.flush(ended -> {});

        assertThat(outbox.of(connection).buffer().array().length).isLessThan(1000);
    }

    @Test
    void allArraysThatAreKeptStayWithinTheLimit() {
        Outbox outbox = new Outbox(MemoryBudget.LOOP_BUFFER_BYTES_MAX, any -> true);
        List<Connection> connections = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            connections.add(bench.connected().connection);
        }
        connections.forEach(
                each -> outbox.of(each).buffer().raw(new byte[200_000]).clear());
        outbox.flush(ended -> {});

        int bytes = connections.stream()
                .mapToInt(each -> outbox.of(each).buffer().array().length)
                .sum();
        assertThat(bytes)
                .isBetween(MemoryBudget.LOOP_BUFFER_BYTES_MAX / 2, MemoryBudget.LOOP_BUFFER_BYTES_MAX + 30 * 1000);
    }

    @Test
    void theTreeLockIsReleasedBetweenLargeResponsesAndEachClientGetsItsOwnData() {
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            clients.add(reader("/" + i, 300_000));
        }
        for (int i = 0; i < clients.size(); i++) {
            clients.get(i).send(Client.getData("/" + i));
            clients.get(i).send(Client.getData("/" + i));
        }

        int before = bench.gate.passages;
        bench.shard.endOfBurst();

        assertThat(bench.gate.passages - before).isEqualTo(12);
        for (int i = 0; i < clients.size(); i++) {
            byte[] data = data("/" + i, 300_000).getBytes(StandardCharsets.UTF_8);
            assertThat(clients.get(i).takenFrames())
                    .hasSize(2)
                    .allSatisfy(frame -> assertThat(((ServerReply.DataReply) frame.body()).data())
                            .isEqualTo(data));
        }
    }

    @Test
    void onlyLargeResponsesWaitWhileOutputMemoryIsExhausted() {
        Client waits = reader("/long", 100_000);
        Client passes = reader("/short", 100);
        bench.outbound.exhaust();

        waits.send(Client.getData("/long"));
        waits.send(Client.getData("/short"));
        passes.ok(Client.getData("/short"));
        assertThat(waits.takenFrames()).isEmpty();
        assertThat(bench.shard.deadlineNanos()).isNotZero();

        bench.outbound.free();
        bench.shard.endOfBurst();
        assertThat(waits.takenFrames()).hasSize(2);
        assertThat(bench.shard.deadlineNanos()).isZero();
    }

    @Test
    void freedOutputMemoryGoesToTheOldestWaiterAndWakesNoOther() {
        Client newcomer = reader("/long", 300_000);
        List<Client> herd = Stream.generate(bench::connected).limit(100).toList();
        bench.outbound.exhaust();
        bench.onFlushed = bench.outbound::exhaust;
        herd.forEach(each -> each.send(Client.getData("/long")));
        bench.shard.endOfBurst();
        newcomer.send(Client.getData("/long"));

        for (Client oldest : herd) {
            assertThat(oldest.takenFrames()).isEmpty();
            bench.outbound.free();
            bench.shard.onDeadline();
            assertThat(oldest.takenFrames()).hasSize(1);
        }
        assertThat(newcomer.takenFrames()).isEmpty();
        assertThat(heard.holds)
                .as("a reader that was woken needlessly would wait again")
                .containsOnly(Hold.OUTPUT_MEMORY)
                .hasSizeLessThanOrEqualTo(herd.size() + 1);
    }

    @Test
    void thePartsOfABurstShareItsBudget() {
        reader("/long", 900_000);
        List<Client> herd = Stream.generate(bench::connected).limit(20).toList();
        for (Client each : herd) {
            each.send(Client.getData("/long"));
            bench.shard.amidBurst();
        }
        assertThat(bench.shard.isOverloaded()).isTrue();

        bench.shard.endOfBurst();
        bench.shard.onDeadline();
        assertThat(bench.shard.isOverloaded()).isFalse();
    }

    @Test
    void aSmallReadOvertakesManyLargeReads() {
        List<Client> herd = new ArrayList<>();
        reader("/long", 900_000);
        for (int i = 0; i < 60; i++) {
            herd.add(bench.connected());
        }
        Client idle = bench.connected();
        herd.forEach(each -> each.send(Client.getData("/long")));
        bench.shard.endOfBurst();

        idle.send(Client.getData("/"));
        bench.shard.endOfBurst();

        assertThat(idle.takenFrames()).hasSize(1);
        assertThat(herd.get(herd.size() - 1).takenFrames()).isEmpty();
        while (bench.shard.isOverloaded()) {
            bench.shard.endOfBurst();
        }
        assertThat(herd).allMatch(each -> each.takenFrames().size() == 1);
    }

    @Test
    void smallReadsThatFillEveryLockHoldDoNotStarveALargeRead() {
        Client patient = reader("/long", 100_000);
        Client greedy = reader("/short", 16_000);
        for (int i = 0; i < 3_000; i++) {
            greedy.send(Client.getData("/short"));
        }
        bench.shard.endOfBurst();

        patient.send(Client.getData("/long"));
        bench.shard.endOfBurst();

        assertThat(bench.shard.isOverloaded()).isTrue();
        assertThat(patient.takenFrames()).hasSize(1);
    }

    @Test
    void aHugeListOfChildrenIsBuiltInOneArrayAndOneAboveTheLimitFails() {
        ShardBench limited = new ShardBench(new ShardSettings().responseBytesMax(3_500_000));
        Client client = limited.connected();
        client.ok(Client.create("/p"));
        for (int i = 0; i < 30; i++) {
            client.ok(Client.create("/p/" + i + "x".repeat(100_000)));
        }
        GetChildren list = new GetChildren(Path.of("/p"), false);
        client.ok(list);
        assertThat(client.lastSentFrom.length).isBetween(3_000_000, 3_001_000);

        client.ok(Client.create("/p/" + "x".repeat(600_000)));
        assertThat(client.error(new MultiRead(List.of(list)))).isEqualTo(ErrorCode.MARSHALLING_ERROR);
        assertThat(client.error(new GetChildren(Path.of("/p"), true))).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(limited.shard.watches().watchCount()).isZero();
        client.ok(Client.getData("/p"));
    }

    private Client reader(String path, int bytes) {
        Client client = bench.connected();
        client.ok(Client.create(path));
        client.ok(Client.setData(path, data(path, bytes)));
        return client;
    }

    private static String data(String path, int bytes) {
        return path.repeat(bytes / path.length());
    }
}
