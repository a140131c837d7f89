package io.paddock.benchmarks.floor;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * ZAB's message flow among three servers, with one message per batch. Every server passes the batch to its own
 * {@link WriteSink}, and the responses are sent when two servers have finished. Only the server that received the batch
 * from its clients learns of the commit. If the servers store values, all of them learn of the commit, because their
 * clients could read those values.
 *
 * <p>Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The load generator notices what does not arrive.
public final class Replication implements WriteSink {

    public static final int LEADER = 1;

    private static final int FOLLOWERS = 2;
    private static final int QUORUM = 2;
    private static final byte REQUEST = 1;
    private static final byte PROPOSAL = 2;
    private static final byte ACK = 3;
    private static final byte COMMIT = 4;
    private static final byte STORE = 5;
    private static final byte[] NOTHING = {};

    private final boolean leads;
    private final WriteSink own;
    /** Null if none are kept. */
    private final State values;

    private final ArrayDeque<byte[]> proposed = new ArrayDeque<>();
    private final Executor loop;
    private final List<Link> links = new ArrayList<>();
    private final CompletableFuture<Void> linked = new CompletableFuture<>();
    private boolean flushDue;

    Replication(boolean leads, WriteSink own, State values, Executor loop) {
        this.leads = leads;
        this.own = own;
        this.values = values;
        this.loop = loop;
    }

    void add(Channel channel) {
        channel.pipeline()
                .addLast(
                        new LengthFieldBasedFrameDecoder(Integer.MAX_VALUE, 0, Integer.BYTES, 0, Integer.BYTES),
                        new Link(channel));
    }

    /** Any thread but the loop. */
    void awaitLinks() {
        linked.join();
    }

    @Override
    public void keep(byte[] writes, Runnable kept) {
        if (!leads) {
            links.get(0).ask(REQUEST, writes, kept);
            return;
        }
        byte[] decided = values == null ? writes : values.decide(writes);
        int[] acks = {0};
        Runnable acked = () -> {
            if (++acks[0] == QUORUM) {
                store(decided);
                kept.run();
            }
        };
        links.forEach(link -> link.ask(PROPOSAL, decided, acked));
        own.keep(decided, acked);
    }

    private void store(byte[] writes) {
        if (values != null) {
            values.store(writes);
            links.forEach(link -> link.send(STORE, NOTHING));
        }
    }

    private void flush() {
        flushDue = false;
        links.forEach(link -> link.channel.flush());
    }

    private final class Link extends SimpleChannelInboundHandler<ByteBuf> {
        private final Channel channel;
        private final ArrayDeque<Runnable> unanswered = new ArrayDeque<>();

        Link(Channel channel) {
            this.channel = channel;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            links.add(this);
            if (!leads || links.size() == FOLLOWERS) {
                linked.complete(null);
            }
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf message) {
            switch (message.readByte()) {
                case REQUEST -> keep(ByteBufUtil.getBytes(message), () -> send(COMMIT, NOTHING));
                case PROPOSAL -> onProposal(ByteBufUtil.getBytes(message));
                case STORE -> values.store(proposed.remove());
                default -> unanswered.remove().run();
            }
        }

        private void onProposal(byte[] writes) {
            if (values != null) {
                proposed.add(writes);
            }
            own.keep(writes, () -> send(ACK, NOTHING));
        }

        void ask(byte type, byte[] body, Runnable answered) {
            unanswered.add(answered);
            send(type, body);
        }

        private void send(byte type, byte[] body) {
            ByteBuf out = channel.alloc().directBuffer(Integer.BYTES + 1 + body.length);
            channel.write(out.writeInt(1 + body.length).writeByte(type).writeBytes(body), channel.voidPromise());
            if (!flushDue) {
                flushDue = true;
                loop.execute(Replication.this::flush);
            }
        }
    }
}
