package io.paddock.simulation;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.flow.ByteSemaphore;
import io.paddock.server.flow.ClientMemory;
import io.paddock.server.flow.FlowLimits;
import io.paddock.server.flow.Hold;
import io.paddock.server.flow.LargeRequestLimit;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.flow.OutboundLimit;
import io.paddock.server.flow.SharedPool;
import io.paddock.server.flow.TrafficMemory;
import io.paddock.server.read.KeeperOptions;
import io.paddock.server.read.MultiReadLimits;
import io.paddock.server.replica.ReplicaInput;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.connection.CloseReason;
import io.paddock.server.replica.connection.HoldResult;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.runtime.threads.TreeReadWriteLock;
import io.paddock.server.serving.ServingPeriod;
import io.paddock.server.serving.ServingPeriods;
import io.paddock.server.session.Admission;
import io.paddock.server.session.SessionShard;
import io.paddock.server.session.ShardOptions;
import io.paddock.server.session.Term;
import io.paddock.server.session.connection.LimitListener;
import io.paddock.server.session.connection.SessionListener;
import io.paddock.server.session.connection.ShardClock;
import io.paddock.server.session.connection.ShardMeter;
import io.paddock.server.session.notify.ClientStateOptions;
import io.paddock.server.session.password.SessionPasswords;
import io.paddock.server.session.pipeline.RequestThrottleOptions;
import io.paddock.server.session.pipeline.ResponseLimits;
import io.paddock.server.session.pipeline.ServingMode;
import io.paddock.server.session.pipeline.ShardServices;
import java.util.ArrayList;
import java.util.List;

/** The client side of one server process. It builds the production session shards for each period that {@link ServingPeriods} starts. */
final class SimClientPort implements ServingPeriods.Host {

    private static final int SESSION_TIMEOUT_MS_MAX = 60_000;
    private static final int LISTING_BYTES = 64 << 10;

    private final SimPeer peer;
    private final SimWorld world;
    private final ClientBudgets budgets;
    private final Luck luck;
    private final List<SimEventLoop> loops = new ArrayList<>();
    private final LargeRequestLimit largeRequests = new LargeRequestLimit();
    private final OutboundLimit outbound;
    private final ServingPeriods periods;
    private final SimMaintenance maintenance;

    private SharedPool spareRequests;
    private SharedPool spareReplyBytes;
    private TrafficMemory traffic;
    private BudgetChecker checker;

    SimClientPort(SimPeer peer, SimWorld world, Luck luck) {
        this.peer = peer;
        this.world = world;
        this.luck = luck;
        this.budgets = world.workload().budgets();
        this.outbound = new OutboundLimit(budgets.outputBytes() / 2, budgets.outputBytes());
        largeRequests.set(ClientBudgets.LARGE_ABOVE_BYTES, budgets.largeRequestBytes());
        for (int i = 0; i < budgets.loops(); i++) {
            loops.add(new SimEventLoop(i, this, peer, world, luck.fork()));
        }
        periods =
                new ServingPeriods(peer.servingOptions(), new TreeReadWriteLock(), loops.size(), this, peer.localMs());
        maintenance = new SimMaintenance(peer, world.workload(), loops);
    }

    SimMaintenance maintenance() {
        return maintenance;
    }

    ServingPeriods periods() {
        return periods;
    }

    SimEventLoop loop(int index) {
        return loops.get(index);
    }

    void accept(SimSocket socket, int loop, List<AuthId> identities) {
        loops.get(loop).accept(socket, identities);
    }

    /** The output that waits for clients with full sockets. */
    long blockedOutputBytes() {
        return loops.stream().mapToLong(SimEventLoop::blockedOutputBytes).sum();
    }

    @Override
    public void serve(ServingPeriod period) {
        spareRequests = new SharedPool(budgets.spareRequests());
        spareReplyBytes = new SharedPool(budgets.spareReplyBytes());
        traffic = new TrafficMemory(
                new ByteSemaphore(Long.MAX_VALUE),
                new ByteSemaphore(Long.MAX_VALUE),
                new ByteSemaphore(Long.MAX_VALUE),
                MemoryBudget.LOOP_BUFFER_BYTES_MAX);
        checker = new BudgetChecker(budgets);
        for (SimEventLoop loop : loops) {
            Term access = period.forNextLoop(batch -> submit(loop, batch, period.number()));
            ShardServices services = new ShardServices(
                    new AccessRules(AuthOptions.DEFAULT),
                    new SimAuthenticator(),
                    SessionPasswords.WITHOUT_SECRET,
                    new Clock(),
                    new Meter(),
                    new Limits(loop),
                    SessionListener.NONE,
                    world.workload().newPolicyGuard(peer.sid()),
                    luck.next());
            ShardOptions options = options(period);
            loop.serve(checker, () -> new SessionShard(access, services, options));
        }
    }

    private ShardOptions options(ServingPeriod period) {
        ServingMode writable = peer.isStandalone() ? ServingMode.STANDALONE : ServingMode.ENSEMBLE;
        boolean dropsStale = world.workload().isDisturbed() && luck.chance(0.5);
        return new ShardOptions(
                world.sessionTimeoutMsMin(),
                SESSION_TIMEOUT_MS_MAX,
                period.isReadOnly() ? ServingMode.READ_ONLY : writable,
                world.workload().sessionScope() != SessionScope.GLOBAL,
                /* batchesWrites= */ luck.chance(0.5),
                /* eagerAclCheck= */ false,
                () -> peer.process().space().allowsOnlyDeletes(),
                () -> peer.process().space().isLogScarce(),
                ErrorCode.QUOTA_EXCEEDED,
                /* auditIsBehind= */ () -> false,
                resumes -> maintenance.drainState().refusesSessions() ? Admission.DRAINED : 0,
                new RequestThrottleOptions(budgets.throttle(), dropsStale, false, true, 0),
                new FlowLimits(budgets.outstanding(), spareRequests, largeRequests, outbound, traffic),
                new ResponseLimits(
                        Integer.MAX_VALUE,
                        budgets.replyBytes(),
                        MultiReadLimits.NONE,
                        treeBytes -> Integer.MAX_VALUE,
                        LISTING_BYTES,
                        // Simulated trees are small. Only a tiny limit sends their lists through an image.
                        peer.sid() % 2 == 0 ? ResponseLimits.LOCKED_VISITS_MAX : 2,
                        spareReplyBytes),
                new ClientStateOptions(ClientMemory.unlimited(), ClientMemory.NO_LIMIT),
                new KeeperOptions(true, 0, () -> true));
    }

    private void submit(SimEventLoop from, List<Submission> batch, long ofTerm) {
        from.onSubmitted(batch);
        peer.afterwards(0, () -> peer.post(new ReplicaInput.Requests(batch, ofTerm, 0)));
    }

    @Override
    public void stopServing(boolean finish) {
        if (finish) {
            world.workload().reached(RarePath.TERM_HANDED_OVER);
        }
        loops.forEach(loop -> loop.stopServing(finish));
    }

    @Override
    public void wake(Applied batch) {
        loops.forEach(loop -> loop.onApplied(batch));
    }

    /** Simulated sockets have no backlog to wait in. */
    @Override
    public void pauseAccepting() {}

    @Override
    public void resumeAccepting() {}

    @Override
    public void onClosingAll(CloseReason reason) {
        peer.trace(() -> "closes all connections: " + reason);
    }

    void onHoldEnded(HoldResult result) {
        if (result.writesAnswered() > 0) {
            world.workload().reached(RarePath.WRITE_ANSWERED_FROM_HISTORY);
        }
        if (result.writesForwarded() > 0) {
            world.workload().reached(RarePath.WRITE_FORWARDED_AGAIN);
        }
        if (result.closeReason() != null) {
            world.workload().reached(RarePath.HOLD_ABANDONED);
        }
        periods.onHoldEnded(result);
    }

    /** The replica has extended the stream by at most one link. */
    void onApplied(Applied tail) {
        if (checker != null) {
            tail.answers().forEach(answer -> checker.onAnswered(answer.origin()));
        }
        periods.onApplied();
    }

    /** The process has ended. */
    void resetConnections() {
        loops.forEach(SimEventLoop::resetConnections);
    }

    boolean hasWritesLeft() {
        return loops.stream().anyMatch(SimEventLoop::hasWritesLeft);
    }

    /** Without connections, every budget must be complete again (C9). */
    void requireBudgetsReturned() {
        if (!periods.isWritable()) {
            return;
        }
        loops.forEach(SimEventLoop::requireEmpty);
        requireReturned("spare requests", budgets.spareRequests() - spareRequests.available());
        requireReturned("spare response bytes", budgets.spareReplyBytes() - spareReplyBytes.available());
        requireReturned("bytes of requests", traffic.requests().usedBytes());
        requireReturned("bytes of huge responses", traffic.responses().usedBytes());
        requireReturned("bytes of large requests", largeRequests.bytesInFlight());
        requireReturned("bytes of queued output", outbound.queuedBytes());
        requireReturned("bytes of output backlog", outbound.backlogBytes());
    }

    private void requireReturned(String what, long amount) {
        if (amount != 0) {
            throw new Broken("C9", peer + " has no connections, but still counts " + amount + " " + what);
        }
    }

    private final class Clock implements ShardClock {
        @Override
        public long nowMs() {
            return peer.localMs();
        }

        @Override
        public long nanos() {
            return peer.localMs() * SimEventLoop.NANOS_PER_MS;
        }

        @Override
        public long wallMs() {
            return peer.clock().wallMs();
        }
    }

    private final class Limits implements LimitListener {
        private final SimEventLoop loop;

        Limits(SimEventLoop loop) {
            this.loop = loop;
        }

        @Override
        public void held(Hold reason) {
            switch (reason) {
                case READ_QUOTA -> world.workload().reached(RarePath.READ_QUOTA_USED);
                case OUTSTANDING_LIMIT -> world.workload().reached(RarePath.CONNECTION_PAUSED);
                case HANDSHAKE -> world.workload().reached(RarePath.REQUEST_BEFORE_SESSION);
                case SLOW_CLIENT -> world.workload().reached(RarePath.READER_BLOCKED);
                case UNCONFIRMED_SESSION -> {
                    loop.onConnectionMuted();
                    world.workload().reached(RarePath.CONNECTION_MUTED);
                }
                case OUTPUT_MEMORY -> {
                    loop.onReaderWaitsForMemory();
                    world.workload().reached(RarePath.OUTPUT_MEMORY_FULL);
                }
                default -> {}
            }
        }

        @Override
        public void notKept(CloseReason reason, int connections) {
            switch (reason) {
                case SESSION_MOVED -> world.workload().reached(RarePath.CONNECTION_FENCED);
                case SESSION_TIMEOUT -> world.workload().reached(RarePath.HOLD_DEADLINE);
                case UNKNOWN_OUTCOME -> world.workload().reached(RarePath.REJOINED_WITH_WRITES);
                default -> {}
            }
        }

        @Override
        public void largeRequestRefused() {
            world.workload().reached(RarePath.LARGE_REQUEST_REFUSED);
        }

        @Override
        public void writeRefusedForDisk() {
            peer.space().onRefusedWithoutTxn();
            world.workload().reached(RarePath.REFUSED_WITHOUT_TXN);
        }

        @Override
        public void requestWaits() {
            world.workload().reached(RarePath.THROTTLE_WAIT);
        }
    }

    private static final class Meter implements ShardMeter {
        @Override
        public void received() {}

        @Override
        public void answered(OpCode type, long latencyMs, int bytes) {}

        @Override
        public void notified() {}
    }
}
