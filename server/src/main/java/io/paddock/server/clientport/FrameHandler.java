package io.paddock.server.clientport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.ScheduledFuture;
import io.paddock.common.AuthId;
import io.paddock.server.auth.ClientLogin;
import io.paddock.server.buffers.DirectMemory;
import io.paddock.server.buffers.LongFrames;
import io.paddock.server.session.Connection;
import io.paddock.server.session.LoginStep;
import io.paddock.server.session.SessionShard;
import io.paddock.server.tls.FirstByte;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The end of one client's pipeline: cuts its stream into frames. Nothing is allocated for an announced length; a frame is
 * collected as its bytes come.
 *
 * <p>Owned by its event loop.
 */
final class FrameHandler extends ChannelInboundHandlerAdapter implements Located {

    private static final Logger LOG = LoggerFactory.getLogger(FrameHandler.class);
    private static final OccasionalWarning PROTOCOL_WARNINGS = new OccasionalWarning(LOG);
    private static final OccasionalWarning UNTAKEN_WARNINGS = new OccasionalWarning(LOG);
    private static final HandshakeWarnings TLS_WARNINGS = new HandshakeWarnings(LOG);
    private static final OccasionalWarning LIMIT_WARNINGS = new OccasionalWarning(LOG);

    /** What a slow reader may take to fetch the last bytes, or a piece of a long text, before the connection is cut. */
    private static final long LINGER_MS = 5_000;

    /** So much is read of a client while it does not take its replies: pings, above all, which say that it lives. */
    private static final int READ_BEHIND_OUTPUT_BYTES = 1 << 16;

    /** A connection beyond a limit is refused after so many turns: of those that were accepted with it, many may be gone already. */
    private static final int ADMISSION_TURNS = 4;

    /** A handshake begins with its type and the main number of the version; no frame is so long. */
    private static final int TLS_BEGINNING = FirstByte.HANDSHAKE << Byte.SIZE | 3;

    private static final int TLS_SHIFT = 2 * Byte.SIZE;

    private final LoopServices loop;
    private final ConnectionLimits limits;
    private final ClientPortOptions options;
    private final LoginDesk desk;
    private final Turn turn;
    /** Null on a port that takes none. */
    private final ClientTls tls;

    private ChannelHandlerContext context;
    private ClientOutput output;
    /** That the connection was given to; null while this server does not serve. */
    private SessionShard shard;

    private Connection connection;
    private InetAddress address;
    private InetSocketAddress peer;
    private ByteBuf collected = Unpooled.EMPTY_BUFFER;
    private boolean firstBytes = true;
    private boolean answeringWord;

    /** Its answer has begun to leave, and ends the connection itself: cut short, it would look whole. */
    private boolean sendingWord;

    private boolean framesWanted = true;
    private int readBehindOutput;
    private boolean closing;

    /** Cancelled when it has no more use: it would keep all of an ended connection in memory until its time. */
    private ScheduledFuture<?> deadline;

    /** Null until the client logs in by SASL. */
    private ClientLogin login;

    /**
     * @param limits of this port
     * @param tls how it takes that; null for not at all
     */
    FrameHandler(LoopServices loop, ConnectionLimits limits, ClientPortOptions options, LoginDesk desk, ClientTls tls) {
        this.loop = loop;
        this.limits = limits;
        this.desk = desk;
        this.options = options;
        this.tls = tls;
        this.turn = new Turn(loop.crowd(), this::takeTurnLater);
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        context = ctx;
        InetSocketAddress remote = (InetSocketAddress) ctx.channel().remoteAddress();
        if (remote == null) {
            ctx.close(); // The client left before we looked.
            return;
        }
        if (tls != null && tls.dropsEarly() && loop.shard() == null) {
            loop.meter().droppedEarly();
            ctx.close();
            return;
        }
        admit(remote, ADMISSION_TURNS);
    }

    private void admit(InetSocketAddress remote, int turnsLeft) {
        String refusal = limits.enter(remote.getAddress());
        if (refusal == null) {
            begin(context, remote);
        } else {
            context.channel().config().setAutoRead(false);
            context.executor().schedule(() -> admitLate(remote, turnsLeft - 1, refusal), 0, TimeUnit.NANOSECONDS);
        }
    }

    private void admitLate(InetSocketAddress remote, int turnsLeft, String refusal) {
        try {
            if (turnsLeft > 0 && context.channel().isActive()) {
                admit(remote, turnsLeft);
                return;
            }
            LIMIT_WARNINGS.warn(refusal);
            loop.guarded(SessionShard::onConnectionRefused);
            context.close();
        } catch (RuntimeException | Error broken) {
            loop.fail(broken);
        }
    }

    private void begin(ChannelHandlerContext ctx, InetSocketAddress remote) {
        address = remote.getAddress();
        peer = remote;
        loop.entered();
        ChannelConfig config = ctx.channel().config();
        config.setRecvByteBufAllocator(BoundedReads.of(config.getRecvByteBufAllocator(), this::readBytesMax));
        if (tls != null) {
            tls.install(ctx.pipeline(), remote, this::onNoTls);
            ctx.pipeline().addFirst(new SocketWrites());
        }
        output = new ClientOutput(ctx, loop.untakenOutput());
        if (tls == null) {
            enter(); // Else with the first frame: who the client is, is known behind the handshake.
        }
        closeIfSessionlessLater();
        readIfWanted();
    }

    private void closeIfSessionlessLater() {
        setDeadline(this::closeIfSessionless, options.sessionlessMs());
    }

    private void setDeadline(Runnable action, long ms) {
        cancelDeadline();
        deadline = context.executor().schedule(action, ms, TimeUnit.MILLISECONDS);
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    /** Gives the connection to the shard, if this server serves. */
    private void enter() {
        shard = loop.shard();
        if (shard != null) {
            List<AuthId> who = List.of(new AuthId("ip", plainAddress(address)));
            connection = shard.accept(this, tls == null ? who : tls.identities(context, who));
        }
    }

    private void onNoTls(String reason) {
        loop.meter().handshakeFailed();
        TLS_WARNINGS.warn(text(peer), reason);
        closing = true;
    }

    private static String text(InetSocketAddress remote) {
        String host = plainAddress(remote.getAddress());
        return "/" + (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + remote.getPort();
    }

    /** Without the interface name that a link-local address may carry. */
    private static String plainAddress(InetAddress address) {
        String text = address.getHostAddress();
        int zone = text.indexOf('%');
        return zone < 0 ? text : text.substring(0, zone);
    }

    private void closeIfSessionless() {
        if (tls != null && tls.isAwaited(context, options.sessionlessMs() / 2)) {
            closeIfSessionlessLater();
            return;
        }
        if ((connection == null || connection.isNew())
                && !answeringWord
                && context.channel().isActive()) {
            loop.meter().sessionlessExpired();
            context.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf incoming = (ByteBuf) message;
        if (peer == null || closing || answeringWord) {
            incoming.release();
            return;
        }
        loop.received(incoming.readableBytes());
        if (!ctx.channel().isWritable()) {
            readBehindOutput += incoming.readableBytes();
            readIfWanted();
        }
        collected = collected.isReadable()
                ? ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), collected, incoming)
                : replaceCollected(incoming);
        takeFrames();
        keepRest();
        if (turn.isAwaited()) {
            readIfWanted();
        }
    }

    private void keepRest() {
        if (!collected.isReadable()) {
            replaceCollected(Unpooled.EMPTY_BUFFER);
            return;
        }
        collected = DirectMemory.toWait(collected);
        if (collected.refCnt() == 1) {
            // A busy client may never end a read with a frame, and the cumulator only appends.
            collected.discardSomeReadBytes();
        }
    }

    private ByteBuf replaceCollected(ByteBuf next) {
        collected.release();
        collected = next;
        return next;
    }

    private void takeFrames() {
        while (!closing && collected.readableBytes() >= Integer.BYTES) {
            int length = collected.getInt(collected.readerIndex());
            if (firstBytes && takeWord(length)) {
                return;
            }
            if (firstBytes && tls == null && length >>> TLS_SHIFT == TLS_BEGINNING) {
                reject(
                        "the client sent a TLS handshake to a plaintext port; use secureClientPort, or set client.portUnification=true");
                return;
            }
            if (length < 0 || length > options.frameBytesMax()) {
                reject("invalid packet length " + length + "; expected 0 to " + options.frameBytesMax()
                        + " bytes (jute.maxbuffer)");
                return;
            }
            firstBytes = false;
            if (collected.readableBytes() < Integer.BYTES + length) {
                LongFrames.makeRoom(collected, (long) Integer.BYTES + length);
                return;
            }
            if (!turn.tryTake(length)) {
                return;
            }
            if (connection == null) {
                enter();
                if (connection == null) {
                    LOG.debug("Closing the connection of {}: this server does not serve", text(peer));
                    closing = true;
                    context.close();
                    return;
                }
            }
            byte[] scratch = loop.scratch(length);
            collected.getBytes(collected.readerIndex() + Integer.BYTES, scratch, 0, length);
            collected.skipBytes(Integer.BYTES + length);
            loop.tookFrame();
            String problem = shard.onFrame(connection, scratch, 0, length);
            if (problem != null) {
                reject(problem);
            }
        }
    }

    /** A task that is scheduled runs behind the next look at the sockets; one that is executed would run before it. */
    private void takeTurnLater() {
        context.executor().schedule(this::takeTurn, 0, TimeUnit.NANOSECONDS);
    }

    private void takeTurn() {
        try {
            if (turn.tryBeginNext(framesWanted)) {
                takeFrames();
                keepRest();
                readIfWanted();
                endTurn();
            }
        } catch (RuntimeException | Error broken) {
            loop.fail(broken);
        }
    }

    private void endTurn() {
        turn.end();
        loop.endBurstLater();
    }

    /** True if the connection carries a four-letter word, known or still incomplete. */
    private boolean takeWord(int word) {
        int wanted = loop.words().argumentBytes(word);
        if (wanted > 0 && collected.readableBytes() < Integer.BYTES + wanted) {
            return true;
        }
        byte[] behind = new byte[wanted];
        collected.getBytes(collected.readerIndex() + Integer.BYTES, behind);
        CompletionStage<Iterator<String>> answer = loop.words().answer(word, behind);
        if (answer == null) {
            return false;
        }
        answeringWord = true;
        loop.meter().received();
        if (connection != null) {
            connection.onWord();
        }
        if (LOG.isDebugEnabled()) {
            String name = collected.toString(collected.readerIndex(), Integer.BYTES, StandardCharsets.US_ASCII);
            LOG.debug("Processing {} command from {}", name, text(peer));
        }
        collected.skipBytes(collected.readableBytes());
        answer.whenCompleteAsync((pieces, failure) -> sendWord(pieces), context.executor());
        return true;
    }

    /** @param pieces null if there is no answer */
    private void sendWord(Iterator<String> pieces) {
        if (pieces == null) {
            closeBehind(Unpooled.EMPTY_BUFFER);
            return;
        }
        if (pieces instanceof AutoCloseable lent) {
            context.channel().closeFuture().addListener(closed -> lent.close());
        }
        sendNext(pieces);
    }

    /** The one behind it is made when the socket has taken it, and the loop has been to its other sockets. */
    private void sendNext(Iterator<String> pieces) {
        if (!context.channel().isActive()) {
            return;
        }
        setDeadline(() -> context.close(), LINGER_MS); // First: also if no piece can be made.
        ByteBuf piece = Unpooled.wrappedBuffer(pieces.next().getBytes(StandardCharsets.UTF_8));
        if (!sendingWord && piece.isReadable()) {
            loop.meter().sent();
        }
        sendingWord = true;
        closing = true;
        if (!pieces.hasNext()) {
            closeBehind(piece);
            return;
        }
        context.writeAndFlush(piece).addListener(sent -> {
            if (sent.isSuccess()) {
                setDeadline(() -> sendNext(pieces), 0);
            } else {
                context.close();
            }
        });
    }

    private void closeBehind(ByteBuf last) {
        closing = true;
        context.writeAndFlush(last).addListener(ChannelFutureListener.CLOSE);
        if (context.channel().isActive()) {
            setDeadline(() -> context.close(), LINGER_MS);
        }
    }

    private void reject(String problem) {
        PROTOCOL_WARNINGS.warn(closingFor(problem));
        closing = true;
        context.close();
    }

    private String closingFor(String problem) {
        long sessionId = connection == null ? 0 : connection.sessionId();
        return "Closing the connection of " + text(peer) + " with session 0x" + Long.toHexString(sessionId) + ": "
                + problem;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        endTurn();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        readBehindOutput = 0;
        readIfWanted();
        if (connection != null && ctx.channel().isWritable()) {
            output.nothingWaits();
            shard.onWritable(connection);
            ctx.executor().execute(this::serveOn); // Not now: the shard itself may be flushing.
        }
    }

    private void serveOn() {
        if (loop.serves(shard)) {
            if (!shard.isPaused()) { // Else it is called anyway, when the loop has been to its sockets.
                loop.guarded(SessionShard::amidBurst);
            }
            return;
        }
        try {
            shard.endOfBurst();
        } catch (RuntimeException | Error broken) {
            loop.fail(broken);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        cancelDeadline();
        if (turn.isAwaited()) { // Its last frame may end its session.
            turn.beginLast();
            takeFrames();
            loop.endBurstLater();
        }
        replaceCollected(Unpooled.EMPTY_BUFFER);
        if (connection != null) {
            output.nothingWaits();
            if (!closing) {
                loop.endBurst();
                shard.onLeaving(connection);
            }
            shard.disconnected(connection);
            loop.onDisconnected();
        }
        if (address != null) {
            limits.leave(address);
            loop.left();
        }
    }

    /** A client that closes its half has left, unless it waits for the answer to a word (operations, section 9.1). */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent && !answeringWord) {
            ctx.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof java.io.IOException) {
            LOG.debug("Connection {} broke: {}", peer, cause.getMessage());
            ctx.close();
        } else {
            loop.fail(cause);
        }
    }

    @Override
    public InetSocketAddress peer() {
        return peer;
    }

    @Override
    public void send(byte[] bytes, int from, int length) {
        cutOffIf(output.send(bytes, from, length));
    }

    private void cutOffIf(String problem) {
        if (problem != null) {
            UNTAKEN_WARNINGS.warn(closingFor(problem));
            closing = true;
            context.executor().execute(() -> context.close()); // Not now: the shard is going through its connections.
        }
    }

    @Override
    public void flush() {
        output.flush();
    }

    @Override
    public boolean hasRoomForLongReply() {
        return output.hasRoomForLongReply();
    }

    @Override
    public boolean hasRoomForBurst() {
        return output.hasRoomForBurst();
    }

    @Override
    public boolean isWritable() {
        return context.channel().isWritable();
    }

    @Override
    public boolean tookOutput() {
        boolean took = output.tookSome();
        cutOffIf(output.whyItHoldsUpOthers(took));
        return took;
    }

    @Override
    public LoginStep login(byte[] token, List<AuthId> identities) {
        if (login == null) {
            login = desk.begin();
        }
        return desk.step(
                login, token, identities, text(peer), step -> context.executor().execute(() -> onLogin(step)));
    }

    private void onLogin(LoginStep step) {
        if (loop.serves(shard)) {
            loop.guarded(serving -> {
                serving.onLogin(connection, step);
                serving.endOfBurst();
            });
        }
    }

    @Override
    public void close() {
        if (sendingWord) {
            return;
        }
        closeBehind(Unpooled.EMPTY_BUFFER);
    }

    @Override
    public void wantFrames(boolean wanted) {
        framesWanted = wanted;
        if (wanted) {
            turn.onFramesWanted();
        }
        readIfWanted();
    }

    /** A client that does not read its replies is not read either, but for its pings. */
    private void readIfWanted() {
        boolean room = context.channel().isWritable() || readBehindOutput < READ_BEHIND_OUTPUT_BYTES;
        boolean farAhead =
                turn.isAwaited() && collected.readableBytes() >= loop.crowd().readBytes();
        context.channel().config().setAutoRead(framesWanted && room && !farAhead);
    }

    /** The rest of a long frame is needed anyway. */
    private int readBytesMax() {
        int bodyBytes = collected.readableBytes() - Integer.BYTES;
        int missing = bodyBytes < 0 ? 0 : collected.getInt(collected.readerIndex()) - bodyBytes;
        return Math.max(loop.crowd().readBytes(), missing);
    }
}
