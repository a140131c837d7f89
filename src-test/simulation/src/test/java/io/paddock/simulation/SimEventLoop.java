package io.paddock.simulation;

import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.clientport.ClientPort;
import io.paddock.server.replica.Applied;
import io.paddock.server.replica.Submission;
import io.paddock.server.session.ClientLink;
import io.paddock.server.session.Connection;
import io.paddock.server.session.LoginStep;
import io.paddock.server.session.SessionShard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;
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
    private final IdentityHashMap<Object, BudgetChecker.Account> accounts = new IdentityHashMap<>();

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
                ClientPort.touchIntervalMs((int) world.zabOptions().tickMs(), SimClientPort.SESSION_TIMEOUT_MS_MIN);
        peer.afterwards(touchIntervalMs, this::reportTouched);
    }

    /** A held event loop does nothing, while the replica goes on. */
    void hold(boolean whether) {
        held = whether;
        schedule();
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
        action.accept(shard);
        long atNanos = shard.callAtNanos();
        if (atNanos != 0 && !timerSet) {
            timerSet = true;
            peer.afterwards(
                    Math.max(1, atNanos / NANOS_PER_MS - peer.localMs()),
                    () -> execute(() -> {
                        timerSet = false;
                        call(SessionShard::onDue);
                    }));
        }
    }

    private void reportTouched() {
        if (shard != null) {
            execute(() -> call(SessionShard::reportTouched));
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
            if (shard.outstanding() > 0) {
                workload.reached(RarePath.TERM_ENDED_WITH_REQUESTS);
            }
            shard.closeAll();
        }
        shard = next;
        accounts.clear();
    }

    /** @param link null to wake the shard in any case */
    void onApplied(Applied link) {
        boolean concerned = shard != null && !channels.isEmpty() && (link == null || shard.isConcernedBy(link));
        if (!concerned && ++skippedLinks < SKIPPED_LINKS_MAX) {
            return;
        }
        skippedLinks = 0;
        if (!woken) {
            woken = true;
            execute(() -> {
                woken = false;
                call(SessionShard::onApplied);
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

    void accept(SimSocket socket, List<AuthId> identities) {
        Channel channel = new Channel(socket);
        channels.add(channel);
        socket.listen(channel);
        execute(() -> channel.open(identities));
    }

    long blockedOutputBytes() {
        return channels.stream()
                .filter(channel -> !channel.writable)
                .mapToLong(channel -> channel.socket.outputBytes())
                .sum();
    }

    void resetConnections() {
        channels.forEach(channel -> channel.socket.resetByServer());
    }

    void requireEmpty() {
        if (shard == null) {
            return;
        }
        call(SessionShard::endOfBurst);
        List<Integer> counts = List.of(
                shard.connections().size(),
                shard.outstanding(),
                shard.stalled(),
                shard.throttled(),
                shard.watchCount());
        if (counts.stream().anyMatch(count -> count != 0)) {
            throw new Broken(
                    "C9",
                    peer + " has no clients, but event loop " + index + " counts " + counts
                            + " connections, outstanding requests, paused connections, throttled requests and watches");
        }
    }

    /** The server's end of a socket. */
    private final class Channel implements ClientLink, SimSocket.Listener {
        private final SimSocket socket;
        private final WireOutput unflushed = new WireOutput();
        /** The operations of the unanswered requests. */
        private final ArrayDeque<OpCode> operations = new ArrayDeque<>();

        private SessionShard owner;
        /** Null until the event loop has accepted the socket. */
        private Connection connection;

        private BudgetChecker.Account account;
        private boolean connectRead;
        private boolean connectAnswered;
        private boolean framesWanted = true;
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
            accounts.put(connection, account);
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
            boolean work = false;
            if (!writable && socket.outputBytes() <= workload.budgets().socketBytes() / 2) {
                writable = true;
                account.onWritable();
                owner.onWritable(connection);
                work = true;
            }
            boolean ended = socket.hasInputEnded();
            if (ended) {
                account.close(); // The last frames are read regardless of any limit: one may close the session.
            }
            while (!closing && (framesWanted || ended) && socket.peek() != null) {
                take(socket.poll(), ended);
                work = true;
            }
            if (ended && !closing) {
                closing = true;
                call(SessionShard::endOfBurst);
                owner.onLeaving(connection);
                onInactive();
            }
            return work;
        }

        private void take(byte[] frame, boolean ended) {
            if (connectRead) {
                operations.add(RequestHeader.read(new WireInput(frame)).op());
            }
            if (owner.onFrame(connection, frame, 0, frame.length) != null) {
                close();
            } else if (connectRead && !ended) {
                account.onRequest(frame);
            }
            connectRead = true;
        }

        private void onInactive() {
            channels.remove(this);
            owner.disconnected(connection);
            call(current -> {});
        }

        @Override
        public void send(byte[] bytes, int from, int length) {
            unflushed.raw(bytes, from, length);
        }

        @Override
        public void flush() {
            if (writable) {
                account.onWritable();
            }
            WireInput in = new WireInput(unflushed.array(), 0, unflushed.size());
            while (in.remaining() > 0) {
                byte[] frame = in.buffer();
                if (connectAnswered) {
                    count(ReplyHeader.read(new WireInput(frame)), frame.length);
                }
                connectAnswered = true;
                socket.send(frame);
            }
            unflushed.clear();
            if (socket.outputBytes() > workload.budgets().socketBytes()) {
                writable = false;
                account.onBlocked();
            }
        }

        private void count(ReplyHeader header, int bytes) {
            if (header.xid() == ReplyHeader.NOTIFICATION_XID) {
                return;
            }
            account.onResponse(bytes);
            // A shard itself reads only the newest state of the tree.
            if (operations.poll() == OpCode.GET_DATA
                    && header.zxid() < peer.tree().lastZxid()) {
                workload.reached(RarePath.READ_LOOKED_UP_BY_REPLICA);
            }
            if (bytes > 64 << 10) {
                workload.reached(RarePath.LARGE_RESPONSE);
            }
        }

        @Override
        public boolean isWritable() {
            if (!writable) {
                workload.reached(RarePath.READER_BLOCKED);
            }
            return writable;
        }

        @Override
        public boolean hasRoomForLongReply() {
            boolean room = port.blockedOutputBytes() <= workload.budgets().outputBytes();
            if (!room) {
                account.onBlocked();
                workload.reached(RarePath.OUTPUT_MEMORY_FULL);
            }
            return room;
        }

        @Override
        public boolean hasRoomForBurst() {
            return port.blockedOutputBytes() <= workload.budgets().outputBytes() / 8;
        }

        @Override
        public boolean tookOutput() {
            boolean took = outputRead;
            outputRead = false;
            return took;
        }

        @Override
        public LoginStep login(byte[] token, List<AuthId> identities) {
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
        public void wantFrames(boolean wanted) {
            if (wanted && !framesWanted) {
                schedule();
            } else if (!wanted && connectAnswered && socket.peek() != null) {
                workload.reached(RarePath.CONNECTION_PAUSED);
            }
            framesWanted = wanted;
        }
    }
}
