package io.paddock.server.clientport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.ConnectResponse;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.auth.ClientSaslService;
import io.paddock.server.auth.CustomProviders;
import io.paddock.server.flow.ClientMemory;
import io.paddock.server.flow.OutboundLimit;
import io.paddock.server.flow.TrafficMemory;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.session.EverybodyMay;
import io.paddock.server.session.SessionShard;
import io.paddock.server.session.ShardSettings;
import io.paddock.server.session.SilentMeter;
import io.paddock.server.session.Term;
import io.paddock.server.session.connection.ShardClock;
import io.paddock.server.session.notify.ClientStateOptions;
import io.paddock.server.session.pipeline.ReadGate;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.PrepareOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One event loop of the client port with a shard and a replica behind it, and clients in memory. For one test. */
final class ClientPortBench implements AfterEachCallback {

    static final int FRAME_BYTES_MAX = 4000;
    static final int SESSIONLESS_MS = 10_000;
    static final int UNTAKEN_BYTES_MAX = 200_000;
    static final int INPUT_BYTES_MAX = 1 << 20;

    /** A channel that knows where its client is. */
    static final class ClientChannel extends EmbeddedChannel {
        private final InetSocketAddress client;

        /** What the socket has room for. */
        long room = Long.MAX_VALUE;

        ClientChannel(InetSocketAddress client) {
            super(false, false);
            this.client = client;
        }

        @Override
        protected SocketAddress remoteAddress0() {
            return client;
        }

        /** Writes what there is room for; what is written in part is not shown as outbound. */
        @Override
        protected void doWrite(ChannelOutboundBuffer in) throws Exception {
            if (room == Long.MAX_VALUE) {
                super.doWrite(in);
            } else {
                long written = Math.min(room, in.totalPendingWriteBytes());
                room -= written;
                in.removeBytes(written);
            }
        }

        void take(long bytes) {
            room = bytes;
            flush();
        }
    }

    /** Answers the word {@code ruok} at once, {@code srvr} when it is told to, and {@code stmk} with what is behind it. */
    static final class Words implements WordPort {
        final CompletableFuture<Iterator<String>> later = new CompletableFuture<>();

        @Override
        public CompletionStage<Iterator<String>> answer(int word, byte[] behind) {
            if (word == word("ruok")) {
                return CompletableFuture.completedFuture(List.of("imok").iterator());
            } else if (word == word("stmk")) {
                return CompletableFuture.completedFuture(
                        List.of("" + new WireInput(behind).int64()).iterator());
            }
            return word == word("srvr") ? later : null;
        }

        @Override
        public int argumentBytes(int word) {
            return word == word("stmk") ? 8 : 0;
        }
    }

    private final class Still implements ShardClock {
        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public long nanos() {
            return nowMs * 1_000_000;
        }

        @Override
        public long wallMs() {
            return 0;
        }
    }

    private static final class Open implements ReadGate {
        @Override
        public void enter() {}

        @Override
        public void leave() {}
    }

    final Tree tree = new Tree(1);
    private long appended;
    long nowMs;
    private final AccessRules rules = new AccessRules(AuthOptions.DEFAULT);
    private final Replica replica = Replica.standalone(
            tree,
            rules,
            PrepareOptions.DEFAULT,
            new ReplicaOptions(1, 1000, 60_000, 100, 0, true),
            proposal -> appended = proposal.zxid(),
            ReplicaListener.NONE,
            Beginning.at(0, 0));
    final List<Submission> submitted = new ArrayList<>();
    final OutboundLimit outbound = new OutboundLimit(UNTAKEN_BYTES_MAX, 2 * UNTAKEN_BYTES_MAX);
    long clientStateBytesMax = ClientMemory.NO_LIMIT;
    final ClientMemory memory = new ClientMemory(() -> clientStateBytesMax, 0);
    private final AtomicLong inputBytes = new AtomicLong();
    ClientPortOptions options = new ClientPortOptions(
            FRAME_BYTES_MAX,
            SESSIONLESS_MS,
            2,
            3,
            -1,
            1,
            true,
            memory,
            INPUT_BYTES_MAX,
            () -> Integer.MAX_VALUE,
            PortOptions.ANY_RATE);
    private final TrafficMemory traffic;
    final SessionShard shard;
    final Words words = new Words();
    private final List<Throwable> failures = new ArrayList<>();
    final ConnectionLimits limits;
    final LoopServices loop;
    private final List<EmbeddedChannel> channels = new ArrayList<>();

    ClientPortBench() {
        this(new ConnectionLimits(2, 3));
    }

    ClientPortBench(ConnectionLimits limits) {
        this(limits, ShardSettings.unlimitedMemory());
    }

    ClientPortBench(ConnectionLimits limits, TrafficMemory traffic) {
        this.limits = limits;
        this.traffic = traffic;
        shard = new ShardSettings()
                .clientState(new ClientStateOptions(memory, ClientMemory.NO_LIMIT))
                .outbound(outbound)
                .memory(traffic)
                .shard(
                        new Term(tree, new Open(), submitted::addAll, replica.tail(), batch -> {}),
                        rules,
                        new EverybodyMay(),
                        new Still(),
                        new SilentMeter());
        loop = new LoopServices(
                new SilentMeter(),
                ImmediateEventExecutor.INSTANCE,
                limits,
                new SocketMemory(options, inputBytes),
                words,
                failures::add);
        loop.use(shard);
    }

    /** Advances the clocks of the shard and of all channels, a millisecond at a time. */
    void pass(long ms) {
        for (long i = 0; i < ms; i++) {
            nowMs++;
            for (EmbeddedChannel channel : channels) {
                channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
                channel.runPendingTasks();
            }
        }
    }

    void stopServing() {
        loop.use(null);
    }

    ClientChannel channel(String address) {
        return channel(address, null);
    }

    ClientChannel channel(String address, ClientTls tls) {
        try {
            byte[] ip = InetAddress.getByName(address).getAddress();
            ClientChannel channel = new ClientChannel(new InetSocketAddress(InetAddress.getByAddress(ip), 4711));
            channel.pipeline()
                    .addLast(new AdmissionHandler(
                            loop,
                            limits,
                            options,
                            new ClientAuthenticator(ClientSaslService.NONE, CustomProviders.NONE),
                            tls));
            channel.register();
            channel.freezeTime();
            channel.runPendingTasks();
            channels.add(channel);
            return channel;
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(address, e);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    ClientChannel channel() {
        return channel("127.0.0.1");
    }

    ClientChannel connected() {
        return connected("127.0.0.1");
    }

    ClientChannel connected(String address) {
        ClientChannel channel = channel(address);
        channel.writeInbound(frame(knock()));
        settle();
        ByteBuf response = channel.readOutbound();
        response.skipBytes(4);
        byte[] bytes = new byte[response.readableBytes()];
        response.readBytes(bytes);
        response.release();
        assertThat(ConnectResponse.read(new WireInput(bytes)).isRefusal()).isFalse();
        return channel;
    }

    void settle() {
        while (!submitted.isEmpty()) {
            List<Submission> batch = List.copyOf(submitted);
            submitted.clear();
            for (Submission submission : batch) {
                if (submission instanceof Submission.OpenSession open) {
                    replica.clients().onOpenSession(open.connection(), open.timeoutMs());
                } else if (submission instanceof Submission.Write write) {
                    replica.clients().onWrite(write.request(), write.connection());
                }
            }
            replica.onLogSynced(appended);
            replica.applyCommitted();
            shard.endOfBurst();
        }
    }

    static byte[] knock() {
        WireOutput out = new WireOutput();
        new ConnectRequest(0, 0, 5000, 0, new byte[16], true, false).write(out);
        return out.toByteArray();
    }

    static byte[] request(int xid, ClientRequest request) {
        WireOutput out = new WireOutput();
        out.int32(xid).int32(request.op().code());
        request.write(out);
        return out.toByteArray();
    }

    static ByteBuf frame(byte[] content) {
        return Unpooled.buffer().writeInt(content.length).writeBytes(content);
    }

    private static int word(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(US_ASCII)).readInt();
    }

    static ByteBuf ascii(String text) {
        return Unpooled.copiedBuffer(text, US_ASCII);
    }

    /** The xids of all replies that were written. */
    static List<Integer> xids(EmbeddedChannel channel) {
        ByteBuf all = all(channel);
        List<Integer> xids = new ArrayList<>();
        while (all.isReadable()) {
            ByteBuf frame = all.readSlice(all.readInt());
            byte[] header = new byte[ReplyHeader.BYTES];
            frame.readBytes(header);
            xids.add(ReplyHeader.read(new WireInput(header)).xid());
        }
        all.release();
        return xids;
    }

    static ByteBuf all(EmbeddedChannel channel) {
        ByteBuf all = Unpooled.buffer();
        for (ByteBuf written = channel.readOutbound(); written != null; written = channel.readOutbound()) {
            all.writeBytes(written);
            written.release();
        }
        return all;
    }

    static String text(EmbeddedChannel channel) {
        ByteBuf all = all(channel);
        String text = all.toString(US_ASCII);
        all.release();
        return text;
    }

    /** Nothing broke, and nothing is left. */
    @Override
    public void afterEach(ExtensionContext context) {
        channels.forEach(EmbeddedChannel::finishAndReleaseAll);
        assertThat(failures).isEmpty();
        assertThat(limits.total()).isZero();
        assertThat(inputBytes).hasValue(0);
        assertThat(outbound.backlogBytes()).isZero();
        assertThat(outbound.queuedBytes()).isZero();
        assertThat(shard.connections()).isEmpty();
        long emptyTableBytes = 0;
        if (loop.shard() != null) {
            shard.endOfBurst();
            settle(); // Writes stay charged until the replica has answered them.
            assertThat(traffic.requests().usedBytes()).as("requests").isZero();
            emptyTableBytes = shard.watches().heapBytes();
        }
        assertThat(traffic.frames().usedBytes()).as("frames").isZero();
        assertThat(traffic.responses().usedBytes()).as("responses").isZero();
        assertThat(memory.usedBytes()).as("client state").isEqualTo(emptyTableBytes);
    }
}
