package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.Sync;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.server.session.pipeline.RequestThrottleOptions;
import io.paddock.server.session.pipeline.ServingMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Clients of two event loops pipeline writes, reads and watches, while the replica, the disk and the loops take steps
 * in random order. Each client must receive what a sequential server would send, in zxid order.
 */
class PipelineModelTest {

    private static final int PATHS = 3;

    private record Exchange(ClientRequest request, Client.Frame reply) {}

    /** The writes that have succeeded, by zxid. */
    private final TreeMap<Long, ClientRequest> history = new TreeMap<>();

    static IntStream seeds() {
        return IntStream.range(0, 60);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void responsesAndEventsMatchOneSequentialHistory(int seed) {
        Random random = new Random(seed);
        ShardBench bench = new ShardBench(new ShardSettings()
                .eagerAclCheck(seed % 3 == 0)
                .throttle(new RequestThrottleOptions(seed % 5 < 2 ? 1 + seed : 0, true, false, true, 0))
                .mode(seed % 2 == 0 ? ServingMode.ENSEMBLE : ServingMode.STANDALONE));
        List<SessionShard> shards = List.of(bench.shard, bench.addShard());
        List<Client> clients = IntStream.range(0, 3)
                .mapToObj(i -> bench.client(shards.get(i % 2)).connect())
                .toList();
        List<List<ClientRequest>> asked = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        int calm = 6 + random.nextInt(60);
        for (int i = 0; i < 600; i++) {
            int who = random.nextInt(clients.size());
            ClientRequest request = request(random, "v" + i);
            asked.get(who).add(request);
            clients.get(who).send(request);
            switch (random.nextInt(calm)) {
                case 0, 1, 2 -> shards.get(random.nextInt(2)).endOfBurst();
                case 3, 4 -> bench.deliver();
                case 5 -> bench.sync();
                case 6 -> letTake(clients.get(who), shards.get(who % 2), random.nextBoolean());
                default -> {}
            }
        }
        for (int who = 0; who < clients.size(); who++) {
            letTake(clients.get(who), shards.get(who % 2), true);
        }
        bench.settle();

        List<List<Client.Frame>> sent =
                clients.stream().map(Client::takenFrames).toList();
        for (int who = 0; who < clients.size(); who++) {
            noteWrites(exchanges(asked.get(who), sent.get(who)));
        }
        for (int who = 0; who < clients.size(); who++) {
            check(exchanges(asked.get(who), sent.get(who)), sent.get(who));
        }
        assertThat(shards)
                .allSatisfy(shard -> assertThat(shard.flow().outstanding()).isZero());

        for (int who = 0; who < clients.size(); who++) {
            for (int i = 0; i < 30; i++) {
                clients.get(who).send(request(random, "unheard"));
            }
            letTake(clients.get(who), shards.get(who % 2), random.nextBoolean());
            clients.get(who).endBurst();
            if (random.nextBoolean()) {
                bench.deliver();
                bench.sync();
                bench.publish();
            }
            clients.get(who).disconnect();
        }
        bench.settle();
        assertThat(shards)
                .as("request slots still in use")
                .allSatisfy(shard -> assertThat(shard.flow().admitted()).isZero());
    }

    private static void letTake(Client client, SessionShard shard, boolean takes) {
        client.writable = takes;
        if (takes) {
            shard.onWritable(client.connection);
        }
    }

    private static ClientRequest request(Random random, String value) {
        String path = "/r" + random.nextInt(PATHS);
        boolean watch = random.nextInt(4) == 0;
        return switch (random.nextInt(20)) {
            case 0, 1, 2 -> Client.create(path);
            case 3, 4 -> Client.delete(path);
            case 5, 6, 7, 8 -> Client.setData(path, value);
            case 9, 10 -> new Exists(Path.of(path), watch);
            case 11, 12 -> new GetChildren(Path.ROOT, watch);
            case 13 -> new Ping();
            case 14, 15 -> new Sync(Path.ROOT);
            default -> new GetData(Path.of(path), watch);
        };
    }

    private static List<Exchange> exchanges(List<ClientRequest> asked, List<Client.Frame> sent) {
        List<Client.Frame> replies =
                sent.stream().filter(frame -> frame.event() == null).toList();
        assertThat(replies).hasSameSizeAs(asked);
        List<Exchange> exchanges = new ArrayList<>();
        for (int i = 0; i < asked.size(); i++) {
            assertThat(replies.get(i).header().xid()).isEqualTo(asked.get(i) instanceof Ping ? -2 : i + 1);
            exchanges.add(new Exchange(asked.get(i), replies.get(i)));
        }
        return exchanges;
    }

    private void noteWrites(List<Exchange> exchanges) {
        for (Exchange exchange : exchanges) {
            if (isWrite(exchange.request()) && exchange.reply().header().err() == 0) {
                history.put(exchange.reply().header().zxid(), exchange.request());
            }
        }
    }

    private static boolean isWrite(ClientRequest request) {
        return request.op().kind() == OpCode.Kind.WRITE;
    }

    private void check(List<Exchange> exchanges, List<Client.Frame> sent) {
        Model model = new Model();
        long newestRead = 0;
        for (Exchange exchange : exchanges) {
            long zxid = exchange.reply().header().zxid();
            if (isWrite(exchange.request())) {
                assertThat(zxid).as("a write that an earlier read has seen").isGreaterThan(newestRead);
                model.goOnTo(zxid);
            } else if (exchange.request() instanceof Sync) {
                model.goOnTo(zxid); // A replica answers it at the end of a step, whatever else that has applied.
            } else {
                assertThat(zxid).as("a read that returns an older state").isGreaterThanOrEqualTo(model.zxid);
                model.goOnTo(zxid);
                model.read(exchange);
                newestRead = zxid;
            }
            model.expected.add(exchange.reply().toString());
        }
        model.goOnTo(Long.MAX_VALUE);
        assertThat(sent.stream().map(Client.Frame::toString)).containsExactlyElementsOf(model.expected);
    }

    /** The znodes, and the watches of one client. */
    private final class Model {
        private final Map<Path, String> znodes = new HashMap<>();
        private final Set<Path> watched = new HashSet<>();
        private final List<String> expected = new ArrayList<>();
        private boolean childrenWatched;
        private long zxid;

        void goOnTo(long later) {
            if (later > zxid) {
                history.subMap(zxid, false, later, true).values().forEach(this::apply);
                zxid = later;
            }
        }

        private void apply(ClientRequest write) {
            WatchEventType type = WatchEventType.NODE_DATA_CHANGED;
            if (write instanceof Create create) {
                znodes.put(write.path(), text(create.data()));
                type = WatchEventType.NODE_CREATED;
            } else if (write instanceof SetData set) {
                znodes.put(write.path(), text(set.data()));
            } else if (write instanceof Delete) {
                znodes.remove(write.path());
                type = WatchEventType.NODE_DELETED;
            }
            if (watched.remove(write.path())) {
                expected.add(type + " " + write.path());
            }
            if (childrenWatched && !(write instanceof SetData)) {
                childrenWatched = false;
                expected.add(WatchEventType.NODE_CHILDREN_CHANGED + " /");
            }
        }

        void read(Exchange exchange) {
            ClientRequest request = exchange.request();
            ServerReply body = exchange.reply().body();
            if (request instanceof GetChildren get) {
                assertThat(((ServerReply.ChildrenReply) body).children()).hasSize(1 + znodes.size());
                childrenWatched |= get.watch();
            } else if (!(request instanceof Ping)) {
                String data = znodes.get(request.path());
                assertThat(Client.error(exchange.reply().header().err()))
                        .isEqualTo(data == null ? ErrorCode.NO_NODE : ErrorCode.OK);
                if (body instanceof ServerReply.DataReply reply) {
                    assertThat(text(reply.data())).isEqualTo(data);
                }
                if ((request instanceof Exists exists && exists.watch())
                        || (request instanceof GetData get && get.watch() && data != null)) {
                    watched.add(request.path());
                }
            }
        }
    }

    private static String text(byte[] data) {
        return new String(data, StandardCharsets.UTF_8);
    }
}
