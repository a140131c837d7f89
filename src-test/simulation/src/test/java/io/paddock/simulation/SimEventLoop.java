package io.paddock.simulation;

import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.WriteTracking;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.clientport.ClientPort;
import io.paddock.server.flow.Credit;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.session.GradualClose;
import io.paddock.server.session.SessionShard;
import io.paddock.server.session.connection.ClientLink;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.SaslStepResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * One client event loop, in place of Netty. It calls its {@link SessionShard} as the package {@code clientport} does, and can run
 * late relative to the replica.
 */
final class SimEventLoop {

    static final long NANOS_PER_MS = 1_000_000;

    /** As in {@code ClientPort}: a shard is woken after this many links that do not concern it. */
    private static final int SKIPPED_LINKS_MAX = 16;

    private final int index;
    private final SimClientPort port;
    private final SimPeer peer;
    private final Workload workload;
    private final Luck luck;
    private final long touchIntervalMs;
    private final double lateChance;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final List<Channel> channels = new ArrayList<>();
    /** Of this term, including closed connections: their writes may still be submitted. */
    private final Map<ClientConnection, BudgetChecker.Account> accounts = new HashMap<>();

    /** Null between two terms. */
    private SessionShard shard;

    private BudgetChecker checker;
    private boolean scheduled;
    private boolean held;
    private boolean woken;
    private boolean timerSet;
    private int skippedLinks;

    SimEventLoop(int index, SimClientPort port, SimPeer peer, SimWorld world, Luck luck) {
        this.index = index;
        this.port = port;
        this.peer = peer;
        this.workload = world.workload();
        this.luck = luck;
        this.lateChance = luck.chance(0.5) ? 0.3 : 0.02;
        this.touchIntervalMs =
                ClientPort.touchIntervalMs((int) world.zabOptions().tickMs(), world.sessionTimeoutMsMin());
        peer.afterwards(touchIntervalMs, this::reportTouched);
    }

    /** A held event loop does nothing, while the replica goes on. */
    void hold(boolean whether) {
        held = whether;
        schedule();
    }

    /** Closes all connections as a server does that is stopped. */
    void closeGradually() {
        closeGradually(() -> true, 0, closed -> {});
    }

    void closeGradually(BooleanSupplier share, long windowMs, IntConsumer onDone) {
        execute(() -> {
            if (shard == null) {
                onDone.accept(0);
            } else {
                channels.forEach(channel -> channel.socket.onOperatorCloses());
                poll(shard.closeGradually(share, windowMs), onDone);
            }
        });
    }

    private void poll(GradualClose closing, IntConsumer onDone) {
        call(SessionShard::endOfBurst);
        if (closing.poll()) {
            onDone.accept(closing.closed());
        } else {
            peer.afterwards(GradualClose.POLL_MS, () -> execute(() -> poll(closing, onDone)));
        }
    }

    /** The open sockets on which the server has answered a connect request. */
    List<SimSocket> establishedSockets() {
        return channels.stream()
                .filter(channel -> channel.connectAnswered && !channel.closing)
                .map(channel -> channel.socket)
                .toList();
    }

    private void execute(Runnable task) {
        tasks.add(task);
        schedule();
    }

    private void schedule() {
        if (!scheduled) {
            scheduled = true;
            peer.afterwards(workload.isDisturbed() && luck.chance(lateChance) ? luck.between(1, 40) : 0, this::run);
        }
    }

    /** One iteration: the sockets, then the tasks. */
    private void run() {
        scheduled = false;
        if (held) {
            return;
        }
        boolean read = false;
        for (Channel channel : List.copyOf(channels)) {
            read |= channel.poll();
        }
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        if (read) {
            call(SessionShard::endOfBurst);
        }
    }

    private void call(Consumer<SessionShard> action) {
        if (shard == null) {
            return;
        }
        checker.onShardCalled(port.blockedOutputBytes());
        action.accept(shard);
        long atNanos = shard.deadlineNanos();
        if (atNanos != 0 && !timerSet) {
            timerSet = true;
            peer.afterwards(
                    Math.max(1, atNanos / NANOS_PER_MS - peer.localMs()),
                    () -> execute(() -> {
                        timerSet = false;
                        call(SessionShard::onDeadline);
                    }));
        }
    }

    long touchIntervalMs() {
        return touchIntervalMs;
    }

    private void reportTouched() {
        if (shard != null) {
            execute(() -> call(SessionShard::reportHeartbeats));
        }
        peer.afterwards(touchIntervalMs, this::reportTouched);
    }

    void serve(BudgetChecker ofTerm, Supplier<SessionShard> factory) {
        execute(() -> {
            use(factory.get());
            checker = ofTerm;
        });
    }

    /** @param finish whether clients first get all that the replica has applied */
    void stopServing(boolean finish) {
        execute(() -> {
            if (finish) {
                call(SessionShard::finishStream);
            }
            use(null);
        });
    }

    private void use(SessionShard next) {
        if (shard != null) {
            if (shard.flow().outstanding() > 0) {
                workload.reached(RarePath.TERM_ENDED_WITH_REQUESTS);
            }
            shard.closeAll();
        }
        shard = next;
        accounts.clear();
    }

    /** @param link null to wake the shard in any case */
    void onApplied(Applied link) {
        boolean concerned = shard != null && (link == null || shard.wakeFilter().matches(link));
        if (!concerned && ++skippedLinks < SKIPPED_LINKS_MAX) {
            return;
        }
        skippedLinks = 0;
        if (!woken) {
            woken = true;
            execute(() -> {
                woken = false;
                call(SessionShard::endOfBurst);
            });
        }
    }

    void onSubmitted(List<Submission> batch) {
        for (Submission submission : batch) {
            if (submission instanceof Submission.Write write && write.request().type() != OpCode.SYNC) {
                checker.onSubmitted(write.request().origin(), accounts.get(write.connection()));
            }
        }
    }

    void onConnectionMuted() {
        channels.stream()
                .filter(channel -> channel.connection != null && channel.connection.isMuted())
                .forEach(channel -> channel.account.onMuted());
    }

    void onReaderWaitsForMemory() {
        checker.onReaderWaitsForMemory(index);
    }

    void accept(SimSocket socket, List<AuthId> identities) {
        Channel channel = new Channel(socket);
        channels.add(channel);
        socket.listen(channel);
        execute(() -> channel.open(identities));
    }

    long blockedOutputBytes() {
        return channels.stream()
                .filter(channel -> !channel.writable && !channel.closing)
                .mapToLong(channel -> channel.socket.outputBytes())
                .sum();
    }

    void resetConnections() {
        held = true; // Frames that are still on their way must not reach the next process through this loop.
        channels.forEach(channel -> channel.socket.resetByServer());
    }

    /** A client that has left may still have writes at the throttle or at the replica. */
    boolean hasWritesLeft() {
        return shard != null && shard.throttled() + shard.flow().admitted() > 0;
    }

    void requireEmpty() {
        if (shard == null) {
            return;
        }
        call(SessionShard::endOfBurst);
        List<Integer> counts = List.of(
                shard.connections().size(),
                shard.flow().outstanding(),
                shard.flow().admitted(),
                shard.throttled(),
                shard.watchCount());
        if (counts.stream().anyMatch(count -> count != 0)) {
            throw new Broken(
                    "C9",
                    peer + " has no clients, but event loop " + index + " counts " + counts
                            + " connections, outstanding requests, admitted requests, throttled requests and watches");
        }
    }

    /** The server's end of a socket, in place of {@code FrameHandler} and {@code SocketLink}. */
    private final class Channel implements ClientLink, SimSocket.Listener {
        private final SimSocket socket;
        /** Frames that were read from the socket and wait for the read quota. */
        private final ArrayDeque<byte[]> buffered = new ArrayDeque<>();

        private final WireOutput unflushed = new WireOutput();
        private SessionShard owner;
        /** Null until the event loop has accepted the socket. */
        private Connection connection;

        private BudgetChecker.Account account;
        private boolean connectRead;
        private boolean connectAnswered;
        private boolean readsLater;
        private boolean writable = true;
        private boolean outputRead;
        private boolean closing;

        Channel(SimSocket socket) {
            this.socket = socket;
        }

        void open(List<AuthId> identities) {
            if (shard == null) {
                channels.remove(this);
                socket.closeByServer();
                return;
            }
            owner = shard;
            connection = shard.accept(this, identities);
            account = checker.open(socket, index);
            accounts.put(connection.id(), account);
            schedule();
        }

        @Override
        public void onReadable() {
            schedule();
        }

        @Override
        public void onOutputRead() {
            if (!writable) {
                outputRead = true;
                schedule();
            }
        }

        /** Returns whether the shard has new work. */
        boolean poll() {
            if (connection == null || closing) {
                return false;
            }
            boolean drained =
                    !writable && socket.outputBytes() <= workload.budgets().socketBytes() / 2;
            if (drained) {
                writable = true;
                account.onWritable();
                owner.onWritable(connection);
            }
            if (socket.hasInputEnded()) {
                readToEnd();
                return drained;
            }
            return read() || drained;
        }

        private boolean read() {
            Credit credit = connection.credit();
            boolean resumed = false;
            if (readsLater) {
                readsLater = false;
                resumed = credit.tryResumeReading();
            }
            boolean arrived = socket.peek() != null && credit.wantsBytes(bufferedBytes());
            if (arrived) {
                // TCP may split a pipeline anywhere.
                int wanted = workload.isDisturbed() && luck.chance(0.2)
                        ? 1
                        : owner.flow().readBytes();
                int bytes = 0;
                while (bytes < wanted && socket.peek() != null) {
                    bytes += socket.peek().length;
                    buffered.add(socket.poll());
                }
                credit.onBytesRead(bytes);
                schedule();
            }
            if (resumed || arrived) {
                account.onIteration();
                deliver();
                credit.endOfRead();
            }
            return resumed || arrived;
        }

        private int bufferedBytes() {
            return buffered.stream().mapToInt(frame -> frame.length).sum();
        }

        /** The last frames are delivered regardless of any limit, because one may close the session. */
        private void readToEnd() {
            account.close();
            while (socket.peek() != null) {
                buffered.add(socket.poll());
            }
            connection.credit().liftQuota();
            deliver();
            if (!closing) {
                closing = true;
                call(SessionShard::endOfBurst);
                owner.onEndOfInput(connection);
                onInactive();
            }
        }

        private void deliver() {
            while (!closing && !buffered.isEmpty() && connection.credit().tryTakeFrame(buffered.peek().length)) {
                byte[] frame = buffered.remove();
                socket.onTaken();
                boolean discarded = connection.phase() == Connection.Phase.CLOSING;
                if (owner.onFrame(connection, frame, 0, frame.length) != null) {
                    close();
                } else if (discarded) {
                    peer.trace(() -> "discards a request of " + socket); // It uses no budget.
                } else if (connectRead) {
                    account.onRequest(frame, connectAnswered);
                }
                connectRead = true;
            }
        }

        private void onInactive() {
            channels.remove(this);
            if (readsLater) {
                connection.credit().liftQuota();
                connection.credit().tryResumeReading();
            }
            owner.onClosed(connection);
            call(current -> {});
        }

        @Override
        public void send(byte[] bytes, int from, int length) {
            unflushed.raw(bytes, from, length);
        }

        @Override
        public void flush() {
            account.onFlush(unflushed.size(), socket.outputBytes(), writable);
            WireInput in = new WireInput(unflushed.array(), 0, unflushed.size());
            while (in.remaining() > 0) {
                byte[] frame = in.buffer();
                if (connectAnswered) {
                    count(ReplyHeader.read(new WireInput(frame)), frame.length);
                } else if (connection.requests().awaitsMarker()) {
                    socket.onOpenedEarly();
                }
                connectAnswered = true;
                socket.send(frame);
            }
            unflushed.clear();
            if (!connection.isMuted()) {
                account.onAllOutputSent();
            }
            if (socket.outputBytes() > workload.budgets().socketBytes()) {
                writable = false;
                account.onBlocked();
            }
        }

        private void count(ReplyHeader header, int bytes) {
            if (header.xid() == ReplyHeader.NOTIFICATION_XID || header.xid() == WriteTracking.CLOSING_XID) {
                return;
            }
            // A shard itself reads only the newest state of the tree.
            if (account.onResponse(bytes) == OpCode.GET_DATA
                    && header.zxid() < peer.tree().lastZxid()) {
                workload.reached(RarePath.READ_LOOKED_UP_BY_REPLICA);
            }
            if (bytes > 64 << 10) {
                workload.reached(RarePath.LARGE_RESPONSE);
            }
        }

        @Override
        public boolean isWritable() {
            return writable;
        }

        @Override
        public long queuedBytes() {
            return socket.outputBytes();
        }

        @Override
        public boolean madeProgress() {
            boolean progress = outputRead;
            outputRead = false;
            return progress;
        }

        @Override
        public void wantFrames(boolean wanted) {
            schedule();
        }

        @Override
        public void readLater() {
            readsLater = true;
            schedule();
        }

        @Override
        public SaslStepResult login(byte[] token, List<AuthId> identities) {
            throw new UnsupportedOperationException("simulated clients do not use SASL");
        }

        @Override
        public void close() {
            if (!closing) {
                closing = true;
                account.close();
                socket.closeByServer();
                execute(this::onInactive);
            }
        }

        @Override
        public void abort(String reason) {
            peer.trace(() -> "disconnects " + socket + ": " + reason);
            workload.reached(RarePath.SLOW_CLIENT_DISCONNECTED);
            socket.resetByServer();
            close();
        }
    }
}
