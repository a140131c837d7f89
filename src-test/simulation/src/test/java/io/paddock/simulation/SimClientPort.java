package io.paddock.simulation;

import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.server.auth.AccessRules;
import io.paddock.server.auth.AuthOptions;
import io.paddock.server.clientport.LargeRequestSum;
import io.paddock.server.replica.Applied;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.Submission;
import io.paddock.server.runtime.clients.SimTerm;
import io.paddock.server.session.Admission;
import io.paddock.server.session.Authenticator;
import io.paddock.server.session.LimitListener;
import io.paddock.server.session.RequestThrottleOptions;
import io.paddock.server.session.SessionShard;
import io.paddock.server.session.ShardClock;
import io.paddock.server.session.ShardLimits;
import io.paddock.server.session.ShardMeter;
import io.paddock.server.session.ShardOptions;
import io.paddock.server.session.SpareRoom;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Looking;
import java.util.ArrayList;
import java.util.List;

/**
 * The client side of one server process. It builds the production session shards for each term, and begins and ends terms in
 * the same steps as {@code Membership} and {@code ClientService}.
 */
final class SimClientPort {

    static final int SESSION_TIMEOUT_MS_MIN = 400;

    private static final int SESSION_TIMEOUT_MS_MAX = 60_000;
    private static final int LISTING_BYTES = 64 << 10;
    private static final long NO_TERM = 0;

    private final SimPeer peer;
    private final SimWorld world;
    private final ClientBudgets budgets;
    private final Luck luck;
    private final List<SimEventLoop> loops = new ArrayList<>();
    private final LargeRequestSum largeRequests;

    private long terms;
    /** The term whose submissions the replica accepts. */
    private long accepted = NO_TERM;
    /** Null between two terms. */
    private SimTerm term;

    private boolean handsOver;
    private SpareRoom spareRequests;
    private SpareRoom spareReplyBytes;
    private BudgetChecker checker;

    SimClientPort(SimPeer peer, SimWorld world, Luck luck) {
        this.peer = peer;
        this.world = world;
        this.luck = luck;
        this.budgets = world.workload().budgets();
        this.largeRequests = new LargeRequestSum(ClientBudgets.LARGE_ABOVE_BYTES, budgets.largeRequestBytes());
        for (int i = 0; i < budgets.loops(); i++) {
            loops.add(new SimEventLoop(i, this, peer, world, luck.fork()));
        }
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

    /** Begins a term if the replica serves and none has begun. */
    void afterStep(Replica replica) {
        if (term != null || !replica.serves()) {
            return;
        }
        long number = ++terms;
        accepted = number;
        Applied tail = replica.tail();
        var tree = replica.tree();
        SimTerm shared = new SimTerm(() -> accepted == number, tail, loops.size());
        SpareRoom requests = SimTerm.sharedPool(budgets.spareRequests());
        SpareRoom replyBytes = SimTerm.sharedPool(budgets.spareReplyBytes());
        term = shared;
        spareRequests = requests;
        spareReplyBytes = replyBytes;
        checker = new BudgetChecker(budgets);
        for (SimEventLoop loop : loops) {
            loop.serve(checker, () -> {
                SessionShard shard = new SessionShard(
                        tree,
                        shared.gate(),
                        batch -> submit(loop, batch, number),
                        new AccessRules(AuthOptions.DEFAULT),
                        new NoAuthentication(),
                        options(),
                        new Clock(),
                        tail,
                        luck.next(),
                        new Meter());
                shard.reportCursorTo(shared.cursorOfNextLoop());
                shard.borrowFrom(requests);
                shard.allowLongReplies(replyBytes, LISTING_BYTES);
                return shard;
            });
        }
    }

    private ShardOptions options() {
        ShardLimits limits = new ShardLimits(
                Admission.OPEN,
                largeRequests,
                new RequestThrottleOptions(budgets.throttle(), luck.chance(0.5), false, true, 0),
                false,
                Integer.MAX_VALUE,
                budgets.replyBytes(),
                new Limits());
        return new ShardOptions(
                SESSION_TIMEOUT_MS_MIN, SESSION_TIMEOUT_MS_MAX, budgets.outstanding(), limits, true, false, false);
    }

    private void submit(SimEventLoop from, List<Submission> batch, long ofTerm) {
        from.onSubmitted(batch);
        peer.afterwards(
                0,
                () -> peer.deliver(() -> {
                    if (accepted == ofTerm) {
                        batch.forEach(peer.process()::take);
                    }
                }));
    }

    void onTransition(EnsembleRole from, EnsembleRole to, Applied tail) {
        if (handsOver && !(to instanceof Looking || to instanceof Discovering)) {
            handsOver = false;
            accepted = NO_TERM;
        }
        if (!from.serves() || to.serves()) {
            return;
        }
        handsOver = to instanceof Looking looking && looking.appointed() != Looking.NOBODY;
        if (!handsOver) {
            accepted = NO_TERM;
        } else if (term != null) {
            term.endWith(tail);
            world.workload().reached(RarePath.TERM_HANDED_OVER);
        }
        term = null;
        loops.forEach(loop -> loop.stopServing(handsOver));
    }

    /** The replica has extended the stream by at most one link. */
    void onApplied(Applied tail) {
        if (checker != null) {
            tail.answers().forEach(answer -> checker.onAnswered(answer.origin()));
        }
        loops.forEach(loop -> loop.onApplied(term == null ? null : tail));
        if (term != null) {
            term.unlinkPassed();
        }
    }

    /** The process has ended. */
    void resetConnections() {
        loops.forEach(SimEventLoop::resetConnections);
    }

    /** Without connections, every budget must be complete again (C9). */
    void requireBudgetsReturned() {
        if (term == null) {
            return;
        }
        loops.forEach(SimEventLoop::requireEmpty);
        requireComplete("spare requests", spareRequests, budgets.spareRequests());
        requireComplete("spare response bytes", spareReplyBytes, budgets.spareReplyBytes());
        if (!largeRequests.tryEnter(budgets.largeRequestBytes())) {
            throw new Broken("C9", peer + " has no connections, but still counts large requests");
        }
        largeRequests.leave(budgets.largeRequestBytes());
    }

    private void requireComplete(String what, SpareRoom pool, int size) {
        int available = pool.borrow(Integer.MAX_VALUE);
        pool.giveBack(available);
        if (available != size) {
            throw new Broken("C9", peer + " has no connections, but " + available + " " + what + " instead of " + size);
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
        @Override
        public void largeRequestRefused() {
            world.workload().reached(RarePath.LARGE_REQUEST_REFUSED);
        }

        @Override
        public void requestWaits() {
            world.workload().reached(RarePath.THROTTLE_WAIT);
        }
    }

    private static final class NoAuthentication implements Authenticator {
        @Override
        public Verdict authenticate(String scheme, byte[] auth, List<AuthId> identities) {
            return new Verdict(false, false, identities);
        }

        @Override
        public boolean maySendRequests(List<AuthId> identities) {
            return true;
        }

        @Override
        public String userName(AuthId identity) {
            return identity.id();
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
